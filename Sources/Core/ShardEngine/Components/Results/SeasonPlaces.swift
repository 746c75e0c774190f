import Leaderboards
import RankTrees
import ShardModel

/// Computes the places of a season's result, with their rewards and promotions. Valid for one step of the shard.
///
/// A player's rivals are their cohort if there is one, or everybody. Visible entries and kept places count.
final class SeasonPlaces {
    struct Position {
        let rank: Int
        /// How many rivals have a better rank.
        let ahead: Int
        let total: Int
        let score: Score
        let cohort: Cohort?
    }

    /// The kept places of one tree, in order.
    struct Kept {
        let slots: [UInt32]
        /// Those that take up a rank. With dense ranks, that is one for each score that no visible entry has.
        let ranked: [UInt32]
    }

    /// The kept places of a sealed board, saved between steps so that a claim needn't visit its hidden rows.
    final class KeptCache {
        /// Everything that kept places depend on.
        struct Version: Equatable {
            let content: ContentHash
            /// Also changes when a row is hidden, shown, removed or reordered.
            let edges: UInt64
            let hiding: UInt64
            let projectBans: UInt64?
            let clockOffset: Int64
        }

        let version: Version
        let kept: Kept

        init(_ kept: Kept, version: Version) { (self.kept, self.version) = (kept, version) }
    }

    private let leaderboard: Leaderboard
    private let index: Int
    private let season: Leaderboard.SeasonSlot
    private let board: Board
    private let scope: RewardScope
    private let cohortDimension: Int?
    private let ranking: Ranking
    private var keptByTree: [UInt32: Kept] = [:]
    /// Whether `place` has left out a reward, because its entry is unverified.
    private(set) var hasWithheldPrize = false

    private(set) lazy var rewards = leaderboard.rewards(of: season).won(in: scope)
    private(set) lazy var ladder =
        cohortDimension == nil ? nil : leaderboard.formerLadder(ofSeasonAt: index) ?? leaderboard.ladder

    /// Nil unless the season is in memory.
    ///
    /// - Parameter draft: entries to use instead of the season's own
    convenience init?(ofSeasonAt index: Int, in leaderboard: Leaderboard, draft: Board? = nil) {
        guard let board = draft ?? leaderboard.seasons[index].board else { return nil }
        self.init(board, as: .leaderboard, ofSeasonAt: index, in: leaderboard)
    }

    /// A level or the overall standings bring only their entries. Rules, reviews and claims are the leaderboard's.
    init(_ board: Board, as scope: RewardScope, ofSeasonAt index: Int, in leaderboard: Leaderboard) {
        var slot = leaderboard.seasons[index]
        self.scope = scope
        slot.board = board
        (self.leaderboard, self.index, self.board, season) = (leaderboard, index, board, slot)
        cohortDimension =
            scope == .leaderboard && slot.window == leaderboard.form.definition.cohortWindow
            ? leaderboard.form.definition.dimensions.firstIndex(of: Tournament.cohortDimension) : nil
        ranking = cohortDimension.map { board.slices[$0] } ?? board.ranking
    }

    var visibleCount: Int { board.visibleCount }
    var playerCount: Int { visibleCount + keptSlots(in: 0, of: board.ranking).count }

    /// The visible players at some offsets of the whole ranking.
    func users(at offsets: Range<Int>) -> [[UInt8]] {
        let view = BoardView(board: board, season: nil, sharesRanks: false)
        return view.entries(offsets.clamped(to: 0..<visibleCount), metadata: false).map(\.user)
    }

    func settled(_ settlement: Settlement) -> SettledSeason {
        var settled = SettledSeason(
            window: season.window, season: season.season.id, settlement, playerCount: playerCount,
            first: users(at: 0..<FeedEvent.End.firstCountMax).compactMap(place))
        settled.scope = scope
        return settled
    }

    /// The first 100 claims of the best 10,000 hidden players, who have no place to show them with.
    var hiddenClaims: [RewardPage.Winner] {
        guard season.isClosed, !rewards.isEmpty, let hidden = board.ranking.hidden, hidden.forest.count(in: 0) > 0
        else { return [] }
        var (winners, count) = ([RewardPage.Winner](), 0)
        hidden.forest.forEach(in: 0) { entry in
            let user = board.members.name(of: board.member(of: entry.slot))
            if let claim = claim(of: user) { winners.append(.init(user: user, claim: claim)) }
            count += 1
            return winners.count < 100 && count < 10_000
        }
        return winners
    }

    func erasedPlaces(at offsets: Range<Int>) -> ErasedPlaces {
        var (page, count) = (ErasedPlaces(), 0)
        guard let hidden = board.ranking.hidden, hidden.forest.count(in: 0) > 0 else { return page }
        var slots: [UInt32] = []
        // The overall standings list erased players by their pseudonyms.
        let listed = scope == .standings ? Set(leaderboard.members.pseudonyms) : nil
        func pseudonym(at slot: UInt32) -> [UInt8]? {
            guard let listed else { return board.members.pseudonym(of: board.member(of: slot)) }
            let name = board.members.name(of: board.member(of: slot))
            return listed.contains(name) ? name : nil
        }
        hidden.forest.forEach(in: 0) { entry in
            guard pseudonym(at: entry.slot) != nil else { return true }
            if offsets.contains(count) { slots.append(entry.slot) }
            count += 1
            return count <= offsets.upperBound
        }
        if count > offsets.upperBound { page.next = offsets.upperBound }
        page.places = slots.compactMap { slot in
            guard let name = pseudonym(at: slot) else { return nil }
            var place = ErasedPlaces.Place(pseudonym: name, score: board.score(of: slot))
            place.cohort = ranking.forest.tree(of: slot).flatMap(cohort)?.number
            (place.rank, place.isHidden) = (position(of: slot)?.rank, leaderboard.localMarks(of: name) != 0)
            return place
        }
        return page
    }

    /// Nil without a visible entry.
    func place(of user: [UInt8]) -> SeasonResult.Place? {
        guard let slot = slot(of: user), !ranking.isHidden(slot), let position = position(of: slot) else { return nil }
        var place = SeasonResult.Place(user: user, rank: position.rank, score: position.score)
        (place.cohort, place.league) = (position.cohort?.number, position.cohort?.league)
        if let leagues = ladder?.leagues, let rung = place.league.flatMap(leagues.names.firstIndex) {
            let next = takenRung(of: user, after: rung) ?? self.rung(after: rung, at: position, leagues)
            place.nextLeague = leagues.name(of: next)
        }
        place.claim = claim(of: user)
        let earned = rewards.firstIndex {
            $0.reaches(Rank(position.rank), ahead: position.ahead, of: position.total, league: place.league)
                && reaches($0.minimumScore, position)
        }
        guard let earned else { return place }
        if leaderboard.withholdsPrize(at: slot, of: board, as: scope, in: season) {
            hasWithheldPrize = true
            return place
        }
        place.reward = rewards[earned]
        if let claim = place.claim { place.isUpgradable = earned < rewards.firstIndex(of: claim.reward) ?? 0 }
        return place
    }

    /// Whether a winner must wait for another player's verdict. A rejection ahead of them would move them up, and the next
    /// player would be paid the same prize.
    ///
    /// Returns nil if `placeCountMax` places didn't settle it. The next call continues behind them.
    func awaitsVerdict(for user: [UInt8], visiting placeCountMax: Int) -> Bool? {
        guard leaderboard.hasUnverifiedScores else { return false }
        let (check, key) = (leaderboard.runCheck, WithheldResult(season: season.name, scope: scope).key)
        if scope != .leaderboard, leaderboard.members.notes[key] != nil { return true }
        guard leaderboard.hasUndecidedEntries, let slot = slot(of: user), let tree = ranking.forest.tree(of: slot)
        else { return false }
        // A cohort is visited in one step. Tournaments verify every score, so they rarely get this far.
        let isCached = cohortDimension == nil
        let version = RunCheck.Version(places: self.version, definition: leaderboard.form.definition.version)
        var offset = isCached ? check.verifiedPlaceCount(of: key, at: version) : 0
        defer { if isCached { check.setVerifiedPlaceCount(offset, of: key, at: version) } }
        let (end, limit) = (ranking.count(aheadOf: slot, in: board), isCached ? offset + placeCountMax : .max)
        while offset < end {
            guard offset < limit else { return nil }
            guard let entry = ranking.entry(at: offset, in: tree),
                !leaderboard.withholdsPrize(at: entry.slot, of: board, as: scope, in: season)
            else { return true }
            offset += 1
        }
        return false
    }

    /// The number of a player's next league. A player without a place counts as the last.
    func league(of user: [UInt8], after league: Int) -> Int {
        guard let ladder else { return league }
        let position = slot(of: user).flatMap(position)
        return ladder.number(of: rung(after: ladder.rung(of: league), at: position, ladder.leagues))
    }

    /// Where the season has moved a player who has joined a later one. Moderation can't change that any more.
    private func takenRung(of user: [UInt8], after rung: Int) -> Int? {
        if let move = leaderboard[season.note.move(of: user)] { return ladder?.rung(of: move.league) }
        // Older versions stored neither results nor moves.
        guard !season.isClosed || leaderboard[season.note.result] != nil, let seat = leaderboard[Note.seat(of: user)]
        else { return nil }
        return seat.season == season.season.id ? nil : rung
    }

    private func rung(after rung: Int, at position: Position?, _ leagues: Leagues) -> Int {
        guard let position else { return leagues.league(after: rung, ahead: nil, of: 0) }
        var leagues = leagues
        if !reaches(leagues.minimumScore, position) { leagues.promoted = 0 }
        let joined = position.cohort.map { leaderboard.playerCount(of: $0, in: season) } ?? 0
        return leagues.league(after: rung, ahead: position.ahead, of: max(joined, position.total))
    }

    private func reaches(_ minimum: Column.Value?, _ position: Position) -> Bool {
        board.rules.first.value(position.score.value(0), reaches: minimum)
    }

    private func claim(of user: [UInt8]) -> Claim? { leaderboard.claim(of: user, in: season, scope) }

    // MARK: Counting kept places

    private func keptSlots(in tree: UInt32, of ranking: Ranking) -> [UInt32] {
        board.keptTotals ?? leaderboard.keptSlots(in: tree, of: ranking, season)
    }

    private func slot(of user: [UInt8]) -> UInt32? {
        board.members.find(user).flatMap(board.slot)
    }

    private func position(of slot: UInt32) -> Position? {
        guard let tree = ranking.forest.tree(of: slot) else { return nil }
        let kept = kept(in: tree)
        if ranking.isHidden(slot), !kept.slots.contains(slot) { return nil }
        return Position(
            rank: ranking.rank(of: slot, in: board).number + count(of: kept.ranked, aheadOf: slot),
            ahead: ranking.count(aheadOf: slot, in: board) + count(of: kept.slots, aheadOf: slot),
            total: ranking.count(in: tree) + kept.slots.count, score: board.score(of: slot),
            cohort: cohort(of: tree))
    }

    private func cohort(of tree: UInt32) -> Cohort? {
        cohortDimension.flatMap { leaderboard[season.note.cohort(named: board.members.valueName(tree, dimension: $0))] }
    }

    private func kept(in tree: UInt32) -> Kept {
        if let kept = keptByTree[tree] { return kept }
        let isCached = season.isClosed && cohortDimension == nil && scope == .leaderboard
        let kept = isCached ? keptInWholeRanking() : findKept(in: tree)
        keptByTree[tree] = kept
        return kept
    }

    private var version: KeptCache.Version {
        KeptCache.Version(
            content: board.content, edges: board.edgeVersion, hiding: board.members.hidingVersion,
            projectBans: leaderboard.account?.banListVersion,
            clockOffset: leaderboard.form.definition.clockOffsetMilliseconds)
    }

    private func keptInWholeRanking() -> Kept {
        if let cache = board.states.keptCache, cache.version == version { return cache.kept }
        let kept = findKept(in: 0)
        board.states.keptCache = KeptCache(kept, version: version)
        return kept
    }

    private func findKept(in tree: UInt32) -> Kept {
        let slots = keptSlots(in: tree, of: ranking)
        var ranked = slots
        if board.rules.tie == .sharedDense {
            ranked = slots.indices.filter { $0 == 0 || !board.sharesRank(slots[$0 - 1], with: slots[$0]) }
                .map { slots[$0] }
            ranked.removeAll { ranking.hasVisibleEqual(of: $0, in: board) }
        }
        return Kept(slots: slots, ranked: ranked)
    }

    private func count(of slots: [UInt32], aheadOf slot: UInt32) -> Int {
        slots.partitioningIndex {
            ranking.forest.rank(of: $0)! >= ranking.forest.rank(of: slot)! || board.sharesRank($0, with: slot)
        }
    }
}

extension Leaderboard {
    func keepsPlaces(in slot: SeasonSlot) -> Bool {
        slot.isClosed && (hasResult(slot) || groupScoring(by: nil, in: slot) != nil || keepsLevelPlaces(in: slot))
    }

    /// Whether rewards or overall standings depend on the levels of a closed season.
    func keepsLevelPlaces(in slot: SeasonSlot) -> Bool {
        form.hasParts && slot.isClosed && (self[slot.note.result]?.levels != nil || standingsRule(in: slot) != nil)
    }
}

extension Board {
    func forgetKeptPlaces() { states.keptCache = nil }
}

import Leaderboards
import RankTrees
import ShardModel

/// The places in one ranking of a season, from which its rewards and promotions follow. Valid for one step of the shard.
///
/// A player's rivals are their cohort if there is one, or everybody. Visible entries and kept places count.
final class SeasonPlaces {
    struct Position {
        let rank: Int
        /// How many rivals have a better rank.
        let ahead: Int
        let total: Int
        let score: Score
        /// The number of their cohort's tree.
        let tree: UInt32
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

    let leaderboard: Leaderboard
    let index: Int
    let season: Leaderboard.SeasonSlot
    let board: Board
    let scope: RewardScope
    let cohortDimension: Int?
    let ranking: Ranking
    private let derivedKept: [UInt32]?
    private var keptByTree: [UInt32: Kept] = [:]

    /// Nil unless the season is in memory.
    convenience init?(ofSeasonAt index: Int, in leaderboard: Leaderboard) {
        guard let board = leaderboard.seasons[index].board else { return nil }
        self.init(board, as: .leaderboard, ofSeasonAt: index, in: leaderboard)
    }

    /// A level or the overall standings bring only their entries. Rules, reviews and claims are the leaderboard's.
    ///
    /// - Parameter kept: the kept places, if the board is derived from others
    init(
        _ board: Board, as scope: RewardScope, ofSeasonAt index: Int, in leaderboard: Leaderboard, kept: [UInt32]? = nil
    ) {
        derivedKept = kept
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

    func reaches(_ minimum: Column.Value?, _ position: Position) -> Bool {
        board.rules.first.value(position.score.value(0), reaches: minimum)
    }

    // MARK: Counting kept places

    private func keptSlots(in tree: UInt32, of ranking: Ranking) -> [UInt32] {
        derivedKept ?? leaderboard.keptSlots(in: tree, of: ranking, season)
    }

    func slot(of user: [UInt8]) -> UInt32? {
        board.members.find(user).flatMap(board.slot)
    }

    func position(of slot: UInt32) -> Position? {
        guard let tree = ranking.forest.tree(of: slot) else { return nil }
        let kept = kept(in: tree)
        if ranking.isHidden(slot), !kept.slots.contains(slot) { return nil }
        return Position(
            rank: ranking.rank(of: slot, in: board).number + count(of: kept.ranked, aheadOf: slot),
            ahead: ranking.count(aheadOf: slot, in: board) + count(of: kept.slots, aheadOf: slot),
            total: ranking.count(in: tree) + kept.slots.count, score: board.score(of: slot),
            tree: tree)
    }

    private func kept(in tree: UInt32) -> Kept {
        if let kept = keptByTree[tree] { return kept }
        let isCached = season.isClosed && cohortDimension == nil && scope == .leaderboard
        let kept = isCached ? keptInWholeRanking() : findKept(in: tree)
        keptByTree[tree] = kept
        return kept
    }

    var version: KeptCache.Version {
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

extension Board {
    func forgetKeptPlaces() { states.keptCache = nil }
}

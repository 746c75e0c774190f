import Leaderboards
import RankTrees
import ShardModel

/// Only a moderator frees a place in a closed season. A player who is erased, or hidden by a rule after the closing,
/// disappears from its ranking but keeps their place in its result, so that nobody else wins the same prize.
struct KeptPlaces {
    let shard: Shard

    /// Plans an erasure so that it moves no place and ends no hold. It loads no season.
    ///
    /// - Parameters:
    ///   - matters: whether anything depends on a season's places
    ///   - mattersInLevels: the same for its levels
    ///   - mayPay: whether a season has rewards, or will have
    func plan(
        _ erasure: PlayerErasure, matters: (Leaderboard.SeasonSlot) -> Bool,
        mattersInLevels: (Leaderboard.SeasonSlot) -> Bool, mayPay: (Leaderboard.SeasonSlot) -> Bool
    ) {
        let (leaderboard, members) = (erasure.leaderboard, erasure.leaderboard.members)
        guard let member = members.find(erasure.user) else { return noteRemoval(before: erasure, matters: matters) }
        let closed = leaderboard.seasons.filter(matters)
        let hiding = leaderboard.hidingByOpenReviews(of: member)
        let isBanned = members.isHidden(member) && hiding == nil
        // A partial restore closes the seasons that have paid rewards since its backup.
        guard !closed.isEmpty || isBanned && leaderboard.seasons.contains(where: mayPay) else { return }
        let key = Note.erasedMember(named: members.nextPlaceholder)
        let pseudonym = members.nextPseudonym(of: erasure.user)
        var reviews = members.notes.reviews(of: erasure.user).filter { review in
            review.state == .open && closed.contains { !$0.isDraft && leaderboard.mayAffect($0, review) }
        }
        if isBanned, reviews.isEmpty {
            return erasure.changes.append { shard.setNote(Note.forfeit(of: pseudonym), [], in: leaderboard, &$0) }
        }
        erasure.changes.append { shard.note(key, ErasedMember(generation: pseudonym.generation), in: leaderboard, &$0) }
        if closed.contains(where: mattersInLevels) {
            var erased = ErasedMember(pseudonymInWhole: pseudonym.name)
            if shard.mayWrite(revision: 4) {
                let snapshots = leaderboard.seasons.filter { $0.isClosed && leaderboard.showsAllTime($0.window) }
                erased.lastSnapshot = snapshots.map(\.closesAt).max()
            }
            erasure.levelChanges.append(keepingPlaces(as: erased, in: leaderboard))
        }
        if reviews.isEmpty { return }
        for index in reviews.indices { reviews[index].user = pseudonym.name }
        erasure.finish(logging: reviews.reduce(64) { $0 + 8 + $1.encoded.count }) { record in
            for review in reviews { shard.reviews.log(.store, review, in: leaderboard, &record) }
            let marks = leaderboard.marks(of: pseudonym.name, isBanned: isBanned ? true : nil)
            if marks != 0 { shard.hideSilently(pseudonym.name, marks: marks, on: leaderboard, into: &record) }
        }
    }

    /// Logs a note in a level, after its closings.
    private func keepingPlaces(as erased: ErasedMember, in whole: Leaderboard) -> PlayerErasure.LevelChange {
        PlayerErasure.LevelChange(byteCount: { 72 + 256 * whole.laggingSeasons(of: $0).count }) { level, record in
            shard.closeLaggingSeasons(of: level, in: whole, into: &record)
            guard level.hasClosedSeasons else { return }
            shard.note(Note.erasedMember(named: level.members.nextPlaceholder), erased, in: level, &record)
        }
    }

    /// Keeps a partial restore from giving places to a player whom a moderator has removed.
    private func noteRemoval(before erasure: PlayerErasure, matters: (Leaderboard.SeasonSlot) -> Bool) {
        let (leaderboard, members) = (erasure.leaderboard, erasure.leaderboard.members)
        let hash = erasure.user.withUnsafeBytes { members.table.hash(of: $0) }
        guard members.withdrawn.values.contains(hash),
            leaderboard.seasons.contains(where: matters)
        else { return }
        let pseudonym = members.nextPseudonym(of: erasure.user)
        // An earlier erasure has left the same hash.
        if pseudonym.generation > 0 { return }
        erasure.finish(logging: 64) { shard.setNote(Note.forfeit(of: pseudonym), [], in: leaderboard, &$0) }
    }

    /// Remembers the end of the latest season that had a result and isn't kept any longer.
    func noteDropped(until end: Timestamp, of window: String, in whole: Leaderboard, _ record: inout RecordBuilder) {
        guard whole.lastDropped(of: window).map({ $0 < end }) ?? true else { return }
        shard.note(Note.lastDropped(of: window), Milestone(reviewCount: whole.reviewCount, at: end), in: whole, &record)
    }
}

extension Leaderboard {
    /// The hidden rows of a level's season that keep their places, once this leaderboard has closed the season.
    func keptSlots(ofLevel level: Leaderboard, _ own: SeasonSlot) -> [UInt32] {
        guard let board = own.board, let index = index(ofSeason: own.season.id, window: own.window) else { return [] }
        var slot = seasons[index]
        slot.board = board
        return keptSlots(in: 0, of: board.ranking, slot)
    }

    /// The hidden rows of one tree that keep their places, in order. O(hidden rows of the tree).
    func keptSlots(in tree: UInt32, of ranking: Ranking, _ season: SeasonSlot) -> [UInt32] {
        guard season.isClosed, let board = season.board, let hidden = ranking.hidden, hidden.forest.count(in: tree) > 0
        else { return [] }
        let closing = self[season.note.closing]
        func isLate(_ hiding: Milestone) -> Bool { isAfter(closing, of: season, hiding) }
        func isKept(_ member: UInt32, of owner: Members) -> Bool {
            guard let erased = owner.erasureNote(of: member) else {
                let own = owner === members ? member : members.find(owner.name(of: member))
                return own.flatMap(hidingByOpenReviews).map(isLate) == true
            }
            if erased.hiddenSince.map(isLate) == false { return false }
            if let last = erased.lastSnapshot, last < season.closesAt, showsAllTime(season.window) { return false }
            guard members.hasMarks || account?.banCount != nil, let name = owner.pseudonym(of: member) else {
                return true
            }
            if let standIn = members.find(name), members.isHidden(standIn) { return isKept(standIn, of: members) }
            return name.withUnsafeBytes { account?.hasBan(on: $0) != true }
        }
        var kept: [UInt32] = []
        hidden.forest.forEach(in: tree) { entry in
            if isKept(board.member(of: entry.slot), of: board.members) { kept.append(entry.slot) }
            return true
        }
        return kept
    }

    /// Whether an open review could hold a closed season's result, or keep its player out of it.
    fileprivate func mayAffect(_ season: SeasonSlot, _ review: ScoreReview) -> Bool {
        let opening = Milestone(reviewCount: review.number, at: review.at)
        return review.number == 0 || !isAfter(self[season.note.closing], of: season, opening)
    }

    private func isAfter(_ closing: Milestone?, of season: SeasonSlot, _ opening: Milestone) -> Bool {
        closing.map { opening.reviewCount > $0.reviewCount } ?? (time(at: opening.at) >= season.closesAt)
    }

    /// When the first review that hides a member was opened. Nil unless only open reviews hide them.
    func hidingByOpenReviews(of member: UInt32) -> Milestone? {
        guard members.marks[member] == HidingReason.review.rawValue else { return nil }
        let first = openReviews[members.name(of: member)]?.filter(\.hides).min { $0.number < $1.number }
        return first.map { Milestone(reviewCount: $0.number, at: $0.at) }
    }

    /// How many reviews had been opened when a season closed.
    func reviewCount(atClosingOf slot: SeasonSlot) -> Int { self[slot.note.closing]?.reviewCount ?? 0 }

    func lastDropped(of window: String) -> Timestamp? { self[Note.lastDropped(of: window)]?.at }
}

extension Members {
    /// Whether the rows of a withdrawn member stay in sealed seasons.
    func keepsPlaces(_ member: UInt32) -> Bool { erasureNote(of: member) != nil }

    func erasureNote(of member: UInt32) -> ErasedMember? {
        if let known = states.erased[member] { return known }
        guard withdrawn[member] != nil else { return nil }
        states.erased[member] = notes.decoded(Note.erasedMember(named: name(of: member)).bytes)
        return states.erased[member]
    }

    /// Call this before the slot of a withdrawn member is freed.
    func forgetPlaces(of member: UInt32) {
        guard keepsPlaces(member) else { return }
        let key = Note.erasedMember(named: name(of: member)).bytes
        states.erased[member] = nil
        changeNotes { $0[key] = nil }
    }
}

extension KeptPlaces: ShardComponent {
    static var storage: [ComponentStorage] { [.notes(["G": Milestone.self, "H": ErasedMember.self, "Z": nil])] }
    static let payer = Payer.player

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        case .closing(let whole, let slot, let wasBackfill):
            // A backfill has no result, but its group totals also depend on which reviews came before the closing.
            guard whole.reviewCount > 0, wasBackfill || whole.form.windowNames.contains(slot.window) else { return }
            let closing = Milestone(reviewCount: whole.reviewCount, at: whole.time(at: record.time))
            shard.note(slot.note.closing, closing, in: whole, &record)
        // `Results` knows whose places matter, and calls `plan`.
        case .erasure, .selfErasure: break
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .partialRestore, .projectErasure, .purge,
            .rewrite, .retirement, .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    /// A kept place names nobody.
    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Shard {
    var keptPlaces: KeptPlaces { KeptPlaces(shard: self) }
}

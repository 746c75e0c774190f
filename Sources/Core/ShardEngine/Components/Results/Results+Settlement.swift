package import Leaderboards
package import ShardModel

// A result settles once: at the closing, when its last open review is decided, or when a moderator confirms it.
extension Results {
    /// Settles a held result, even if reviews are open. False if it was settled already.
    ///
    /// Precondition: the pieces returned by `missing(for:_:now:)` are loaded.
    package func confirmResult(_ key: LeaderboardKey, _ selector: BoardSelector, into record: inout RecordBuilder)
        throws(Refusal) -> Bool
    {
        let selected = try select(key, selector.selecting(.leaderboard), now: record.time)
        if selected.state == .open { throw .objection(.seasonNotFinal) }
        guard let index = selected.index else { throw .unknownSeason }
        guard selected.leaderboard.isHeld(selected.leaderboard.seasons[index]) else { return false }
        settleResult(ofSeasonAt: index, by: .moderator, in: selected.leaderboard, into: &record)
        if selected.state == .held { throw .objection(.claimsHeld) }
        return true
    }

    /// Checks the results whose reviews may have been decided. Returns the number of logged operations.
    /// Leaves seasons on disk, and those that don't fit in the record, to `doDueWork`.
    @discardableResult
    func settleResults(of leaderboard: Leaderboard, into record: inout RecordBuilder) -> Int {
        let count = record.operationCount
        for index in leaderboard.seasonsToCheck where record.hasRoomForDueWork {
            settleUnlessReviewsAreOpen(seasonAt: index, by: .reviews, in: leaderboard, into: &record)
        }
        return record.operationCount - count
    }

    func settleUnlessReviewsAreOpen(
        seasonAt index: Int, by cause: Settlement.Cause, in leaderboard: Leaderboard, into record: inout RecordBuilder
    ) {
        let slot = leaderboard.seasons[index]
        var wait = ReviewWait(window: slot.window, season: slot.season.id)
        if slot.board != nil {
            if leaderboard.countOpenReviews(of: slot, atMost: 1) == 0 {
                return settleResult(ofSeasonAt: index, by: cause, in: leaderboard, into: &record)
            }
            wait.progress = leaderboard.reviewProgress(of: slot)
        }
        let key = Note.reviewWait(of: slot.note)
        if leaderboard[key] != wait { shard.note(key, wait, in: leaderboard, &record) }
    }

    /// Settles or announces a result, unless a prize is still held. Precondition: its pieces are loaded.
    func release(_ withheld: WithheldResult, in whole: Leaderboard, into record: inout RecordBuilder) {
        guard let index = whole.index(ofSeason: withheld.season.id, window: withheld.season.window),
            let result = whole[whole.seasons[index].note.result]
        else { return shard.removeNotes(withheld.key, of: whole, &record) }
        let winners = winners(of: withheld.scope, inSeasonAt: index, of: whole, at: record.time)
        if winners?.isWithheld == true { return }
        shard.removeNotes(withheld.key, of: whole, &record)
        switch (withheld.scope == .leaderboard, result.settlement) {
        case (false, let settlement?):
            if let winners { announce(winners, settlement, of: whole.seasons[index], in: whole, &record) }
            conclude(whole.seasons[index], in: whole, &record)
        case (true, _) where winners == nil: break
        case (true, nil) where result.hold == .reviews:
            settleUnlessReviewsAreOpen(seasonAt: index, by: .reviews, in: whole, into: &record)
        case (true, nil) where result.hold == nil:
            settleResult(ofSeasonAt: index, by: .closing, in: whole, into: &record)
        default: break
        }
    }

    func withhold(
        _ scope: RewardScope, of slot: Leaderboard.SeasonSlot, in whole: Leaderboard, _ record: inout RecordBuilder
    ) {
        let withheld = WithheldResult(season: slot.name, scope: scope)
        shard.setNote(withheld.key, withheld.encoded, in: whole, &record)
    }

    /// Leaves it held while another component holds a prize, since its event comes only once. So it does if the season
    /// is only on disk.
    func settleResult(
        ofSeasonAt index: Int, by cause: Settlement.Cause, in leaderboard: Leaderboard, into record: inout RecordBuilder
    ) {
        let slot = leaderboard.seasons[index]
        guard let winners = winners(of: .leaderboard, inSeasonAt: index, of: leaderboard, at: record.time) else {
            return withhold(.leaderboard, of: slot, in: leaderboard, &record)
        }
        guard let settled = winners.settled(Settlement(at: leaderboard.time(at: record.time), cause: cause)) else {
            if cause == .moderator { return }
            withhold(.leaderboard, of: slot, in: leaderboard, &record)
            return shard.note(Note.reviewWait(of: slot.note), nil, in: leaderboard, &record)
        }
        shard.carryOut(
            SettleOperation(
                leaderboard: leaderboard.number, identity: leaderboard.identity(of: slot), settled: settled),
            into: &record)
        shard.note(Note.reviewWait(of: slot.note), nil, in: leaderboard, &record)
        if leaderboard[slot.note.result]?.levels?.stage == .sealed {
            restartLevelPass(of: slot, in: leaderboard, &record)
        }
        conclude(slot, in: leaderboard, &record)
    }
}

extension Leaderboard {
    /// The indices of the seasons that wait for reviews, where something has changed since the last check.
    var seasonsToCheck: [Int] {
        guard hasNotes, !kind.holdsValues else { return [] }
        return members.notes.values(withPrefix: Note.reviewWaits).compactMap { bytes in
            let wait: ReviewWait = Note.value(validated: bytes)
            guard let index = index(ofSeason: wait.season, window: wait.window) else { return nil }
            return wait.progress == reviewProgress(of: seasons[index]) ? nil : index
        }
    }

    /// The next season that `settleResults` needs from disk.
    var missingSeasonToCheck: MissingPiece? { missingBoards(of: seasonsToCheck.map { seasons[$0] }).first }

    /// Changes when a review opens or is decided, or a player leaves the season. O(1), and needs no board.
    fileprivate func reviewProgress(of slot: SeasonSlot) -> [UInt8] {
        var writer = ByteWriter()
        for count in [reviewCount, openReviewCount, members.withdrawn.count, slot.entryCount] {
            writer.writeCount(count)
        }
        return writer.bytes
    }
}

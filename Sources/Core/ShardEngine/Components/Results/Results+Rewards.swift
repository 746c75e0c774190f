package import Leaderboards
package import ShardModel

// Rewards follow from a season's `Winners`.
// Precondition: the pieces returned by `missing(for:_:now:)` are loaded.
extension Results {
    /// The winners among some places of a season, or the one user.
    package func rewards(
        _ key: LeaderboardKey, _ selector: BoardSelector, of user: [UInt8]?, at places: Range<Int>, now: Timestamp
    ) throws(Refusal) -> RewardPage {
        let selected = try select(key, selector, now: now)
        let leaderboard = selected.leaderboard
        var page = RewardPage()
        (page.season, page.isFinal) = (selected.season?.id, selected.state == .settled)
        guard let slot = selected.slot else { return page }
        let (winners, scope) = (selected.winners, selected.scope)
        let (users, hasMore) = user.map { ([$0], false) } ?? winners?.users(at: places) ?? ([], false)
        page.winners = users.compactMap { user in
            let claim = leaderboard.claim(of: user, in: slot, scope) ?? winners?.place(of: user)?.earnedClaim
            return claim.map { RewardPage.Winner(user: user, claim: $0) }
        }
        // Without cohorts or clans, nobody wins after somebody who doesn't.
        let hasSections =
            winners.map { $0.clans == nil ? $0.places.cohortDimension != nil : !$0.rewards.isEmpty } == true
        let mayGoOn = page.winners.last?.user == users.last || hasSections || winners?.hasWithheldPrize == true
        if hasMore, mayGoOn { page.next = places.upperBound }
        return page
    }
}

extension Contest {
    func rewards(of window: String) -> [Reward] { rewards.filter { $0.window == window } }
}

extension Leaderboard {
    /// A closed season has a copy of its rewards, and a backfill has none.
    func rewards(of slot: SeasonSlot) -> [Reward] {
        slot.isClosed || isBackfill(slot) ? self[slot.note.rewards] ?? [] : pendingRewards(of: slot)
    }

    /// Whether a settled season has winners who haven't been announced, or haven't had half a season to claim.
    func owesPrizes(of slot: SeasonSlot, at now: Timestamp) -> Bool {
        guard hasNotes, members.notes[slot.note.rewards.bytes] != nil, let result = self[slot.note.result],
            let settlement = result.settlement, let end = slot.season.end
        else { return false }
        // A test clock that jumps closes seasons late, and should leave what the real one would.
        let isOnTime = settlement.cause == .closing && settlement.at == result.closedAt
        let length = Duration.milliseconds(end.milliseconds - slot.season.start.milliseconds)
        if now < (isOnTime ? slot.closesAt : settlement.at).advanced(by: length / 2) { return true }
        return hasWithheldResult(in: slot)
    }

    func hasWithheldResult(in slot: SeasonSlot) -> Bool {
        members.notes.values(withPrefix: Note.withheldResults).contains {
            (Note.value(validated: $0) as WithheldResult).season == slot.name
        }
    }
}

extension SeasonResult.Place {
    var earnedClaim: Claim? { reward.map { Claim(reward: $0, rank: rank) } }
}

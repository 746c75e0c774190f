package import Leaderboards
package import ShardModel

// Rewards follow from a season's `SeasonPlaces`, and claims are stored.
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
        let (standings, scope) = (selected.standings, selected.scope)
        let users = user.map { [$0] } ?? standings?.users(at: places) ?? []
        page.winners = users.compactMap { user in
            let claim = leaderboard.claim(of: user, in: slot, scope) ?? standings?.place(of: user)?.earnedClaim
            return claim.map { RewardPage.Winner(user: user, claim: $0) }
        }
        // Without cohorts, nobody wins after somebody who doesn't.
        let hasCohorts = scope == .leaderboard && slot.window == leaderboard.definition.cohortWindow
        let mayGoOn = page.winners.last?.user == users.last || hasCohorts || standings?.hasWithheldPrize == true
        if user == nil, places.upperBound < standings?.visibleCount ?? 0, mayGoOn { page.next = places.upperBound }
        return page
    }

    /// Returns the same claim again for the same request key, however much later, and refuses any other.
    package func claim(
        _ key: LeaderboardKey, _ selector: BoardSelector, for user: [UInt8], requestKey: [UInt8]?,
        into record: inout RecordBuilder
    ) throws(Refusal) -> RewardPage {
        let selected = try select(key, selector, now: record.time)
        let slot = try selected.settledSlot()
        var page = RewardPage()
        (page.season, page.isFinal) = (slot.season.id, true)
        if let claim = selected.leaderboard[slot.note.claim(of: user, in: selected.scope)] {
            guard requestKey != nil, claim.requestKey == requestKey else { throw .objection(.alreadyClaimed) }
            page.winners = [RewardPage.Winner(user: user, claim: claim)]
            return page
        }
        let standings = selected.standings
        guard let standings, var claim = standings.place(of: user)?.earnedClaim else {
            throw .objection(standings?.hasWithheldPrize == true ? .claimsHeld : .noReward)
        }
        let leaderboard = try shard.defined(key, at: record.time)
        try requireNoHold(for: user, in: selected, &record)
        (claim.claimedAt, claim.requestKey) = (selected.now, requestKey)
        shard.carryOut(
            ClaimOperation(leaderboard: leaderboard.number, season: slot.season.id, user: user, claim: claim),
            into: &record)
        page.winners = [RewardPage.Winner(user: user, claim: claim)]
        return page
    }

    /// Replaces a claim with the better reward that the player's place earns now. Returns the same upgrade again for the
    /// same request key.
    package func upgradeClaim(
        _ key: LeaderboardKey, _ selector: BoardSelector, for user: [UInt8], requestKey: [UInt8]?,
        into record: inout RecordBuilder
    ) throws(Refusal) -> (upgrade: ClaimUpgrade, isNew: Bool) {
        let selected = try select(key, selector, now: record.time)
        let (leaderboard, slot) = (selected.leaderboard, try selected.settledSlot())
        let upgrades = leaderboard[slot.note.upgrades(of: user, in: selected.scope)]
        if let requestKey, let earlier = upgrades?.first(where: { $0.claim.requestKey == requestKey }) {
            return (earlier, false)
        }
        guard let standings = selected.standings, let place = standings.place(of: user), let replaced = place.claim,
            var claim = place.earnedClaim
        else { throw .objection(.noReward) }
        guard place.isUpgradable else { throw .objection(.alreadyClaimed) }
        try requireNoHold(for: user, in: selected, &record)
        (claim.claimedAt, claim.requestKey) = (selected.now, requestKey)
        let upgrade = ClaimUpgrade(claim, replacing: replaced)
        shard.carryOut(
            UpgradeOperation(leaderboard: leaderboard.number, season: slot.season.id, user: user, upgrade: upgrade),
            into: &record)
        return (upgrade, true)
    }

    /// Puts the claim off if there are more places to check than fit a step.
    private func requireNoHold(for winner: [UInt8], in selected: SelectedSeason, _ record: inout RecordBuilder)
        throws(Refusal)
    {
        let holds = selected.holds(for: winner, visiting: 16_384)
        if holds == .undecided { throw record.putOff() }
        if !holds.isEmpty { throw .objection(.claimsHeld) }
    }
}

extension Leaderboard {
    /// By the present definition.
    func rewards(of window: String) -> [Reward] { form.definition.contest.rewards.filter { $0.window == window } }

    /// A closed season keeps the rewards of its closing, and a backfill has none.
    func rewards(of slot: SeasonSlot) -> [Reward] {
        slot.isClosed || isBackfill(slot) ? self[slot.note.rewards] ?? [] : pendingRewards(of: slot)
    }

    /// The player's claim, after any upgrades.
    func claim(of user: [UInt8], in slot: SeasonSlot, _ scope: RewardScope = .leaderboard) -> Claim? {
        guard let first = self[slot.note.claim(of: user, in: scope)] else { return nil }
        return self[slot.note.upgrades(of: user, in: scope)]?.last?.claim ?? first
    }

    /// A stored claim, followed by its upgrades.
    func history(of claim: Claim, by user: [UInt8], season: String) -> [PlayerData.SeasonClaim] {
        let key = SeasonNote(window: claim.reward.window, season: season).upgrades(of: user, in: claim.reward.scope)
        return ([claim] + (self[key] ?? []).map(\.claim)).map { PlayerData.SeasonClaim(season: season, $0) }
    }
}

extension SelectedSeason {
    fileprivate func settledSlot() throws(Refusal) -> Leaderboard.SeasonSlot {
        if holds().contains(.busy) { throw .objection(.busy) }
        switch state {
        case .open: throw .objection(.seasonNotFinal)
        case .held: throw .objection(.claimsHeld)
        case .settled: if let slot { return slot } else { throw .objection(.noReward) }
        }
    }
}

extension SeasonResult.Place {
    var earnedClaim: Claim? { reward.map { Claim(reward: $0, rank: rank) } }
}

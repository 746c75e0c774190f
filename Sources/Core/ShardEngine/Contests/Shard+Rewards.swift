package import Leaderboards
package import ShardModel

// Rewards are read from a season's ranking, so hiding a cheater after its end moves the others up. Only claims are stored.
// Precondition: the pieces returned by `missing(for:_:now:)` are loaded.
extension Shard {
    /// The winners among some places of a season, or the one user.
    package func rewards(
        _ key: LeaderboardKey, _ selector: BoardSelector, of user: [UInt8]?, at places: Range<Int>, now: Timestamp
    ) throws(Refusal) -> RewardPage {
        let leaderboard = try resident(key, at: now)
        leaderboard.lastUse = max(now, time)
        guard let window = selector.window else { throw .unknownWindow }
        let view = try view(of: leaderboard, selector, now: now)
        var page = RewardPage()
        page.season = view.season?.id
        guard let season = view.season, let index = leaderboard.index(ofSeason: season.id, window: window) else {
            // A late score can still open it.
            let rules = leaderboard.definition.windows.first { $0.name == window }
            page.isFinal = view.season.flatMap { rules?.closing(of: $0) } ?? .never <= leaderboard.time(at: now)
            return page
        }
        let slot = leaderboard.seasons[index]
        // A backfill was final before it had scores, and never gets rewards.
        page.isFinal = slot.isClosed || leaderboard.isBackfill(slot)
        let rewards = page.isFinal ? leaderboard[slot.note.rewards] ?? [] : leaderboard.rewards(of: window)
        let users = user.map { [$0] } ?? view.entries(places.clamped(to: 0..<view.total), metadata: false).map(\.user)
        page.winners = users.compactMap { user in
            leaderboard.claim(of: user, among: rewards, in: slot).map { RewardPage.Winner(user: user, claim: $0) }
        }
        // Without cohorts, nobody wins after somebody who doesn't.
        let mayGoOn = page.winners.last?.user == users.last || window == leaderboard.definition.cohortWindow
        if user == nil, places.upperBound < view.total, mayGoOn { page.next = places.upperBound }
        return page
    }

    /// Returns the same claim again for the same request key, however much later, and refuses any other.
    package func claim(
        _ key: LeaderboardKey, _ selector: BoardSelector, for user: [UInt8], requestKey: [UInt8]?,
        into record: inout RecordBuilder
    ) throws(Refusal) -> RewardPage {
        var page = try rewards(key, selector, of: user, at: 0..<0, now: record.time)
        guard page.isFinal, let season = page.season else { throw .objection(.seasonNotFinal) }
        guard var claim = page.winners.first?.claim else { throw .objection(.noReward) }
        if claim.claimedAt != nil {
            guard requestKey != nil, claim.requestKey == requestKey else { throw .objection(.alreadyClaimed) }
            return page
        }
        let leaderboard = try defined(key, at: record.time)
        (claim.claimedAt, claim.requestKey) = (leaderboard.time(at: record.time), requestKey)
        carryOut(
            ClaimOperation(leaderboard: leaderboard.number, season: season, user: user, claim: claim), into: &record)
        page.winners[0].claim = claim
        return page
    }

    /// Keeps the rewards of a season that is sealed from later changes of the definition.
    func fixRewards(of slot: Leaderboard.SeasonSlot, in leaderboard: Leaderboard, into record: inout RecordBuilder) {
        let rewards = leaderboard.rewards(of: slot.window)
        if !rewards.isEmpty, !leaderboard.isPart { note(slot.note.rewards, rewards, in: leaderboard, &record) }
    }
}

extension Leaderboard {
    fileprivate func rewards(of window: String) -> [Reward] {
        form.definition.contest.rewards.filter { $0.window == window }
    }

    fileprivate func claim(of user: [UInt8], among rewards: [Reward], in slot: SeasonSlot) -> Claim? {
        if let claim = self[slot.note.claim(of: user)] { return claim }
        guard let board = slot.board, let result = result(of: user, in: board) else { return nil }
        let league = result.cohort.flatMap { self[slot.note.cohort(named: $0)]?.league }
        let reward = rewards.first { $0.reaches(result.rank, ahead: result.ahead, of: result.total, league: league) }
        return reward.map { Claim(reward: $0, rank: result.rank.number) }
    }
}

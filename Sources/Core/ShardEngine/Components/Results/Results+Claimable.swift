package import Leaderboards
package import ShardModel

// The rewards that wait for a player in one ranking. The selector's window and season are ignored.
extension Results {
    /// How many of a window's latest closed seasons are searched. Each may have to be read from disk.
    package static let claimableSeasonCountMax = 30

    /// The next pieces to load for `claimable`.
    package func missing(forClaimsOf user: [UInt8], _ key: LeaderboardKey, _ selector: BoardSelector, now: Timestamp)
        -> [MissingPiece]
    {
        guard let whole = shard.inMemory(key) else { return shard.missingWhole(key).map { [$0] } ?? [] }
        var seen = Set<MissingPiece>()
        return unclaimedSeasons(of: user, selector, in: whole).flatMap { shard.missing(for: key, $0, now: now) }
            .filter { seen.insert($0).inserted }
    }

    /// The claims that would succeed now, the latest season first. Far down a ranking, only the claim itself finds out
    /// whether it must wait for a verdict.
    package func claimable(by user: [UInt8], _ key: LeaderboardKey, _ selector: BoardSelector, now: Timestamp)
        -> [PlayerData.SeasonClaim]
    {
        guard let whole = shard.inMemory(key) else { return [] }
        return unclaimedSeasons(of: user, selector, in: whole).compactMap { season in
            guard let selected = try? select(key, season, now: now), selected.state == .settled,
                let id = season.season, let winners = selected.winners,
                let claim = winners.place(of: user)?.earnedClaim,
                !selected.holds(for: user, visiting: 1024).contains(.held)
            else { return nil }
            return PlayerData.SeasonClaim(season: id, claim)
        }
    }

    /// Those in which the player may have won something, as far as is known without loading anything.
    private func unclaimedSeasons(of user: [UInt8], _ selector: BoardSelector, in whole: Leaderboard) -> [BoardSelector]
    {
        guard whole.hasNotes, let member = whole.members.find(user), !whole.members.isHidden(member) else { return [] }
        if let number = shard.levelNumber(of: selector, in: whole),
            case .resident(let level)? = shard.leaderboards[number],
            user.withUnsafeBytes(level.findMember) == nil
        {
            return []
        }
        let scope = selector.rewardScope
        let recent = whole.form.windowNames.flatMap { whole.closedCells(of: $0).suffix(Self.claimableSeasonCountMax) }
        let slots = recent.map { whole.seasonSlots.cells[$0] }.filter { slot in
            if let board = slot.board, board.slot(of: member) == nil { return false }
            guard whole.firstClaim(of: user, in: slot, scope) == nil,
                whole.rewards(of: slot).contains(where: { $0.applies(to: scope) }),
                let index = whole.index(ofSeason: slot.season.id, window: slot.window)
            else { return false }
            return !shard.prizeHolds(on: Prize(leaderboard: whole, index: index, scope: scope, winner: user)).contains(
                .held)
        }
        return slots.sorted { $0.closesAt > $1.closesAt }.map { $0.selector(scope) }
    }
}

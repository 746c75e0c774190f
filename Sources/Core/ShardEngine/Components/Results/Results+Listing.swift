package import Leaderboards
package import ShardModel

// The winners of all rankings of a season as one list: the standings, the clans, the scores or cohorts, then each level.
extension Results {
    /// How many rankings with rewards one step visits, and how many rows and levels it may look at in vain.
    private static let rankingCountMax = 32
    private static let missCountMax = 4096
    /// How far behind the last winner a player who has claimed is still found. An unban can move them there.
    private static let displacementMax = 100

    /// The next pieces to load for `winners`.
    package func missing(
        forWinners key: LeaderboardKey, _ season: BoardSelector, from start: WinnerPage.Place, now: Timestamp,
        pins: inout [AnyObject]
    ) -> [MissingPiece] {
        guard let selected = try? select(key, season, now: now), let slot = selected.slot else { return [] }
        return missing(toVisit: rankings(of: slot, in: selected.leaderboard, from: start).scopes, slot, key, now, &pins)
    }

    /// One step through the list, of everybody or of one player. Precondition: its pieces are loaded.
    package func winners(
        _ key: LeaderboardKey, _ season: BoardSelector, of user: [UInt8]?, from start: WinnerPage.Place, limit: Int,
        now: Timestamp
    ) throws(Refusal) -> WinnerPage {
        let selected = try select(key, season, now: now)
        var page = WinnerPage()
        page.season = selected.season?.id
        (page.state, page.wait) = selected.progress
        guard let index = selected.index, let slot = selected.slot else { return page }
        if page.state == .settled { page.settlement = selected.leaderboard[slot.note.result]?.settlement }
        let next = list(index, of: selected.leaderboard, user: user, from: start, limit, at: now, into: &page)
        page.next = next
        return page
    }

    /// Adds winners to a page, and returns where the next begins.
    func list(
        _ index: Int, of whole: Leaderboard, user: [UInt8]?, from start: WinnerPage.Place, _ limit: Int,
        at now: Timestamp, into page: inout WinnerPage
    ) -> WinnerPage.Place? {
        let slot = whole.seasons[index]
        let (scopes, next) = rankings(of: slot, in: whole, from: start)
        let slack = whole.hasClaims(in: slot) ? Self.displacementMax : 0
        var missCount = 0
        for (scope, first) in scopes {
            guard shard.missing(for: whole.key, slot.selector(scope), now: now).isEmpty else { return first }
            guard let winners = winners(of: scope, inSeasonAt: index, of: whole, at: now) else { continue }
            var (place, gap) = (first, 0)
            while user != nil || winners.mayHaveWinners(fromSection: place.section, slack: slack / 10) {
                // Not within a gap, which the next step would begin again.
                if missCount >= Self.missCountMax, gap == 0 { return place }
                let withheldCount = winners.withheldCount
                let player = user ?? winners.users(inSection: place.section, at: place.row..<place.row + 1).first
                if let prize = player.flatMap(winners.prize) {
                    if page.winners.count == limit { return place }
                    page.winners.append(prize)
                    gap = 0
                } else if winners.withheldCount > withheldCount {
                    page.withheldCount += 1
                    missCount += 1
                } else {
                    // Nobody earns a prize after somebody who doesn't.
                    (missCount, gap) = (missCount + 1, gap + 1)
                    if player == nil || gap > slack { (place.section, place.row, gap) = (place.section + 1, -1, 0) }
                }
                if user != nil { break }
                place.row += 1
            }
        }
        return next
    }

    func missing(
        toVisit scopes: [(RewardScope, WinnerPage.Place)], _ slot: Leaderboard.SeasonSlot, _ key: LeaderboardKey,
        _ now: Timestamp, _ pins: inout [AnyObject]
    ) -> [MissingPiece] {
        guard let whole = shard.inMemory(key) else { return [] }
        var (pieces, seen) = ([MissingPiece](), Set<MissingPiece>())
        for (scope, _) in scopes {
            let selector = slot.selector(scope)
            // Folding a level would drop the season that is loaded for this.
            if let number = shard.levelNumber(of: selector, in: whole), let level = try? shard.loaded(number) {
                pins.append(level.members)
            }
            pieces += shard.missing(for: key, selector, now: now).filter { seen.insert($0).inserted }
        }
        return pieces
    }

    /// The rankings with rewards that a step visits, each with its first place, and where the next step begins.
    func rankings(of slot: Leaderboard.SeasonSlot, in whole: Leaderboard, from start: WinnerPage.Place)
        -> (scopes: [(RewardScope, WinnerPage.Place)], next: WinnerPage.Place?)
    {
        let rewards = whole.rewards(of: slot)
        let fixed: [RewardScope] =
            [.standings] + whole.form.definition.dimensions.map { .clans(dimension: $0) } + [.leaderboard]
        var (scopes, place) = ([(RewardScope, WinnerPage.Place)](), start)
        for _ in 0..<Self.missCountMax where scopes.count < Self.rankingCountMax {
            let first = place
            (place.section, place.row) = (0, 0)
            let scope: RewardScope
            if place.ranking < fixed.count {
                scope = fixed[place.ranking]
                place.ranking += 1
            } else {
                var pass = LevelPass(season: slot.name, dimension: place.dimension, value: place.value)
                guard rewards.contains(where: { $0.dimension != nil }), let level = pass.next(in: whole),
                    level != .standings
                else { return (scopes, nil) }
                (scope, place.dimension, place.value) = (level, pass.dimension, pass.value)
            }
            if rewards.contains(where: { $0.applies(to: scope) }) { scopes.append((scope, first)) }
        }
        return (scopes, place)
    }
}

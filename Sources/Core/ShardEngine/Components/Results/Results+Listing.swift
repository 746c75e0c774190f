package import Leaderboards
package import ShardModel

// The winners of all rankings of a season as one list: the standings, the clans, the scores or cohorts, then each level.
// Last come the players who have claimed a prize and have since lost the rank for it, as after an unban, or
// whose level was purged.
extension Results {
    /// How many rankings with rewards one step visits, and how many rows and levels it may look at in vain.
    private static let rankingCountMax = 32
    private static let missCountMax = 4096

    /// The next pieces to load for `winners`.
    package func missing(
        forWinners key: LeaderboardKey, _ season: BoardSelector, from start: WinnerPage.Place, now: Timestamp,
        pins: inout [AnyObject]
    ) -> [MissingPiece] {
        guard let selected = try? select(key, season, now: now), let slot = selected.slot else { return [] }
        let whole = selected.leaderboard
        let scopes =
            start.claim.map { claims(of: slot, in: whole, from: $0).found.map(\.scope) }
            ?? rankings(of: slot, in: whole, from: start).scopes.map(\.0)
        return missing(toVisit: scopes, slot, key, now, &pins)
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
        if let key = start.claim {
            return listDisplaced(index, of: whole, user: user, from: key, limit, at: now, into: &page)
        }
        let (scopes, next) = rankings(of: slot, in: whole, from: start)
        var missCount = 0
        for (scope, first) in scopes {
            guard shard.missing(for: whole.key, slot.selector(scope), now: now).isEmpty else { return first }
            guard let winners = winners(of: scope, inSeasonAt: index, of: whole, at: now) else { continue }
            var place = first
            while user != nil || winners.mayHaveWinners(fromSection: place.section) {
                if missCount >= Self.missCountMax { return place }
                let withheldCount = winners.withheldCount
                let player = user ?? winners.users(inSection: place.section, at: place.row..<place.row + 1).first
                if let player, let prize = winners.prize(of: player), user != nil || winners.earnsPrize(player) {
                    if page.winners.count == limit { return place }
                    page.winners.append(prize)
                } else if winners.withheldCount > withheldCount {
                    page.withheldCount += 1
                    missCount += 1
                } else {
                    // Nobody earns a prize after somebody who doesn't.
                    (missCount, place.section, place.row) = (missCount + 1, place.section + 1, -1)
                }
                if user != nil { break }
                place.row += 1
            }
        }
        guard next == nil, whole.hasClaims(in: slot) else { return next }
        let first = user.map { whole.placeOfClaims(of: $0, in: slot) } ?? []
        return listDisplaced(index, of: whole, user: user, from: first, limit, at: now, into: &page)
    }

    private func listDisplaced(
        _ index: Int, of whole: Leaderboard, user player: [UInt8]?, from start: [UInt8], _ limit: Int,
        at now: Timestamp,
        into page: inout WinnerPage
    ) -> WinnerPage.Place? {
        let slot = whole.seasons[index]
        let (found, next) = claims(of: slot, in: whole, by: player, from: start)
        var known: [RewardScope: Winners?] = [:]
        for (key, user, scope) in found {
            if player != nil, !scope.isOnLevels || scope == .standings { continue }
            if known[scope] == nil {
                guard shard.missing(for: whole.key, slot.selector(scope), now: now).isEmpty else {
                    return .init(claim: key)
                }
                known[scope] = .some(winners(of: scope, inSeasonAt: index, of: whole, at: now))
            }
            let prize: WinnerPage.Winner
            if let winners = known[scope] ?? nil {
                // One player's prizes were all listed with their rankings.
                guard player == nil, !winners.earnsPrize(user), let own = winners.prize(of: user), own.score != nil
                else { continue }
                prize = own
            } else {
                guard let claim = whole.claim(of: user, in: slot, scope), let board = slot.board,
                    let row = whole.members.find(user).flatMap(board.slot), !board.ranking.isHidden(row)
                else { continue }
                prize = WinnerPage.Winner(user: user, claim: claim)
            }
            if page.winners.count == limit { return .init(claim: key) }
            page.winners.append(prize)
        }
        return next.map { .init(claim: $0) }
    }

    /// The claims that a step visits, and the key of the next.
    private func claims(
        of slot: Leaderboard.SeasonSlot, in whole: Leaderboard, by player: [UInt8]? = nil, from start: [UInt8]
    )
        -> (found: [(key: [UInt8], user: [UInt8], scope: RewardScope)], next: [UInt8]?)
    {
        var found: [(key: [UInt8], user: [UInt8], scope: RewardScope)] = []
        var (scopes, next) = (Set<RewardScope>(), [UInt8]?.none)
        whole.forEachClaim(in: slot, from: start) { rest, user, scope in
            guard user == player ?? user else { return false }
            scopes.insert(scope)
            if found.count == Self.missCountMax / 4 || scopes.count > Self.rankingCountMax {
                next = rest
                return false
            }
            found.append((rest, user, scope))
            return true
        }
        return (found, next)
    }

    func missing(
        toVisit scopes: [RewardScope], _ slot: Leaderboard.SeasonSlot, _ key: LeaderboardKey, _ now: Timestamp,
        _ pins: inout [AnyObject]
    ) -> [MissingPiece] {
        guard let whole = shard.inMemory(key) else { return [] }
        var (pieces, seen) = ([MissingPiece](), Set<MissingPiece>())
        var visited: Set<RewardScope> = []
        for scope in scopes where visited.insert(scope).inserted {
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

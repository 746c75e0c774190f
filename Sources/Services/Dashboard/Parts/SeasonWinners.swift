import AsyncIO
import Formats
import Leaderboards
import NodeCalls
import PageParts
import ShardModel

/// Selections from a season's result.
extension RequestContext {
    func result(of board: BoardSelector, user: [UInt8]? = nil, offset: Int = 0, limit: Int) async throws -> SeasonResult
    {
        try await service.answer(ResultQuestion(key, board, user: user, offset: offset, limit: limit)).value
    }

    /// The winners of all rankings of a season. Nil while a node of 0.3.0 has the leaderboard.
    func winners(of season: BoardSelector, from start: WinnerPage.Place = .init(), limit: Int) async throws
        -> WinnerPage?
    {
        do throws(ServiceError) {
            return try await service.winners(of: key, season, from: start, limit: limit).value
        } catch {
            guard error == .unknownOperation else { throw error }
            return nil
        }
    }

    /// The titles of the levels on which prizes were won.
    func levelTitles(of winners: [WinnerPage.Winner], on key: LeaderboardKey) async throws -> [RewardScope: String] {
        let scopes = Array(Set(winners.map(\.claim.reward.scope)))
        let titles = try await scopes.concurrentMap { scope -> String? in
            guard case .level(let dimension, let value) = scope else { return nil }
            do {
                return try await service.level(LevelName(dimension: dimension, value: value), of: key)?.settings?.title
            } catch ServiceError.refused(.unknownDimension) {
                return nil
            }
        }
        return Dictionary(uniqueKeysWithValues: zip(scopes, titles)).compactMapValues { $0 }
    }

    /// The places of the players who have the selector's value of a dimension, ranked among each other.
    func filteredResult(of board: BoardSelector, offset: Int, limit: Int) async throws -> SeasonResult {
        let page = try await service.page(key, board, .from(offset: offset, limit: limit), ReadOptions()).value
        let season = BoardSelector(window: board.window, season: page.season)
        var found = try await result(of: season, limit: 0)
        let places = try await page.entries.concurrentMap { entry -> SeasonResult.Place? in
            guard var place = try await result(of: season, user: entry.user, limit: 1).places.first else { return nil }
            // A cohort's places already are, and they count those kept for erased players.
            if place.cohort != nil, board.dimension == Tournament.cohortDimension { return place }
            (place.rank, place.score) = (entry.rank.number, entry.score)
            return place
        }
        (found.places, found.playerCount) = (places.compactMap(\.self), page.total)
        found.next = offset + limit < page.total ? offset + limit : nil
        return found
    }
}

extension View {
    /// One row for each prize.
    func table(of page: WinnerPage, _ definition: LeaderboardDefinition, titles: [RewardScope: String]) -> HTML {
        let unclaimed = page.state == .settled ? "not yet" : page.state == .held ? "on hold" : ""
        let rows: [HTML] = page.winners.map { winner in
            let prize: HTML? = winner.claim.reward.prizeInWords.map { "<small><bdi>\($0)</bdi></small>" }
            return """
                <tr><td class="place">\(winner.claim.rank)</td><th scope="row">\(link(to: text(of: winner.user)))</th>\
                <td><bdi>\(winner.rankingInWords(definition, titles: titles))</bdi></td><td class="reward">\(winner.claim.reward.name)\(prize)</td>\
                <td class="num extra soft">\(winner.claim.claimedAt.map(Words.shortDay) ?? unclaimed)</td></tr>
                """
        }
        return dataTable(rows, .place, "Player", "Ranking", "Reward", .extraNumber("Claimed"), kind: "list winners")
    }
}

extension WinnerPage.Winner {
    func rankingInWords(_ definition: LeaderboardDefinition, titles: [RewardScope: String]) -> String {
        if let cohort { return "cohort \(cohort)" + (league.map { ", \($0)" } ?? "") }
        switch claim.reward.scope {
        case .leaderboard: return definition.runDimensions.isEmpty ? "all players" : "mixed levels"
        case .level(let dimension, let value): return "\(dimension) \(titles[claim.reward.scope] ?? value)"
        case .standings: return "overall standings"
        case .clans(let dimension): return "\(dimension) \(clan.map(text(of:)) ?? "")"
        }
    }
}

extension Reward {
    /// "750 coins, skin: gold" for a flat object, and otherwise the JSON.
    var prizeInWords: String? {
        guard let prize else { return nil }
        let raw = String(decoding: prize, as: UTF8.self)
        guard case .object(let members)? = prize.withUnsafeBytes({ try? JSONValue($0) }) else { return raw }
        let parts: [String] = members.compactMap { member in
            switch member.value {
            case .integer(let count): "\(Words.number(Int(count))) \(member.name)"
            case .string(let text): "\(member.name): \(text)"
            default: nil
            }
        }
        return parts.isEmpty || parts.count < members.count ? raw : parts.joined(separator: ", ")
    }
}

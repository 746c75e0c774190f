import AsyncIO
import Leaderboards
import NodeCalls
import ShardModel

/// Selections from a season's result.
extension RequestContext {
    private static let placesAtOnce = 250
    private static let scannedCountMax = 10_000

    func result(of board: BoardSelector, user: [UInt8]? = nil, offset: Int = 0, limit: Int) async throws -> SeasonResult
    {
        try await service.answer(ResultQuestion(key, board, user: user, offset: offset, limit: limit)).value
    }

    /// The places with a reward. A cohort's winner can be anywhere in the ranking, so a page may be short and have a `next`.
    func winners(of board: BoardSelector, offset: Int = 0, limit: Int) async throws -> SeasonResult {
        var part = try await result(of: board, offset: offset, limit: Self.placesAtOnce)
        let season = board.inSeason(part.season)
        var (found, start) = (part, offset)
        found.places = []
        while true {
            for (index, place) in part.places.enumerated() where place.award != nil {
                found.next = start + index
                if found.places.count == limit { return found }
                found.places.append(place)
            }
            let mayGoOn = !part.rewards.isEmpty && part.places.contains { $0.cohort != nil || $0.award != nil }
            found.next = mayGoOn ? part.next : nil
            guard let next = found.next, next < offset + Self.scannedCountMax else { return found }
            start = next
            part = try await result(of: season, offset: start, limit: Self.placesAtOnce)
        }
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

extension SeasonResult.Place {
    /// What the player has claimed, or else can claim.
    var award: Claim? { claim ?? reward.map { Claim(reward: $0, rank: rank) } }
}

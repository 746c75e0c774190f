import Formats
import Leaderboards

extension AdminClient {
    private struct LevelList: Decodable {
        struct Row: Decodable {
            let value: String
            let players: Int
            let clearedAt: String?
        }

        let levels: [Row]
        /// Set if the all-time rankings are off.
        let season: String?
        let next: String?
    }

    /// The levels that a leaderboard has in these run dimensions.
    func levels(of id: String, in dimensions: [String]) async throws -> [RowLevel: BoardShape.Level] {
        var found: [RowLevel: BoardShape.Level] = [:]
        for dimension in dimensions {
            var cursor: String?
            repeat {
                let query: [(String, String?)] = [("by", dimension), ("limit", "1000"), ("cursor", cursor)]
                let page: LevelList = try await patiently {
                    try await send(.get, "leaderboards/\(escaped(id))/levels", query: query, as: LevelList.self)
                }
                for row in page.levels {
                    found[RowLevel(dimension: dimension, value: row.value)] = .init(
                        clearedAt: row.clearedAt.flatMap { Timestamp(rfc3339: $0) },
                        playerCount: page.season == nil ? row.players : nil)
                }
                cursor = page.next
            } while cursor != nil
        }
        return found
    }
}

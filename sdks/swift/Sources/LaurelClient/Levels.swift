import Foundation

/// A row of a level select screen.
public struct ListedLevel: Sendable, Hashable {
    public let value: String
    public let title: String?
    public let isRetired: Bool
    public let min: Score?
    public let max: Score?
    public let clearedAt: Date?
    public let players: Int
    public let record: Entry?
    /// The user's entry, without their name.
    public let me: Entry?
    /// The entry of the player that was passed as `rival`.
    public let rival: Entry?

    init(_ json: JSON) throws {
        value = try required(json["value"].string)
        title = json["title"].string
        isRetired = json["retired"] == true
        min = json["min"].number
        max = json["max"].number
        clearedAt = json["cleared_at"].date
        players = try required(json["players"].int)
        record = try json["record"].optional(Entry.init)
        me = try json["me"].optional(Entry.init)
        rival = try json["rival"].optional(Entry.init)
    }
}

public struct LevelPage: Sendable, Hashable {
    /// The run dimension.
    public let by: String
    public let levels: [ListedLevel]
    /// Nil on the last page.
    public let nextCursor: String?

    init(_ json: JSON) throws {
        by = try required(json["by"].string)
        levels = try json["levels"].list(ListedLevel.init)
        nextCursor = json["next"].string
    }
}

extension Leaderboard {
    /// A page of levels with their record holders, for a level select screen.
    public func levels(
        user: String? = nil, rival: String? = nil, prefix: String? = nil, by: String? = nil, limit: Int = 100,
        cursor: String? = nil, in ranking: Ranking = Ranking()
    ) async throws -> LevelPage {
        let query: Query = [
            ("user", user), ("rival", rival), ("prefix", prefix), ("by", by), ("limit", "\(limit)"),
            ("cursor", cursor),
        ]
        let season = ranking.query(without: "ranking", "dimension", "standings")
        return try await LevelPage(read("levels", season + query))
    }
}

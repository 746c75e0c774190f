import Foundation

/// A leaderboard's definition.
public struct LeaderboardInfo: Sendable, Hashable {
    public let id: String
    public let title: String?
    public let entryCount: Int
    /// The whole definition, as the HTTP API returns it.
    public let definition: JSON

    init(_ json: JSON) throws {
        id = try required(json["id"].string)
        title = json["title"].string
        entryCount = try required(json["entry_count"].int)
        definition = json
    }
}

/// A past, current or upcoming season.
public struct SeasonInfo: Sendable, Hashable {
    public let window: String
    public let season: String
    public let begin: Date?
    public let end: Date?
    /// 0 for an upcoming season.
    public let entries: Int
    /// Whether the season is closed to new scores.
    public let isFinal: Bool

    init(_ json: JSON) throws {
        window = try required(json["window"].string)
        season = try required(json["season"].string)
        begin = json["begin"].date
        end = json["end"].date
        entries = json["entries"].int ?? 0
        isFinal = json["final"] == true
    }
}

/// A page of seasons, newest first.
public struct SeasonPage: Sendable, Hashable {
    public let seasons: [SeasonInfo]
    /// Nil on the last page.
    public let nextCursor: String?

    init(_ json: JSON) throws {
        seasons = try json["seasons"].list(SeasonInfo.init)
        nextCursor = json["next"].string
    }
}

/// A tournament's current season.
public struct TournamentInfo: Sendable, Hashable {
    public let window: String
    public let season: String
    public let begin: Date?
    public let joinUntil: Date?
    public let playUntil: Date?
    public let players: Int
    public let cohorts: Int
    /// Nil unless a user was given or is signed in.
    public let me: TournamentSeat?

    init(_ json: JSON) throws {
        window = try required(json["window"].string)
        season = try required(json["season"].string)
        begin = json["begin"].date
        joinUntil = json["join_until"].date
        playUntil = json["play_until"].date
        players = try required(json["players"].int)
        cohorts = try required(json["cohorts"].int)
        me = try json["me"].optional(TournamentSeat.init)
    }
}

/// A player's standing in a tournament.
public struct TournamentSeat: Sendable, Hashable {
    /// Nil if the player hasn't joined.
    public let joinedAt: Date?
    public let league: String?
    /// Its ranking is named `cohort:N`.
    public let cohort: Int?
    public let attemptsUsed: Int
    /// Nil if attempts are unlimited.
    public let attemptsLeft: Int?

    init(_ json: JSON) throws {
        joinedAt = json["joined_at"].date
        league = json["league"].string
        cohort = json["cohort"].int
        attemptsUsed = try required(json["attempts_used"].int)
        attemptsLeft = json["attempts_left"].int
    }
}

extension Leaderboard {
    public func describe() async throws -> LeaderboardInfo {
        try await LeaderboardInfo(session.request(Request("GET", "/v1/leaderboards/\(segment(id))")))
    }

    public func seasons(window: String? = nil, limit: Int? = nil, cursor: String? = nil) async throws -> SeasonPage {
        try await SeasonPage(read("seasons", [("window", window), ("limit", limit?.description), ("cursor", cursor)]))
    }

    /// Upcoming seasons, soonest first.
    public func resets(window: String? = nil, limit: Int? = nil) async throws -> [SeasonInfo] {
        try await read("resets", [("window", window), ("limit", limit?.description)])["seasons"].list(SeasonInfo.init)
    }

    public func tournament(user: String? = nil) async throws -> TournamentInfo {
        try await TournamentInfo(read("tournament", [("user", user)]))
    }

    /// Joins the tournament's current season.
    ///
    /// - Parameter match: the user's value for the matchmaking dimension
    @discardableResult
    public func join(user: String, match: String? = nil) async throws -> TournamentInfo {
        let path = path("tournament/players/\(segment(user))", [("match", match)])
        return try await TournamentInfo(session.request(Request("PUT", path)))
    }
}

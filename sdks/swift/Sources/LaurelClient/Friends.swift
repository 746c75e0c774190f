public struct PlayerPage: Sendable, Hashable {
    public let players: [PlayerProfile]
    /// Nil on the last page.
    public let nextCursor: String?

    init(_ json: JSON) throws {
        players = try json["players"].list(PlayerProfile.init)
        nextCursor = json["next"].string
    }
}

public struct FriendCode: Sendable, Hashable {
    public let code: String
    public let usesLeft: Int

    init(_ json: JSON) throws {
        code = try required(json["friend_code"].string)
        usesLeft = try required(json["uses_left"].int)
    }
}

/// Each `user` defaults to the signed-in player.
extension Laurel {
    /// Can fail with `follow_refused` or, beyond 500, `limit_reached`.
    public func follow(_ other: String, user: String? = nil) async throws {
        try await request("PUT", playerPath(user) + "/following/\(segment(other))")
    }

    public func unfollow(_ other: String, user: String? = nil) async throws {
        try await request("DELETE", playerPath(user) + "/following/\(segment(other))")
    }

    /// They may follow again.
    public func removeFollower(_ other: String, user: String? = nil) async throws {
        try await request("DELETE", playerPath(user) + "/followers/\(segment(other))")
    }

    /// Ends and prevents following in both directions.
    public func blockFollower(_ other: String, user: String? = nil) async throws {
        try await request("PUT", playerPath(user) + "/blocked/\(segment(other))")
    }

    public func unblockFollower(_ other: String, user: String? = nil) async throws {
        try await request("DELETE", playerPath(user) + "/blocked/\(segment(other))")
    }

    public func following(user: String? = nil, limit: Int = 500, cursor: String? = nil) async throws -> PlayerPage {
        try await players("/following", user, limit, cursor)
    }

    public func followers(user: String? = nil, limit: Int = 500, cursor: String? = nil) async throws -> PlayerPage {
        try await players("/followers", user, limit, cursor)
    }

    public func blockedFollowers(user: String? = nil, limit: Int = 500, cursor: String? = nil) async throws
        -> PlayerPage
    {
        try await players("/blocked", user, limit, cursor)
    }

    /// Replaces the whole list, and returns the users that it skipped. Needs a secret key.
    @discardableResult
    public func setFollowing(_ users: [String], user: String) async throws -> [String] {
        let json = try await request("PUT", playerPath(user) + "/following", ["users": .array(users.map(JSON.string))])
        return try json["skipped"].list { try required($0.string) }
    }

    /// The player's current code, or a new one.
    public func friendCode(user: String? = nil) async throws -> FriendCode {
        try await FriendCode(request("POST", playerPath(user) + "/friend-code"))
    }

    public func revokeFriendCode(user: String? = nil) async throws {
        try await request("DELETE", playerPath(user) + "/friend-code")
    }

    /// Makes the player and the code's owner follow each other. Can fail with `invalid_code`.
    @discardableResult
    public func addFriend(code: String, user: String? = nil) async throws -> PlayerProfile {
        try await PlayerProfile(request("POST", playerPath(user) + "/friends", ["friend_code": .string(code)]))
    }

    private func players(_ list: String, _ user: String?, _ limit: Int, _ cursor: String?) async throws -> PlayerPage {
        let query = queryString([("limit", "\(limit)"), ("cursor", cursor)])
        return try await PlayerPage(request("GET", playerPath(user) + list + query))
    }
}

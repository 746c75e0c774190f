import Foundation

/// A private group of players.
public struct PlayerCircle: Sendable, Hashable {
    public let id: String
    public let name: String
    /// Only for the owner.
    public let invitationCode: String?
    /// Nil while they are banned.
    public let owner: PlayerProfile?
    public let memberCount: Int
    /// Empty in the list of circles.
    public let members: [PlayerProfile]
    public let createdAt: Date?

    init(_ json: JSON) throws {
        id = try required(json["id"].string)
        name = try required(json["name"].string)
        invitationCode = json["invitation_code"].string
        owner = try json["owner"].optional(PlayerProfile.init)
        memberCount = try required(json["member_count"].int)
        members = try (json["members"].array ?? []).map(PlayerProfile.init)
        createdAt = json["created_at"].date
    }
}

/// Each `user` defaults to the signed-in player.
extension Laurel {
    public func circles(user: String? = nil) async throws -> [PlayerCircle] {
        try await request("GET", playerPath(user) + "/circles")["circles"].list(PlayerCircle.init)
    }

    public func circle(_ id: String) async throws -> PlayerCircle {
        try await PlayerCircle(request("GET", "/v1/circles/\(segment(id))"))
    }

    /// If the player already owns a circle of this name, returns that.
    public func createCircle(name: String, user: String? = nil) async throws -> PlayerCircle {
        try await PlayerCircle(
            request("POST", "/v1/circles", ["name": .string(name), "owner": .string(resolve(user))]))
    }

    /// Can fail with `invalid_code` or `limit_reached`.
    @discardableResult
    public func joinCircle(code: String, user: String? = nil) async throws -> PlayerCircle {
        try await PlayerCircle(request("POST", playerPath(user) + "/circles", ["invitation_code": .string(code)]))
    }

    @discardableResult
    public func renameCircle(_ id: String, to name: String) async throws -> PlayerCircle {
        try await PlayerCircle(request("PUT", "/v1/circles/\(segment(id))", ["name": .string(name)]))
    }

    /// The old code stops working. Members stay.
    public func renewCircleCode(_ id: String) async throws -> PlayerCircle {
        try await PlayerCircle(request("POST", "/v1/circles/\(segment(id))/code"))
    }

    public func deleteCircle(_ id: String) async throws {
        try await request("DELETE", "/v1/circles/\(segment(id))")
    }

    /// Needs a secret key.
    public func addCircleMember(_ id: String, user: String) async throws {
        try await request("PUT", "/v1/circles/\(segment(id))/members/\(segment(user))")
    }

    /// For the circle's owner.
    public func removeCircleMember(_ id: String, user: String) async throws {
        try await request("DELETE", "/v1/circles/\(segment(id))/members/\(segment(user))")
    }

    public func leaveCircle(_ id: String, user: String? = nil) async throws {
        try await removeCircleMember(id, user: resolve(user))
    }
}

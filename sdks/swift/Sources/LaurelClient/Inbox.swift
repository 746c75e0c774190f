import Foundation

public struct InboxPage: Sendable, Hashable {
    public let overtaken: [Overtaking]
    public let rewards: [ClaimableReward]
    public let receipt: String?
    /// Nil on the last page. An empty page can have one too.
    public let nextCursor: String?

    init(_ json: JSON) throws {
        overtaken = try json["overtaken"].list(Overtaking.init)
        rewards = try json["rewards"].list(ClaimableReward.init)
        receipt = json["receipt"].string
        nextCursor = json["next"].string
    }
}

/// A rival who has passed the player in one ranking.
public struct Overtaking: Sendable, Hashable {
    public let leaderboard: String
    public let window: String?
    public let season: String?
    public let dimension: String?
    /// The level.
    public let value: String?
    /// Whether the player was first, and the rival is now.
    public let isRecord: Bool
    public let rival: Entry
    public let me: Entry
    public var ranking: Ranking { Ranking(window: window, season: season, dimension: level(dimension, value)) }

    init(_ json: JSON) throws {
        leaderboard = try required(json["leaderboard"].string)
        window = json["window"].string
        season = json["season"].string
        dimension = json["dimension"].string
        value = json["value"].string
        isRecord = json["record"] == true
        rival = try Entry(json["rival"])
        me = try Entry(json["me"])
    }
}

public struct ClaimableReward: Sendable, Hashable {
    public let leaderboard: String
    public let window: String?
    public let season: String?
    public let dimension: String?
    /// The level.
    public let value: String?
    public let isStandings: Bool
    public let reward: String
    public let rank: Int
    public let prize: JSON
    public var ranking: Ranking {
        if isStandings { return .standings(window: window, season: season) }
        return Ranking(window: window, season: season, dimension: level(dimension, value))
    }

    init(_ json: JSON) throws {
        leaderboard = try required(json["leaderboard"].string)
        window = json["window"].string
        season = json["season"].string
        dimension = json["dimension"].string
        value = json["value"].string
        isStandings = json["standings"] == true
        reward = try required(json["reward"].string)
        rank = try required(json["rank"].int)
        prize = json["prize"]
    }
}

/// Each `user` defaults to the signed-in player.
extension Laurel {
    /// A page of who has overtaken the player, and what they can claim. Reading marks nothing.
    public func inbox(user: String? = nil, leaderboard: String? = nil, cursor: String? = nil) async throws -> InboxPage
    {
        let query = queryString([("leaderboard", leaderboard), ("cursor", cursor)])
        return try await InboxPage(request("GET", playerPath(user) + "/inbox" + query))
    }

    /// Call it with the receipt of each page that you have shown, even an empty one.
    public func markInboxRead(_ receipt: String?, user: String? = nil) async throws {
        guard let receipt else { return }
        try await request("POST", playerPath(user) + "/inbox/read", ["receipt": .string(receipt)])
    }

    /// The rival's attachment, if there is one.
    public func ghost(_ item: Overtaking) async throws -> Data? {
        guard item.rival.attachmentBytes != nil else { return nil }
        return try await leaderboard(item.leaderboard).attachment(user: item.rival.user, in: item.ranking)
    }

    /// Claims a reward from the inbox. Store your own key first, to retry after a crash.
    public func claimReward(_ item: ClaimableReward, user: String? = nil, key: String? = nil) async throws -> Winner {
        try await leaderboard(item.leaderboard).claim(user: resolve(user), in: item.ranking, key: key)
    }
}

private func level(_ dimension: String?, _ value: String?) -> String? { dimension.map { "\($0):\(value ?? "")" } }

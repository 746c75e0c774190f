import Foundation

public struct InboxPage: Sendable, Hashable {
    public let overtaken: [Overtaking]
    public let rewards: [ClaimableReward]
    /// The player's runs with a verdict that they haven't read.
    public let runs: [RecordedRun]
    public let receipt: String?
    /// Nil on the last page. An empty page can have one too.
    public let nextCursor: String?

    init(_ json: JSON) throws {
        overtaken = try json["overtaken"].list(Overtaking.init)
        rewards = try json["rewards"].list(ClaimableReward.init)
        runs = try (json["runs"].array ?? []).map(RecordedRun.init)
        receipt = json["receipt"].string
        nextCursor = json["next"].string
    }
}

/// One of the rankings in which a rival has passed the player.
public struct LostRank: Sendable, Hashable {
    public let ranking: String
    public let window: String?
    public let season: String?
    public let isRecord: Bool
    public let rivalRank: Int
    public let rank: Int

    init(_ json: JSON) throws {
        ranking = try required(json["ranking"].string)
        window = json["window"].string
        season = json["season"].string
        isRecord = json["record"] == true
        rivalRank = try required(json["rival_rank"].int)
        rank = try required(json["rank"].int)
    }
}

/// One for each rival and score. Its properties describe the chief of its `rankings`: a lost record, if there is one.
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
    /// Such as `track:alps` or `standings`. Servers before 0.4.0 send neither this nor `rankings`.
    public let rankingName: String?
    public let rankings: [LostRank]
    public var ranking: Ranking { itemRanking(window, season, rankingName, dimension, value) }

    init(_ json: JSON) throws {
        leaderboard = try required(json["leaderboard"].string)
        window = json["window"].string
        season = json["season"].string
        dimension = json["dimension"].string
        value = json["value"].string
        isRecord = json["record"] == true
        rival = try Entry(json["rival"])
        me = try Entry(json["me"])
        rankingName = json["ranking"].string
        rankings = try (json["rankings"].array ?? []).map(LostRank.init)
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
    /// Only for a ranking of clans.
    public let rankingName: String?
    public var ranking: Ranking {
        if isStandings { return .standings(window: window, season: season) }
        return itemRanking(window, season, rankingName, dimension, value)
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
        rankingName = json["ranking"].string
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

/// Nodes of 0.3.0 refuse `ranking`, so the query has it only where the older spelling can't select the ranking.
private func itemRanking(_ window: String?, _ season: String?, _ name: String?, _ dimension: String?, _ value: String?)
    -> Ranking
{
    if let dimension { return Ranking(window: window, season: season, dimension: "\(dimension):\(value ?? "")") }
    return Ranking(window: window, season: season, ranking: name == "scores" ? nil : name)
}

import AsyncIO
import Leaderboards
import ShardEngine
import ShardModel

/// Describes a leaderboard for a player's list, counting them even if they are hidden.
///
/// Unlike a `PlayerQuestion` it loads nothing, so that one list can't bring a hundred leaderboards into memory.
struct ListedForPlayerQuestion: LeaderboardQuestion, FieldCoded {
    static let operation: PeerOperation = "listed-for-player"
    static let answerFromDescription: (@Sendable (LeaderboardDescription) -> LeaderboardDescription)? = { $0 }

    let key: LeaderboardKey
    let player: [UInt8]

    func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> LeaderboardDescription {
        try PlayerQuestion(player: player, question: DescriptionQuestion(key: key)).answer(from: shard, at: now)
    }

    static let layout = Layout(Self.init, .value(\.key), .bytes(\.player))
}

extension LeaderboardService {
    func recount(_ listed: [LeaderboardDescription], for player: [UInt8]) async throws(ServiceError)
        -> [LeaderboardDescription]
    {
        let results = await listed.concurrentResults { one throws(ServiceError) in
            // It may have been deleted in the meantime.
            try await self.run(ListedForPlayerQuestion(key: one.key, player: player), ignoring: \.isUnknownLeaderboard)
        }
        var recounted = listed
        for (index, result) in results.enumerated() {
            if let found = try result.get() { recounted[index].entryCount = found.entryCount }
        }
        return recounted
    }
}

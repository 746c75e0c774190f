import AsyncIO
package import Leaderboards
package import ShardEngine
package import ShardModel

/// Reads a player's data in one source of a leaderboard.
///
/// It logs nothing. It is a change only because a question can't load seasons that no selector reaches, such as those
/// of a removed window.
package struct PlayerDataRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "player-data"

    package var key: LeaderboardKey
    package var user: [UInt8]
    package var source: PlayerData.Source

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] { shard.missing(toExport: source) }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> PlayerData {
        try shard.data(of: user, in: source, at: record.time)
    }

    package static let layout = Layout(Self.init, .value(\.key), .bytes(\.user), .value(\.source))
}

extension LeaderboardService {
    /// A player's data in each leaderboard and sorted set of a project that has any, in the order of their ids.
    package func data(of user: [UInt8], in project: String) async throws -> [(id: String, data: PlayerData)] {
        var found: [(id: String, data: PlayerData)] = []
        var last: String?
        repeat {
            let keys = try await keys(ofProject: project, after: last, countMax: 1000)
            for batch in keys.chunks(of: 16) {
                try Task.checkCancellation()
                let answers = try await batch.concurrentMap { try await self.data(of: user, in: .init($0), of: $0) }
                for (key, data) in zip(batch, answers) where data != PlayerData() { found.append((key.id, data)) }
            }
            last = keys.last?.id
        } while last != nil
        return found
    }

    /// The same for deleted leaderboards, the latest first.
    package func deletedData(of user: [UInt8], in project: String) async throws -> [(id: String, data: PlayerData)] {
        var found: [(id: String, data: PlayerData)] = []
        for deleted in try await deletedLeaderboards(of: project) {
            try Task.checkCancellation()
            let own = try await data(of: user, in: PlayerData.Source(deleted.trashKey), of: deleted.key)
            if own != PlayerData() { found.append((deleted.key.id, own)) }
        }
        return found
    }

    func data(of user: [UInt8], in source: PlayerData.Source, of key: LeaderboardKey) async throws -> PlayerData {
        let request = PlayerDataRequest(key: key, user: user, source: source)
        // It may have been deleted in the meantime, or be a Redis string, hash or set.
        guard var found = try await run(request, ignoring: \.isUnknownLeaderboard) else { return PlayerData() }
        for index in found.rows.indices where found.rows[index].entry.attachmentByteCount != nil {
            found.rows[index].holder = source.key
        }
        if !found.runs.isEmpty { found.runHolder = source.key }
        for source in found.unread { found.rows += try await data(of: user, in: source, of: key).rows }
        found.unread = []
        return found
    }
}

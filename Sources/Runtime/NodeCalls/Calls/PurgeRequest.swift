package import Leaderboards
package import ShardEngine
package import ShardModel

/// Removes a batch of a deleted project's data from one shard. `key` is any key in that shard. Returns whether nothing
/// was left.
package struct PurgeRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "purge-project"
    package static let isDeletion = true

    /// No leaderboard has this name.
    package var key: LeaderboardKey

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] { shard.missing(toPurge: key.project) }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Bool {
        try shard.purge(key.project, into: &record)
    }

    package static let layout = Layout(Self.init, .value(\.key))
}

extension LeaderboardService {
    /// Removes a project's leaderboards, Redis keys and bans from every shard of every region. Idempotent.
    package func purge(project: String) async throws(ServiceError) {
        var purged: [LeaderboardKey] = []
        // Repeated if shards were divided meanwhile.
        while case let keys = try await keysOfShards(of: project), keys != purged {
            for key in keys {
                repeat {
                    if Task.isCancelled { throw .stopping }
                } while try await !apply(PurgeRequest(key: key)).value
            }
            purged = keys
        }
    }
}

internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardModel

/// Asks another node to flush a project in one shard. It's sent as the single command `FLUSHDB key` or `FLUSHALL key`,
/// with a key of that shard and database. Clients can't send these commands, and a node whose version doesn't support
/// them returns no reply.
struct FlushRequest {
    let project: String
    let key: LeaderboardKey
    private let isOfAll: Bool

    init(_ project: String, beside key: LeaderboardKey, isOfAll: Bool = false) {
        (self.project, self.key, self.isOfAll) = (project, key, isOfAll)
    }

    /// Nil for all.
    var database: Int? { isOfAll ? nil : key.database }

    var commands: CommandsRequest {
        var writer = ReplyWriter()
        writer.array([Argument((isOfAll ? "FLUSHALL" : "FLUSHDB").utf8), key.name[...]])
        return CommandsRequest(project: project, version: .v2, writer)
    }

    /// Nil for any other commands.
    init?(_ request: CommandsRequest, _ configuration: RedisConfiguration) {
        // Compares the exact encoding, so that other commands aren't parsed twice.
        isOfAll = request.commands.readableBytesView.starts(with: Self.startOfAll)
        guard isOfAll || request.commands.readableBytesView.starts(with: Self.start),
            let batch = try? request.batch(configuration), batch.count == 1
        else { return nil }
        project = request.project
        key = LeaderboardKey(project: project, name: Arguments(batch[0])[1])
    }

    static let done = CommandReplies([.ok])

    private static let startOfAll = Array("*2\r\n$8\r\nFLUSHALL\r\n".utf8)
    private static let start = Array("*2\r\n$7\r\nFLUSHDB\r\n".utf8)
}

extension CommandForwarder {
    /// Has the owner of a shard delete a project's plain sets there. False if that node's version is too old, or if
    /// it's in another region.
    func flush(
        _ flush: FlushRequest, at place: ShardPlace, after error: ServiceError
    ) async throws(ServiceError) -> Bool {
        if routing.region(at: place) != nil { return false }
        let replies: CommandReplies = try await routing.send(
            .commands, flush.commands, to: place, isRepeatable: true, after: error
        ) {
            () async throws(ServiceError) in
            try await routing.deletePlainSets(of: flush.project, database: flush.database, at: place)
            return FlushRequest.done
        }
        return replies.count == 1
    }
}

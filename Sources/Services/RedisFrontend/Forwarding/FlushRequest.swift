internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RESP

/// Asks another node to delete all plain sets of a project in one shard. It's sent as the single command `FLUSHDB key`,
/// with a key of that shard. Clients can't send this command, and a node whose version doesn't support it returns no
/// reply.
struct FlushRequest {
    let project: String
    let key: LeaderboardKey

    init(_ project: String, beside key: LeaderboardKey) {
        self.project = project
        self.key = key
    }

    var commands: CommandsRequest {
        var writer = ReplyWriter()
        writer.command(Arguments([Self.name[...], key.name[...]]))
        return CommandsRequest(project: project, version: .v2, writer)
    }

    /// Nil for any other commands.
    init?(_ request: CommandsRequest, _ configuration: RedisConfiguration) {
        // Compares the exact encoding, so that other commands aren't parsed twice.
        guard request.commands.readableBytesView.starts(with: Self.start),
            let batch = try? request.batch(configuration), batch.count == 1
        else { return nil }
        project = request.project
        key = LeaderboardKey(project: project, name: Arguments(batch[0])[1])
    }

    static let done = CommandReplies([.ok])

    private static let name = Array("FLUSHDB".utf8)
    private static let start = Array("*2\r\n$7\r\nFLUSHDB\r\n".utf8)
}

extension CommandForwarder {
    /// Has the owner of a shard delete a project's plain sets there. False if that node's version is too old, or if
    /// it's in another region.
    ///
    /// - Parameter key: any key of the shard
    func flush(
        _ project: String, beside key: LeaderboardKey, at place: ShardPlace, after error: ServiceError
    ) async throws(ServiceError) -> Bool {
        if routing.region(at: place) != nil { return false }
        let request = FlushRequest(project, beside: key).commands
        let replies: CommandReplies = try await routing.route(isRepeatable: true, after: error) {
            () async throws(ServiceError) in
            try await routing.deletePlainSets(of: project, at: place)
            return FlushRequest.done
        } there: { (owner, time) async throws(ServiceError) in
            try await routing.ask(owner, .commands, request, within: time)
        }
        return replies.count == 1
    }
}

internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RESP
internal import ShardEngine

/// Runs commands on this node's shards, for its own clients and for those of other nodes.
struct CommandExecution: Sendable {
    let service: any SortedSetService
    let configuration: RedisConfiguration

    /// Runs commands in one step on the shard of their keys. Returns the replies to all of them, or to the first ones
    /// if there was no room for more.
    func run(_ request: CommandsRequest) async throws(ServiceError) -> CommandReplies {
        let keys = KeyCache(service: service, slotCount: 16)
        guard let part = try request.part(service, configuration, keys) else { return CommandReplies([]) }
        return try await withCheckedContinuation { continuation in
            service.enqueue(ForwardedWork(part) { continuation.resume(returning: $0) }, at: part.place)
        }.get()
    }

    /// The same without a task.
    ///
    /// - Parameter keys: the cache of the current event loop
    func begin(_ request: CommandsRequest, _ keys: KeyCache, _ ended: @escaping ForwardedWork.Ended) {
        do throws(ServiceError) {
            guard let part = try request.part(service, configuration, keys) else {
                return ended(.success(CommandReplies([])))
            }
            service.enqueue(ForwardedWork(part, ended), at: part.place)
        } catch {
            ended(.failure(error))
        }
    }

    /// Runs all commands in one step. Returns nil, without running any, if a watched key has changed or there
    /// are no keys.
    func run(
        _ commands: [Result<PreparedCommand, CommandError>],
        unlessChanged watched: [LeaderboardKey: SetFingerprint], project: String, version: ProtocolVersion
    ) async throws(ServiceError) -> CommandReplies? {
        let replyByteCountMax = configuration.replyByteCountMax
        let prepared = commands.compactMap { try? $0.get() }
        let keys = Set(prepared.flatMap(\.keys) + watched.keys).sorted()
        if keys.isEmpty { return nil }
        return try await StepWork(on: keys, changing: prepared.contains { $0.isWrite }) {
            shard, record, seed -> CommandReplies? in
            let now = record.time
            if watched.contains(where: { shard.fingerprint(of: $0.key, at: now) != $0.value }) { return nil }
            var runner = CommandRunner(
                shard, at: now, project: project, seed: seed, replies: ReplyWriter(version: version),
                replyByteCountMax: replyByteCountMax)
            return CommandReplies(runner.replies(to: commands, &record))
        }.result(from: service)
    }

    func fingerprint(of key: LeaderboardKey) async throws(ServiceError) -> SetFingerprint {
        try await service.perform(at: service.place(of: key), loading: [key], changing: false) { shard, record, _ in
            shard.fingerprint(of: key, at: record.time)
        }
    }
}

extension CommandRunner {
    fileprivate mutating func replies(
        to commands: [Result<PreparedCommand, CommandError>], _ record: inout RecordBuilder
    ) -> [ByteBuffer] {
        commands.map { command in
            switch command {
            case .success(let command): return reply(to: command.command, &record)
            case .failure(let error):
                reply.buffer = ByteBuffer()
                reply.error(error)
                return reply.buffer
            }
        }
    }
}

internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardEngine

/// Runs commands on this node's shards, for its own clients and for those of other nodes.
struct CommandExecution: Sendable {
    let service: any SortedSetService
    let configuration: RedisConfiguration

    /// Runs commands in one step on the shard of their keys. Returns the replies to all of them, or to the first ones
    /// if there was no room for more.
    func run(_ request: CommandsRequest) async throws(ServiceError) -> CommandReplies {
        try await withCheckedContinuation { continuation in
            begin(request, KeyCache(service: service, slotCount: 16)) { continuation.resume(returning: $0) }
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
            service.enqueue(ForwardedWork(part, service, ended), at: part.place)
        } catch {
            ended(.failure(error))
        }
    }

    func begin(_ commands: MemberCommands, _ keys: KeyCache, _ ended: @escaping ForwardedWork.Ended) {
        do throws(ServiceError) {
            let part = try commands.part(configuration, keys)
            service.enqueue(ForwardedWork(part, service, ended), at: part.place)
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
        let (replyByteCountMax, allowance) = (configuration.replyByteCountMax, configuration.replyAllowance)
        let prepared = commands.compactMap { try? $0.get() }
        var keys = Set(prepared.flatMap(\.keys) + watched.keys).sorted()
        if keys.isEmpty { return nil }
        let keyCountMax = keys.count + (prepared.contains(where: \.isScript) ? CommandRunner.missingKeyCountMax : 0)
        while true {
            let mayRepeat = keys.count < keyCountMax
            let outcome = try await StepWork(on: keys, changing: prepared.contains { $0.isWrite }) {
                shard, record, seed -> StepOutcome in
                let now = record.time
                if watched.contains(where: { shard.keyspace.fingerprint(of: $0.key, at: now) != $0.value }) {
                    return .changed
                }
                var runner = CommandRunner(
                    shard: shard, now: now, project: project, seed: seed, reply: ReplyWriter(version: version),
                    replyByteCountMax: replyByteCountMax)
                guard mayRepeat, prepared.allSatisfy(runner.canRollBack) else {
                    return .replies(runner.replies(to: commands, within: allowance, &record))
                }
                return runner.attempt(commands, within: allowance, &record)
            }.result(from: service)
            switch outcome {
            case .replies(let replies): return CommandReplies(replies)
            case .changed: return nil
            case .needs(let key): keys.append(key)
            case .tooSlow: return try await runSlowly(commands, unlessChanged: watched, version: version)
            }
        }
    }

    private func runSlowly(
        _ commands: [Result<PreparedCommand, CommandError>], unlessChanged watched: Crossing.Watched,
        version: ProtocolVersion
    ) async throws(ServiceError) -> CommandReplies? {
        let scripts = SlowScripts(
            commands: commands.compactMap { try? $0.get() }, watched: watched, version: version,
            replyByteCountMax: configuration.replyByteCountMax, allowance: configuration.replyAllowance,
            service: service)
        let result = await withCheckedContinuation { continuation in
            scripts.start { continuation.resume(returning: $0) }
        }
        guard var replies = try result.get() else { return nil }
        for case (let index, .failure(let error)) in commands.enumerated() {
            replies.insert(ByteBuffer(error), at: index)
        }
        return CommandReplies(replies)
    }

    func fingerprint(of key: LeaderboardKey) async throws(ServiceError) -> SetFingerprint {
        try await service.perform(at: service.place(of: key), loading: [key], changing: false) { shard, record, _ in
            shard.keyspace.fingerprint(of: key, at: record.time)
        }
    }
}

private enum StepOutcome: Sendable {
    case replies([ByteBuffer])
    case needs(LeaderboardKey)
    case changed, tooSlow
}

extension CommandRunner {
    /// Rolls all commands back if a script needs more time, or a key that must be loaded or waited for.
    fileprivate mutating func attempt(
        _ commands: [Result<PreparedCommand, CommandError>], within allowance: ReplyAllowance,
        _ record: inout RecordBuilder
    ) -> StepOutcome {
        var all: [ByteBuffer] = []
        scriptTimeMax = ScriptTimer.loopLimit
        shard.withSavepoint(of: project, &record) { record in
            all = replies(to: commands, within: allowance, &record)
            return missingKey == nil && !hasSlowScript
        }
        return hasSlowScript ? .tooSlow : missingKey.map { .needs($0) } ?? .replies(all)
    }

    fileprivate mutating func replies(
        to commands: [Result<PreparedCommand, CommandError>], within allowance: ReplyAllowance,
        _ record: inout RecordBuilder
    ) -> [ByteBuffer] {
        shard.adoptions.beginChange()
        defer { shard.adoptions.endChange(into: &record) }
        var allowance = allowance
        return commands.map { command in
            switch command {
            case .success(let command): return allowance.reply(to: command) { reply(to: command.command, &record) }
            case .failure(let error): return ByteBuffer(error)
            }
        }
    }
}

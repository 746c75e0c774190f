internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardEngine

/// Has commands run by the node that owns their keys, after this node has found that it doesn't.
final class CommandForwarder: Sendable {
    let routing: any ShardRouting
    let coalescers = PerEventLoop { RequestCoalescer(on: $0) }
    /// For jobs that wait for another node.
    let background: BackgroundTasks
    let execution: CommandExecution

    /// Nil without other nodes.
    init?(_ service: any SortedSetService, _ configuration: RedisConfiguration, _ background: BackgroundTasks) {
        guard let routing = service.routing else { return nil }
        self.routing = routing
        self.background = background
        execution = CommandExecution(service: service, configuration: configuration)
    }

    /// Makes the first attempt to send commands to the owner of their keys, without a task. Calls `answered` with what
    /// `forward` returns, on any event loop. False if it isn't possible: nothing was sent then.
    func begin(
        _ operation: PeerOperation, _ commands: some PeerMessage, count: Int, at owner: UInt64,
        _ answered: @escaping @Sendable (Result<CommandReplies, ServiceError>) -> Void
    ) -> Bool {
        routing.begin(operation, commands, to: owner) { result in
            answered(
                Result { () throws(ServiceError) in
                    try Self.checked(try decodeAnswer(try result.get()), upTo: count)
                })
        }
    }

    /// Returns the replies to the first commands, at least one. The others were not run.
    ///
    /// - Parameters:
    ///   - error: the result of a previous attempt, if there was one
    ///   - owner: the node that returned `error`; nil for this node
    func forward(
        _ commands: ForwardedCommands, at place: ShardPlace, after error: ServiceError?, from owner: UInt64? = nil
    ) async throws(ServiceError) -> CommandReplies {
        let replies: CommandReplies = try await routing.send(
            .commands, commands.request, to: place, isRepeatable: commands.isRepeatable, after: error, from: owner
        ) { () async throws(ServiceError) in try await execution.run(commands.request) }
        return try Self.checked(replies, upTo: commands.count)
    }

    func forward(
        _ commands: some Sequence<PreparedCommand>, at place: ShardPlace, project: String, version: ProtocolVersion,
        after error: ServiceError?
    ) async throws(ServiceError) -> [ByteBuffer] {
        try await forward(
            ForwardedCommands(firstOf: commands, project: project, version: version), at: place, after: error
        ).replies
    }

    private static func checked(_ replies: CommandReplies, upTo count: Int) throws(ServiceError) -> CommandReplies {
        guard 1...count ~= replies.count else {
            throw .outcomeUnknown("another node sent an unexpected response")
        }
        return replies
    }

    /// Nil if a watched key has changed.
    func forwardTransaction(
        _ commands: [PreparedCommand], at place: ShardPlace, unlessChanged watched: [LeaderboardKey: SetFingerprint],
        project: String, version: ProtocolVersion, after error: ServiceError?
    ) async throws(ServiceError) -> [ByteBuffer]? {
        let request = TransactionRequest(
            commands: CommandsRequest(project: project, version: version, commands), watched: watched)
        let isRepeatable = !commands.contains { $0.isWrite }
        let answer: TransactionAnswer = try await routing.send(
            .transaction, request, to: place, isRepeatable: isRepeatable, after: error
        ) { () async throws(ServiceError) in
            TransactionAnswer(
                replies: try await execution.run(
                    commands.map { .success($0) }, unlessChanged: watched, project: project, version: version))
        }
        guard answer.replies.map({ $0.count == commands.count }) ?? true else {
            throw .outcomeUnknown("another node sent an unexpected response")
        }
        return answer.replies?.replies
    }

    func fingerprint(
        of key: LeaderboardKey, after error: ServiceError?
    ) async throws(ServiceError) -> SetFingerprint {
        try await routing.send(.fingerprints, key, to: routing.place(of: key), isRepeatable: true, after: error) {
            () async throws(ServiceError) in try await execution.fingerprint(of: key)
        }
    }
}

extension ShardRouting {
    /// Gets the answer from the shard's owner: this node, another one, or one in another region.
    func send<Answer: PeerMessage>(
        _ operation: PeerOperation, _ request: some PeerMessage, to place: ShardPlace, isRepeatable: Bool,
        after error: ServiceError? = nil, from owner: UInt64? = nil, here: () async throws(ServiceError) -> Answer
    ) async throws(ServiceError) -> Answer {
        if let region = region(at: place) {
            return try await ask(region: region, operation, request, isRepeatable: isRepeatable)
        }
        return try await route(isRepeatable: isRepeatable, after: error, from: owner, here: here) {
            (owner, time) async throws(ServiceError) in try await ask(owner, operation, request, within: time)
        }
    }
}

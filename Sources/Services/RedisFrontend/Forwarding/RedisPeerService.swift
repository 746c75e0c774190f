internal import Leaderboards
package import NIOCore
package import NodeCalls
internal import RedisProtocol
internal import ShardModel

/// Runs commands from clients of other nodes on this node's shards.
///
/// Authentication, authorization and rate limits are the job of the node that the client is connected to.
package struct RedisPeerService: PeerHandler {
    private let execution: CommandExecution
    private let keyCaches: PerEventLoop<KeyCache>

    /// - Parameter node: without routing, so that commands aren't forwarded again
    package init(_ node: any SortedSetService, configuration: RedisConfiguration = RedisConfiguration()) {
        execution = CommandExecution(service: node, configuration: Self.bounded(configuration))
        keyCaches = PerEventLoop { _ in KeyCache(service: node) }
    }

    static func bounded(_ configuration: RedisConfiguration) -> RedisConfiguration {
        var configuration = configuration
        configuration.transactionReplyByteCountMax =
            configuration.transactionReplyByteCountMax ?? configuration.replyByteCountMax
        configuration.replyByteCountMax = min(configuration.replyByteCountMax, replyByteCountMax)
        return configuration
    }

    /// Refuses ranges of more than 262,144 entries: with the longest names, that's the size limit of a message between
    /// nodes.
    private static let replyByteCountMax = 16 << 20

    package func begin(
        _ operation: PeerOperation, _ request: [UInt8], on eventLoop: any EventLoop,
        _ answered: @escaping @Sendable ([UInt8]) -> Void
    ) -> Bool {
        guard operation == .commands || operation == .memberCommands else { return false }
        let ended: ForwardedWork.Ended = { answered(PeerAnswer($0).encoded) }
        do throws(ServiceError) {
            if operation == .memberCommands {
                execution.begin(try decodeRequest(request) as MemberCommands, keyCaches[eventLoop], ended)
                return true
            }
            let commands: CommandsRequest = try decodeRequest(request)
            // A flush needs a task.
            if FlushRequest(commands, execution.configuration) != nil { return false }
            execution.begin(commands, keyCaches[eventLoop], ended)
        } catch {
            ended(.failure(error))
        }
        return true
    }

    package func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        switch operation {
        case .commands:
            return await carryOut(request) { (request: CommandsRequest) async throws(ServiceError) in
                guard let flush = FlushRequest(request, execution.configuration) else {
                    return try await execution.run(request)
                }
                let place = execution.service.place(of: flush.key)
                try await execution.service.deletePlainSets(of: flush.project, database: flush.database, at: place)
                return FlushRequest.done
            }
        case .transaction:
            return await carryOut(request) { (request: TransactionRequest) async throws(ServiceError) in
                let commands = try request.commands.parsed(execution.configuration)
                return TransactionAnswer(
                    replies: try await execution.run(
                        commands, unlessChanged: request.watched, project: request.commands.project,
                        version: request.commands.version))
            }
        case .fingerprints:
            return await carryOut(request) { (key: LeaderboardKey) async throws(ServiceError) in
                try await execution.fingerprint(of: key)
            }
        case .crossingStep:
            return await carryOut(request) { (step: CrossingStep) async throws(ServiceError) in
                try await execution.carryOut(step, holdingBefore: .now + .seconds(5))
            }
        case .publish:
            return await carryOut(request) { (publication: Publication) async throws(ServiceError) in
                TopicCount(name: publication.channel, count: execution.configuration.broker.deliver(publication))
            }
        case .topics:
            return await carryOut(request) { (question: TopicsQuestion) async throws(ServiceError) in
                PeerList(execution.configuration.broker.answer(question))
            }
        default: return nil
        }
    }
}

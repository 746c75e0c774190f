internal import Leaderboards
internal import NIOCore
package import NodeCalls
internal import RedisProtocol

/// Runs commands from clients of other regions on the node of this region that owns their keys.
package struct RedisGatewayService: PeerHandler {
    private let forwarder: CommandForwarder
    private let gateway: any LeaderboardHomes
    private let configuration: RedisConfiguration

    /// - Parameter routed: without other regions
    package init(_ routed: any ShardRouting, _ gateway: any LeaderboardHomes, configuration: RedisConfiguration) {
        self.configuration = RedisPeerService.bounded(configuration)
        self.gateway = gateway
        // Never runs: nothing here needs a background job.
        forwarder = CommandForwarder(routed, self.configuration, BackgroundTasks())!
    }

    package func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        switch operation {
        case .commands:
            return await carryOut(request) { (request: CommandsRequest) async throws(ServiceError) in
                let commands = try request.prepared(configuration)
                try gateway.expectHome(commands.flatMap(\.keys))
                // The other region may have fewer shards. The owner runs those commands that go with the first.
                guard let first = commands.first else { return CommandReplies([]) }
                let place = try forwarder.routing.place(ofAll: first.keys)
                return try await forwarder.forward(
                    ForwardedCommands(firstOf: commands, project: request.project, version: request.version),
                    at: place, after: nil)
            }
        case .transaction:
            return await carryOut(request) { (request: TransactionRequest) async throws(ServiceError) in
                let commands = try request.commands.prepared(configuration)
                let keys = commands.flatMap(\.keys) + request.watched.keys
                try gateway.expectHome(keys)
                if keys.isEmpty { return TransactionAnswer(replies: nil) }
                let place = try forwarder.routing.place(ofAll: keys)
                let replies = try await forwarder.forwardTransaction(
                    commands, at: place, unlessChanged: request.watched, project: request.commands.project,
                    version: request.commands.version, after: nil)
                return TransactionAnswer(replies: replies.map { CommandReplies($0) })
            }
        case .fingerprints:
            return await carryOut(request) { (key: LeaderboardKey) async throws(ServiceError) in
                try gateway.expectHome([key])
                return try await forwarder.fingerprint(of: key, after: nil)
            }
        case .crossingStep:
            return await carryOut(request) { (step: CrossingStep) async throws(ServiceError) in
                try gateway.expectHome(step.keys)
                return try await CrossingCourier(forwarder.routing, configuration).send(step)
            }
        default: return nil
        }
    }
}

import AsyncIO
import ClusterTopology
import Clustering
import Jobs
import Logging
import NodeCalls
import NodeRuntime
import ServiceLifecycle
import ShardModel

/// Fetches what projects hold in other nodes' shards every second, so that quotas count the whole cluster.
struct HoldingsExchange: PeerHandler, Service {
    let node: Node
    let membership: GossipMembership
    let links: any PeerLinks
    let logger: Logger

    private static let operation: PeerOperation = "project-holdings"
    /// A former owner's late response can overwrite its successor's, so everything is fetched again after this many rounds.
    private static let roundCount = 60

    func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        guard operation == Self.operation, let cursor = try? HoldingsCursor.decode(request) else { return nil }
        return node.holdingsChanges(after: cursor).encoded
    }

    func run() async {
        // Its clock stands still so that it skips no slow node: the calls are concurrent.
        let bulkhead = Bulkhead("fetching quota usage", logger: logger, uptime: { .zero })
        try? await cancelWhenGracefulShutdown {
            while true {
                var cursors: [UInt64: HoldingsCursor] = [:]
                for _ in 0..<Self.roundCount {
                    try await Task.sleep(for: .seconds(1))
                    if await node.lacksHoldings() { cursors = await fetch(after: cursors, bulkhead) }
                }
            }
        }
    }

    /// The shards of a node that doesn't respond keep their last counts.
    private func fetch(after cursors: [UInt64: HoldingsCursor], _ bulkhead: Bulkhead) async -> [UInt64: HoldingsCursor]
    {
        let peers = membership.shardNodes.map(\.id.number).filter { $0 != node.configuration.node }
        let next = await peers.concurrentMap { peer -> HoldingsCursor in
            let cursor = cursors[peer] ?? .start
            let changes = await bulkhead.run(for: "node \(peer)") {
                try HoldingsChanges.decode(
                    await links.call(Self.operation, cursor.encoded, to: peer, within: .seconds(1)))
            }
            guard let changes else { return cursor }
            node.apply(changes)
            return changes.cursor
        }
        return Dictionary(zip(peers, next)) { $1 }
    }
}

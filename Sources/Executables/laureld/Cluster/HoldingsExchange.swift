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
/// Fast growth is announced at once: see `Announcements`.
struct HoldingsExchange: PeerHandler, Service {
    let node: Node
    let membership: GossipMembership
    let links: any PeerLinks
    let logger: Logger
    let rounds = JobRounds()

    private static let operation: PeerOperation = "project-holdings"
    private static let announcement: PeerOperation = "project-growth"
    /// A former owner's late response can overwrite its successor's, so everything is fetched again after this many rounds.
    private static let roundCount = 60

    func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        if operation == Self.announcement, let changes = try? HoldingsChanges.decode(request) {
            return node.respond(toAnnouncement: changes).encoded
        }
        guard operation == Self.operation, let cursor = try? HoldingsCursor.decode(request) else { return nil }
        return node.holdingsChanges(after: cursor).encoded
    }

    func run() async {
        // Its clock stands still so that it skips no slow node: the calls are concurrent.
        let bulkhead = Bulkhead("fetching quota usage", logger: logger, uptime: { .zero })
        // This one skips a node that keeps timing out, because writes are waiting.
        let announcing = Bulkhead("announcing quota usage", logger: logger)
        try? await cancelWhenGracefulShutdown {
            async let _ = node.announceHoldings { await announce($0, announcing) }
            defer { node.shareQuotas(withPeers: 0) }
            while true {
                var cursors: [UInt64: HoldingsCursor] = [:]
                for _ in 0..<Self.roundCount {
                    node.shareQuotas(withPeers: peers.count)
                    try await rounds.pause(for: .seconds(1), on: SystemClock())
                    let round = rounds.begin()
                    if await node.lacksHoldings() { cursors = await fetch(after: cursors, bulkhead, round) }
                    round?.end()
                }
            }
        }
    }

    private var peers: [UInt64] { membership.shardNodes.map(\.id.number).filter { $0 != node.configuration.node } }

    /// A node that misses it learns from the counts.
    private func announce(_ changes: HoldingsChanges, _ bulkhead: Bulkhead) async -> [HoldingsChanges] {
        let request = changes.encoded
        let responses = await peers.concurrentMap { peer -> HoldingsChanges? in
            await bulkhead.run(for: "node \(peer)") {
                try HoldingsChanges.decode(
                    await links.call(Self.announcement, request, to: peer, within: .seconds(1)))
            }
        }
        return responses.compactMap(\.self)
    }

    /// The shards of a node that doesn't respond keep their last counts.
    private func fetch(after cursors: [UInt64: HoldingsCursor], _ bulkhead: Bulkhead, _ round: JobRound?) async
        -> [UInt64: HoldingsCursor]
    {
        let peers = peers
        let next = await peers.concurrentMap { peer -> HoldingsCursor in
            let cursor = cursors[peer] ?? .start
            let changes = await bulkhead.run(for: "node \(peer)") {
                try HoldingsChanges.decode(
                    await links.call(Self.operation, cursor.encoded, to: peer, within: .seconds(1)))
            }
            guard let changes else {
                round?.note(PendingWork("node \(peer)", "it doesn't respond", for: .noProject))
                return cursor
            }
            node.apply(changes)
            return changes.cursor
        }
        return Dictionary(zip(peers, next)) { $1 }
    }
}

import ClusterTopology
import Clustering
import NIOCore
import NodeCalls
import ServiceLifecycle
import Tenancy

/// Carries the reports about rate limits, streams and tickets between nodes.
struct LimitExchange: LimitPeers, PeerHandler, Service {
    let limits: ClusterLimits
    let node: UInt64
    let membership: GossipMembership
    let links: any PeerLinks
    let timeout: Duration

    private static let operation: PeerOperation = "limit-reports"

    func run() async { await cancelWhenGracefulShutdown { await limits.run(with: self) } }

    /// Leaves out gateways, which come and go with the load, and if possible the nodes that are dedicated to tenants.
    func candidates() -> [UInt64] {
        let all = membership.shardNodes
        let shared = all.filter(\.pool.isEmpty)
        return (shared.isEmpty ? all : shared).map(\.id.number)
    }

    func send(_ request: [UInt8], to node: UInt64) async -> [UInt8]? {
        try? await links.call(Self.operation, request, to: node, within: timeout)
    }

    func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        operation == Self.operation ? limits.answer(request) : nil
    }

    func begin(
        _ operation: PeerOperation, _ request: [UInt8], on eventLoop: any EventLoop,
        _ answered: @escaping @Sendable ([UInt8]) -> Void
    ) -> Bool {
        guard operation == Self.operation, let response = limits.answer(request) else { return false }
        answered(response)
        return true
    }
}

extension GossipMembership {
    /// The present nodes that aren't gateways.
    var shardNodes: [ClusterMember] { members().filter { $0.isPresent && $0.weight > 0 } }
}

internal import ClusterTopology
internal import Leaderboards
import NodeCalls
internal import StoragePorts

/// How a node shares its shards with other nodes: the logs that all append to, and the terms of leases.
struct SharedOwnership: Sendable {
    /// The log groups. A shard always belongs to the same one.
    let logs: [any SharedLog]
    let terms: LeaseTerms
    let exchange: CheckpointExchange
    let orders: (any ClusterOrders)?
    /// One for each log.
    let paces: [AppendPace]
    let bulkLoads = BulkLoads()

    init(
        logs: [any SharedLog], terms: LeaseTerms, exchange: CheckpointExchange, orders: (any ClusterOrders)? = nil
    ) {
        self.logs = logs
        self.terms = terms
        self.exchange = exchange
        self.orders = orders
        paces = logs.map { _ in AppendPace() }
    }

    func group(of shard: ShardID) -> Int { Int(shard.number) % logs.count }
    func log(of shard: ShardID) -> any SharedLog { logs[group(of: shard)] }
    func losses(of shard: ShardID) -> AcceptedLosses { orders?.current().losses[shard] ?? AcceptedLosses() }
    func pace(of shard: ShardID) -> AppendPace { paces[Int(shard.number) % logs.count] }
}

extension ShardEnvironment {
    /// The log that has a shard's records.
    func log(of shard: ShardID) -> any CommitLog { ownership?.log(of: shard) ?? log }
}

/// The payload of a release: the heir's number in 8 bytes, least significant first, or nothing.
enum ReleasePayload {
    static func encode(heir: NodeID?) -> [UInt8] {
        guard let heir else { return [] }
        return (0..<8).map { UInt8(truncatingIfNeeded: heir.number >> (8 * $0)) }
    }

    /// Nil if no heir is named, or in a form that this version doesn't know.
    static func heir(in payload: [UInt8]) -> NodeID? {
        guard payload.count == 8 else { return nil }
        return NodeID(payload.reversed().reduce(0) { $0 << 8 | UInt64($1) })
    }
}

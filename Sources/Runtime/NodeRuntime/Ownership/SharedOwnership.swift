internal import ClusterTopology
internal import Leaderboards
import NodeCalls
internal import ShardModel
internal import StoragePorts

/// How a node shares its shards with other nodes: the logs that all append to, and the terms of leases.
struct SharedOwnership: Sendable {
    /// The log groups. A shard always belongs to the same one.
    let logs: [any SharedLog]
    let terms: LeaseTerms
    let exchange: CheckpointExchange
    let orders: (any ClusterOrders)?
    let marks: ShardMarks?
    let lanes: AppendLanes
    let bulkLoads = BulkLoads()
    let revision = ClusterRevision()

    init(_ cluster: NodeCluster, store: any CheckpointStore, me: NodeID) {
        (logs, terms, orders, marks) = (cluster.logs, cluster.terms, cluster.orders, cluster.marks)
        exchange = CheckpointExchange(cluster, store: store, me: me)
        lanes = AppendLanes(groupCount: logs.count)
    }

    func group(of shard: ShardID) -> Int { Int(shard.number) % logs.count }
    func log(of shard: ShardID) -> any SharedLog { logs[group(of: shard)] }
    func records(of shard: ShardID, from start: LogPosition, through end: LogPosition) async throws(ReadError)
        -> AnyEntriesIterator
    {
        try await log(of: shard).entries(of: shard, from: start, through: end, following: nil).makeRecoveryIterator()
    }

    func losses(of shard: ShardID) -> AcceptedLosses { orders?.current().losses[shard] ?? AcceptedLosses() }

    /// The record that the shard's log must continue. An accepted loss ends that requirement.
    func mark(of shard: ShardID) -> ShardPoint? {
        marks?[shard].flatMap { $0.epoch > losses(of: shard).epoch ? $0 : nil }
    }
}

extension ShardEnvironment {
    /// The records from a position to the log's end: one shard's in a shared log, and all in a node's own.
    func records(of shard: ShardID, from start: LogPosition) async throws(ReadError) -> AnyEntriesIterator? {
        guard let ownership else { return try await log.entries(from: start).makeRecoveryIterator() }
        guard let end = try await ownership.log(of: shard).tail(of: shard)?.position, start <= end else { return nil }
        return try await ownership.records(of: shard, from: start, through: end)
    }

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

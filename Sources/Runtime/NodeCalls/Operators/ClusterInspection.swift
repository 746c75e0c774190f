package import ClusterTopology
package import Leaderboards
package import ShardModel
package import StoragePorts

/// What operators ask of a node and, through it, of all others in its cluster.
package protocol ClusterInspection: Sendable {
    /// Nil on a standalone node.
    var clusterName: String? { get }
    var layout: ShardLayout { get }
    /// Asks other nodes first, because one that has just started may be behind.
    func newestLayout() async -> ShardLayout
    /// All nodes, and what each says of itself and of certain shards; no numbers mean all shards.
    func nodes(shards: [Int]) async -> [NodeSight]
    /// The moves that would follow from these orders.
    func plan(_ orders: PlacementOrders) async -> [PlacementPlan.Move]
    /// Compares all replicas of a shard at the same record.
    func compare(shard: Int) async throws(ServiceError) -> ShardComparison
    /// Checkpoints of this node, and of all others that can be asked.
    func checkpoints(of shards: [Int], verifying: Bool) async -> [NodeCheckpoints]
    func inspectLog(of shard: Int, from position: LogPosition?, limit: Int) async throws(ServiceError) -> LogInspection
    /// What a damaged shard's log still has, and what is known to be missing. Changes nothing.
    func survey(shard: Int, removed: Set<UInt64>) async throws(ServiceError) -> LossSurvey
    /// Lets a quarantined shard's log go on from a checkpoint of a node. Returns the record that it begins with then.
    func bridge(_ order: BridgeOrder, on node: UInt64) async throws(ServiceError) -> ShardPoint
    /// Gives the order to divide the shards, or to revise the dedications. Precondition: the layout follows the present one.
    func divide(_ layout: ShardLayout) async throws(ServiceError)
    func logGroups() async -> [LogCondition]
    /// The streams of the log, and of this region's mirrors.
    var resizableLogs: [any ResizableLog] { get }
    /// Removes a consumer from the log of a group. False if there is none of that name.
    func removeConsumer(_ name: String, ofGroup group: Int) async throws(AppendError) -> Bool
    /// Lets all reachable nodes read the orders again, and check released shards again.
    func ordersChanged(released: [ShardID]) async
}

extension ClusterInspection {
    package var shardCount: Int { layout.shardCount }
    package var resizableLogs: [any ResizableLog] { [] }
}

/// A node, and its report.
package struct NodeSight: Sendable {
    package var member: ClusterMember
    /// Nil if it wasn't asked, since it is absent.
    package var report: Result<NodeReport, ServiceError>?

    package init(_ member: ClusterMember, _ report: Result<NodeReport, ServiceError>?) {
        self.member = member
        self.report = report
    }
}

/// A node, and its checkpoints.
package struct NodeCheckpoints: Sendable {
    package var node: UInt64
    package var result: Result<[CheckpointSight], ServiceError>

    package init(_ node: UInt64, _ result: Result<[CheckpointSight], ServiceError>) {
        self.node = node
        self.result = result
    }
}

/// The result of comparing a shard's replicas.
package struct ShardComparison: Sendable {
    package enum Finding: Hashable, Sendable {
        case same
        /// The names of the parts that differ.
        case differs([String])
        case unknown(String)
    }

    package var shard: Int
    package var owner: UInt64
    /// The record at which all were compared.
    package var number: UInt64
    package var hash: ChainHash
    package var followers: [(node: UInt64, finding: Finding)]

    package init(
        shard: Int, owner: UInt64, number: UInt64, hash: ChainHash, followers: [(node: UInt64, finding: Finding)]
    ) {
        self.shard = shard
        self.owner = owner
        self.number = number
        self.hash = hash
        self.followers = followers
    }
}

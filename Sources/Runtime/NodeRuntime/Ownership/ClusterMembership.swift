package import ClusterTopology
package import Leaderboards
package import NodeCalls
package import ShardModel
package import StoragePorts

/// Everything that a node needs to share its shards with other nodes.
package struct NodeCluster: Sendable {
    /// The log groups, in the same order on all nodes.
    package var logs: [any SharedLog]
    package var membership: any ClusterMembership
    package var terms: LeaseTerms
    /// How many nodes keep a shard in memory in addition to its owner, if there are enough.
    package var followerCount: Int
    /// Whether the logs are mirrors of another cluster's. The node then follows all shards and owns none.
    package var isMirror = false
    package var keeping = LogKeeping()
    /// Nil if only checkpoints are compared with the logs, as for a mirror.
    package var marks: ShardMarks?
    /// Nil if the cluster takes no orders.
    package var orders: (any ClusterOrders)?
    /// Called when the node begins to stop, and again when its time is over. From then on the logs wait for appends
    /// under way for a limited time, or not at all: a silent log would otherwise keep the node from stopping.
    package var limitLogs: @Sendable (_ isOverdue: Bool) -> Void = { _ in }

    package init(
        logs: [any SharedLog], membership: any ClusterMembership, terms: LeaseTerms = LeaseTerms(),
        followerCount: Int = 2, orders: (any ClusterOrders)? = nil
    ) {
        precondition(!logs.isEmpty, "a shard belongs to a log")
        self.logs = logs
        self.membership = membership
        self.terms = terms
        self.followerCount = followerCount
        self.orders = orders
    }
}

/// The nodes of the cluster according to gossip. These are hints: no correctness depends on them.
package protocol ClusterMembership: Sendable {
    func view() -> ClusterView
    /// Tells other nodes about the shards that this node owns.
    func publish(_ notes: [ShardNote])
    /// Tells other nodes whether this node reaches the whole log. If not, those that do take over its shards.
    func tell(reachesLog: Bool)
    /// Names the nodes whose shards this one follows. Their standing is then known within a second.
    func watch(_ owners: Set<NodeID>)
    /// Tells other nodes how far the shards are divided.
    func publish(_ layout: ShardLayout)
    /// All nodes ever heard of and not forgotten, this one included.
    func members() -> [ClusterMember]
}

extension ClusterMembership {
    package func tell(reachesLog: Bool) {}
    package func publish(_ layout: ShardLayout) {}
    package func watch(_ owners: Set<NodeID>) {}
}

package struct ClusterView: Sendable {
    /// The nodes that take shards, this one included.
    package var profiles: [NodeProfile]
    /// A node that isn't listed is gone.
    package var standings: [NodeID: Standing]
    /// The newest note about each shard.
    package var notes: [ShardID: ShardNote]
    /// The greatest `ShardLayout.number`; 0 if no shard is known to be divided.
    package var layoutNumber: UInt64 = 0
    package var leases: [NodeID: DeclaredLease] = [:]
    /// The other nodes that are suspect only because they can't reach the whole log. They aren't in `profiles`.
    package var cutOff: [NodeProfile] = []
    /// Whether a watched node has stopped answering, so that its shards may have to be claimed at any moment.
    package var expectsFailover = false

    package init(profiles: [NodeProfile], standings: [NodeID: Standing], notes: [ShardID: ShardNote] = [:]) {
        self.profiles = profiles
        self.standings = standings
        self.notes = notes
    }

    package func standing(of node: NodeID) -> Standing { standings[node] ?? .gone }

    /// Counts the nodes that are cut off as alive.
    mutating func excuseCutOff() {
        for profile in cutOff { standings[profile.id] = .alive }
        profiles += exchange(&cutOff, with: [])
    }
}

/// The newest record of a shard that its owner knows to be committed.
package struct ShardNote: Hashable, Sendable {
    package var shard: ShardID
    /// Nil if it isn't known.
    package var owner: NodeID?
    package var point: ShardPoint

    package init(shard: ShardID, owner: NodeID?, point: ShardPoint) {
        self.shard = shard
        self.owner = owner
        self.point = point
    }
}

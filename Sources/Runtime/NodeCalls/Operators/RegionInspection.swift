package import ClusterTopology
package import Leaderboards
package import ShardModel

/// What operators ask of a node about the regions.
package protocol RegionInspection: Sendable {
    /// What the node knows without asking others.
    func regions() async -> RegionsSight
    /// The state of its mirror of a region; nil if it has none.
    ///
    /// - Parameter askingLogs: whether to ask the region where its log ends, which takes seconds if that can't be
    ///   reached
    func mirror(of region: String, askingLogs: Bool) async -> MirrorSight?
    /// Begins to move a leaderboard, unless it is on its way there. Nil if it has always been at home there.
    func move(_ key: LeaderboardKey, to region: String) async throws(ServiceError) -> HomeMove?
    /// Takes the next step of promoting the mirror of a region, or returns what it would be; nil if the node has no
    /// mirror. Throws a `PromotionStep.Refusal` or a `PromotionProblem`.
    func promote(_ region: String, acceptsLoss: Bool, dryRun: Bool) async throws -> PromotionProgress?
}

/// The regions as a node sees them.
package struct RegionsSight: Sendable {
    /// The node's own region.
    package var me: String
    package var map: RegionMap
    /// A higher epoch of another region's map, and that region.
    package var newestElsewhere: (epoch: UInt64, region: String)?
    /// Why the node doesn't use the file's current content; nil if it does.
    package var refusal: String?
    /// Gateways of the other regions, by name, in the map's order.
    package var gateways: [String: [GatewaySight]]
    /// Exceptions from the map.
    package var moves: [HomeMove]

    package init(
        me: String, map: RegionMap, newestElsewhere: (epoch: UInt64, region: String)? = nil, refusal: String? = nil,
        gateways: [String: [GatewaySight]] = [:], moves: [HomeMove] = []
    ) {
        self.me = me
        self.map = map
        self.newestElsewhere = newestElsewhere
        self.refusal = refusal
        self.gateways = gateways
        self.moves = moves
    }
}

/// A gateway of another region.
package struct GatewaySight: Hashable, Sendable {
    package var address: GatewayAddress
    /// Latency: half of a round trip. Nil if unknown.
    package var latency: Duration?
    /// Unanswered questions in a row, counted up to the limit at which the gateway is left alone.
    package var failureCount = 0
    /// Whether this gateway is asked first.
    package var isChosen = false
    /// The epoch of its region's map, as it last said.
    package var epoch: UInt64?

    package init(_ address: GatewayAddress) { self.address = address }
}

/// A mirror of another region, in a node.
package struct MirrorSight: Hashable, Sendable {
    /// Far more than usual: a mirror learns twice a second where its origin ends, while it can reach it.
    package static let usualAgeMax: Duration = .seconds(30)

    /// `ready`, or why not.
    package var state: String
    package var shardCount: Int
    /// Shards of which the node has everything in the mirrored log.
    package var followedCount: Int
    /// Greatest possible age of its data, over all shards. Nil if that of one is unknown.
    package var age: Duration?
    package var logs: [MirrorLogSight] = []

    package init(state: String, shardCount: Int, followedCount: Int, age: Duration?) {
        self.state = state
        self.shardCount = shardCount
        self.followedCount = followedCount
        self.age = age
    }
}

/// One log group of a mirror.
package struct MirrorLogSight: Hashable, Sendable {
    package var group: Int
    /// The position behind the mirror's last record, and behind that of its origin; nil if there was no answer.
    package var end: LogPosition?
    package var originEnd: LogPosition?
    /// Why there was no answer.
    package var problem: String?

    package init(group: Int) { self.group = group }
}

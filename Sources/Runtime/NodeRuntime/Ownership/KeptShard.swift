internal import ClusterTopology
internal import Leaderboards
import NodeCalls

/// The keeper's state and decisions for one shard. The shard's content is in `ShardActor`.
///
/// Several things can keep a node from a shard. `hindrance` names the one that counts, and `next` what the node does
/// about it.
struct KeptShard {
    /// The shard's owner according to its log, and whether this node should claim it.
    var watch: ShardWatch
    /// Whether the node reads the shard's records. If not, `watch` sees only some claims and releases.
    var isSelected = false
    /// Gossip's last note while the shard wasn't selected.
    var hint: ShardNote?
    /// The epoch of the last claim or release that was broadcast.
    var announcedEpoch: UInt64?
    /// Surveys have covered the log before this position.
    var surveysFrom = LogPosition.start
    /// The earliest time to look for a missed record again.
    var nextSearch = Duration.zero
    /// Why the node leaves the shard alone.
    var quarantine: Quarantine?
    /// The last release from a quarantine that the node has acted on (`ShardOrders.releases`).
    var release: Int64?
    /// The records that operators have given up.
    var losses = AcceptedLosses()
    /// Whether the node still remembers records that were given up.
    var remembersLoss = false
    /// Whether the log has records that only newer versions can read.
    var isTooNew = false
    /// After a failed attempt to follow the shard: when to try again.
    var followsFrom: Duration?
    /// Whether the operator was told that the shard can't be followed.
    var isReportedUnreachable = false
    /// Since when the log seems to end too early.
    var doubtedSince: Duration?
    /// For people: the newest record seen before the node began to look at the log again.
    var seenBefore: LogSight?

    init(_ watch: ShardWatch) { self.watch = watch }

    /// A reason that keeps the node from following or owning the shard. Of several, the first counts.
    enum Hindrance: Hashable {
        case loss
        case quarantine(isLifted: Bool)
        case newerLog
    }

    var hindrance: Hindrance? {
        if remembersLoss { return .loss }
        if let quarantine { return .quarantine(isLifted: quarantine.isLifted) }
        return isTooNew ? .newerLog : nil
    }

    enum Step: Hashable {
        case wait
        /// Forget what was known before records were given up.
        case forget
        /// The quarantine was lifted: read the log's end again.
        case lookAgain
        /// Hand the shard over if the node owns it, and drop it from memory.
        case vacate
        /// Leave the shard to any other node, because this one shouldn't serve.
        case release
        /// Nothing hinders: do what `ShardWatch` says.
        case proceed(ShardWatch.Step)
    }

    /// The node's next step.
    ///
    /// - Parameters:
    ///   - isStopping: the node hands all its shards over already
    ///   - step: what `watch` says
    mutating func next(
        as role: ShardRole, isStopping: Bool, at now: Duration, _ step: ShardWatch.Step
    ) -> Step {
        switch hindrance {
        case .loss: return isStopping ? .wait : .forget
        case .quarantine(isLifted: true): return .lookAgain
        case .quarantine, .newerLog: return role == .vacant || isStopping ? .wait : .vacate
        case nil: break
        }
        if isStopping { return .wait }
        if case .quarantine = step {} else { doubtedSince = nil }
        if step == .follow, let followsFrom, now < followsFrom { return .wait }
        return step == .wait ? .wait : .proceed(step)
    }
}

/// Why a node leaves a shard alone.
struct Quarantine: Hashable {
    var reason: String
    /// Whether an order says so, or did. What the node has found itself is kept until the order for it was seen.
    var isOrdered = false
    /// Whether the order was lifted since.
    var isLifted = false
}

extension [KeptShard] {
    /// Precondition: the shard is one of the node's.
    subscript(id: ShardID) -> KeptShard {
        get { self[Int(id.number)] }
        set { self[Int(id.number)] = newValue }
    }
}

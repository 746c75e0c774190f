package import ClusterTopology
package import Leaderboards
import NodeCalls
internal import ShardModel
package import StoragePorts

/// How far the log of one shard may be cut.
///
/// Invariant: the position isn't above
/// - the second newest verified checkpoint of the node that cuts, and of another one. If the log is nearly full, one of
///   the two nodes may have a single one, since a new node has no second before there is room for new records. So two
///   nodes can lose their newest checkpoint, or one of them all it has, and the shard can still be made again from the
///   rest;
/// - the last record that a durable consumer of the shard has acknowledged, however full the log is. A node that falls
///   behind the cut fetches a checkpoint, but a consumer would lose records for good;
/// - the last record that the history has taken, until seven eighths of the log are full;
/// - any floor that a node holds;
/// - unless the log is nearly full: the part that is too young to be cut, or a living follower's last applied record. A
///   follower that falls behind the cut can fetch a checkpoint, so waiting for it is a courtesy with a limit.
package struct TruncationBound: Sendable {
    package var own: ShardHoldings
    package var others: [NodeID: ShardHoldings]
    /// Nodes that are present and didn't answer.
    package var silent: Set<NodeID> = []
    /// Whether no other node was ever heard of.
    package var isAlone: Bool
    package var isNearlyFull: Bool
    /// The consumers that read the shard; nil if they can't be listed.
    package var consumers: [LogConsumer]? = []

    /// The position below which records may be cut, or why none may.
    package var position: Result<LogPosition, Obstacle> {
        nodesPosition.flatMap { position in
            guard let consumers else { return .failure(.consumers) }
            let floors = consumers.map(\.floor)
            guard !floors.contains(nil) else { return .failure(.consumers) }
            return .success(floors.compactMap { $0 }.reduce(position, min))
        }
    }

    /// The consumers that hold up the cut, or prevent it because their progress is unknown.
    package var holders: [LogConsumer] {
        guard case .success(let position) = nodesPosition else { return [] }
        return (consumers ?? []).filter { consumer in consumer.floor.map { $0 < position } ?? true }
    }

    /// How far the nodes allow the cut.
    package var nodesPosition: Result<LogPosition, Obstacle> {
        guard case .success(var bound) = checkpointed else { return checkpointed }
        for floor in ([own] + others.values).compactMap(\.floor) { bound = min(bound, floor) }
        if isNearlyFull { return .success(bound) }
        guard silent.isEmpty else { return .failure(.silence) }
        for other in others.values where other.role == .follower { bound = min(bound, other.applied) }
        let aged = ([own] + others.values).map(\.aged).max() ?? .start
        return .success(min(bound, aged))
    }

    /// How far the checkpoints allow the cut.
    private var checkpointed: Result<LogPosition, Obstacle> {
        // A node that follows the shard has compared its checkpoint with the log.
        let others = others.values.filter { $0.role != .vacant }
        if isAlone || !isNearlyFull {
            guard let ownSafe = own.safePosition else { return .failure(.ownCheckpoints) }
            if isAlone { return .success(ownSafe) }
            guard let safe = others.compactMap(\.safePosition).max() else { return .failure(.otherCheckpoints) }
            return .success(min(ownSafe, safe))
        }
        guard let ownNewest = own.newestPosition else { return .failure(.ownCheckpoints) }
        let positions = others.flatMap { other in
            [(own.safePosition, other.newestPosition), (ownNewest, other.safePosition)].compactMap { one, another in
                one.flatMap { one in another.map { min(one, $0) } }
            }
        }
        if let position = positions.max() { return .success(position) }
        return .failure(own.safePosition == nil ? .ownCheckpoints : .otherCheckpoints)
    }

    package enum Obstacle: Error, Hashable, Sendable {
        /// This node doesn't have two verified checkpoints.
        case ownCheckpoints
        /// No other node has two verified checkpoints.
        case otherCheckpoints
        /// A node does not answer.
        case silence
        /// The consumers can't be listed, or the progress of one isn't known.
        case consumers
    }
}

extension ShardHoldings {
    /// The last position that the newest verified checkpoint reflects.
    package var newestPosition: LogPosition? { verifiedPositions.last }

    /// The last position that the second newest one reflects.
    package var safePosition: LogPosition? { verifiedPositions.dropLast().last }

    private var verifiedPositions: [LogPosition] {
        checkpoints.filter(\.isVerified).map(\.record.position).sorted()
    }
}

/// How full a log group is.
package enum LogPressure: Int, Comparable, Sendable {
    case none
    /// The log is cut as far as checkpoints allow, however young its records are.
    case nearlyFull
    /// The history doesn't hold the log any more.
    case crowded
    /// The room that is left is kept for claims, leases and releases, which are small. Owners stay owners and refuse
    /// writes.
    case full

    package init(byteCount: Int, of byteCountMax: Int?) {
        switch byteCountMax {
        case let limit? where byteCount >= limit - limit / 16: self = .full
        case let limit? where byteCount >= limit - limit / 8: self = .crowded
        case let limit? where byteCount >= limit / 4 * 3: self = .nearlyFull
        default: self = .none
        }
    }

    package static func < (one: LogPressure, other: LogPressure) -> Bool { one.rawValue < other.rawValue }
}

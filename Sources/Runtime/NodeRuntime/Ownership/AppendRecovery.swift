internal import Leaderboards
import NodeCalls
internal import StoragePorts

/// A shard's reaction to a failed append, when memory may be ahead of the log.
///
/// | error                                 | standalone node        | owner in a cluster    |
/// |---------------------------------------|------------------------|-----------------------|
/// | `noSpace` for data                    | `reload`               | `reload`              |
/// | `noSpace` for a lease                 | `reload`               | `refuseWrites`        |
/// | `noSpace` for a release               |                        | `stepDown`            |
/// | `conflict`                            | `fail`                 | `stepDownForNewOwner` |
/// | `invalid`, `outcomeUnknown`, `failed` | `fail`                 | `stepDown`            |
/// | `quarantined`                         | `fail`                 | `quarantine`          |
/// | `withdrawn`                           | `rollBack`             | `rollBack`            |
/// | `closed`                              | `fail`                 | `fail`                |
enum AppendRecovery: Hashable {
    /// Refuse writes for a while and keep memory.
    case refuseWrites
    /// Refuse writes for a while, drop memory, and read the shard again.
    case reload
    /// Drop memory, and read the shard again. Waiting clients get the error.
    case rollBack(ServiceError)
    /// Drop memory, and send clients to the node that has claimed the shard.
    case stepDownForNewOwner
    /// Drop memory, and leave the shard to any node that can claim it. Waiting clients get the error.
    case stepDown(ServiceError)
    /// Drop memory, and report that the log is damaged, so that no node claims the shard.
    case quarantine(String)
    /// End the shard. A standalone node ends with it.
    case fail(ServiceError)

    /// The record that could not be appended.
    enum Record: Hashable {
        /// It only says that the owner is alive: memory isn't ahead of the log without it.
        case lease
        case data
        /// It gives the shard away: this node is a follower already.
        case release
    }

    init(from error: AppendError, of record: Record, shard: ShardID, isShared: Bool) {
        self = isShared ? Self.inCluster(error, record) : Self.alone(error, shard)
    }

    private static func alone(_ error: AppendError, _ shard: ShardID) -> AppendRecovery {
        switch error {
        case .noSpace: return .reload
        case .conflict(let last):
            let position = last.map(\.description) ?? "none"
            return .fail(
                .unavailable("another process owns shard \(shard), last record at \(position)", retryAfter: 1))
        case .invalid(let reason): return .fail(.outcomeUnknown("the log refused a record: \(reason)"))
        case .outcomeUnknown(let reason), .failed(let reason): return .fail(.outcomeUnknown(reason))
        case .quarantined(let reason): return .fail(.corrupted(reason))
        case .withdrawn(let reason): return .rollBack(.unavailable(reason, retryAfter: 1))
        case .closed: return closed
        }
    }

    private static func inCluster(_ error: AppendError, _ record: Record) -> AppendRecovery {
        switch error {
        case .noSpace:
            switch record {
            case .release: return .stepDown(.noSpace)
            // No other node can claim the shard either while there is no space. The owner goes on to answer reads
            // within its lease.
            case .lease: return .refuseWrites
            case .data: return .reload
            }
        case .conflict: return .stepDownForNewOwner
        // A shared log may take only shorter records than this one, which has the commands of several clients.
        case .invalid(let reason): return .stepDown(.unavailable("the log refused a record: \(reason)", retryAfter: 1))
        // The next owner finds out whether the log has the record. A node that kept the shard without serving it would
        // keep it from others.
        case .outcomeUnknown(let reason): return .stepDown(.outcomeUnknown(reason))
        case .failed(let reason): return .stepDown(.unavailable("the log failed: \(reason)", retryAfter: 1))
        case .quarantined(let reason): return .quarantine(reason)
        case .withdrawn(let reason): return .rollBack(.unavailable(reason, retryAfter: 1))
        case .closed: return closed
        }
    }

    private static let closed = AppendRecovery.fail(.unavailable("the log is closed", retryAfter: 2))
}

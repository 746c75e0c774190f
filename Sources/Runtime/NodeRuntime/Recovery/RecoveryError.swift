package import Leaderboards
import NodeCalls
internal import StoragePorts

package enum RecoveryError: Error, Sendable, Hashable, CustomStringConvertible {
    case log(String)
    /// The log can't be reached now. Records read before are whole.
    case interrupted(String)
    case store(String)
    /// A shard's history has a gap, or a replay gives other outcomes than recorded.
    case gap(ShardID, String)
    case stopping
    /// The log begins after the shard's last known record, and no node has a checkpoint that fills the gap.
    case unreachable(ShardID, String)
    /// The greatest number of checkpoints is already being fetched.
    case busy
    /// A mirror's log ends before the available checkpoints.
    case early(ShardID)
    /// A mirror lacks these records: its origin dropped them before they were mirrored.
    case hole(ShardID, ClosedRange<UInt64>)
    /// The log has a record that only newer versions understand. Nothing is damaged.
    case newer(ShardID, String)

    init(_ error: ReadError) {
        switch error {
        case .newer(let shard, let position, let what): self = .newer(shard, "at \(position): \(what)")
        case .failed(let reason): self = .interrupted(reason)
        case .corrupted, .truncated: self = .log("\(error)")
        }
    }

    /// Whether a shard that was being brought up to date has each record wholly or not at all.
    var leavesRecordsWhole: Bool {
        if case .interrupted = self { true } else { false }
    }

    package var description: String {
        switch self {
        case .log(let reason), .interrupted(let reason): "the log can't be read: \(reason)"
        case .store(let reason): "the checkpoints can't be read: \(reason)"
        case .gap(let shard, let reason): "shard \(shard): \(reason)"
        case .stopping: ServiceError.stoppingReason
        case .unreachable(let shard, let reason): "can't follow shard \(shard) yet: \(reason)"
        case .busy: "too many checkpoints are being fetched from other nodes"
        case .early(let shard): "the mirror of shard \(shard) ends before every available checkpoint"
        case .hole(let shard, let numbers):
            "the mirror of shard \(shard) lacks records \(numbers.lowerBound) to \(numbers.upperBound)"
        case .newer(let shard, let what): "shard \(shard) has a record of a newer version: \(what)"
        }
    }
}

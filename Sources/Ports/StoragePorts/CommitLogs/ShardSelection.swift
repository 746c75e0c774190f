package import Leaderboards
internal import Synchronization

/// The shards of one log whose records a node wants. It changes while the log is followed.
package final class ShardSelection: Sendable {
    private let selected = Mutex<Set<ShardID>?>([])

    package init() {}

    /// Nil selects all shards of the log.
    package var shards: Set<ShardID>? {
        get { selected.withLock { $0 } }
        set { selected.withLock { $0 = newValue } }
    }
}

/// One step of following a log.
package struct LogProgress: Sendable {
    /// In order within each shard. Empty if only other shards have new records.
    package var entries: [LogEntry]
    /// With these entries, all selected records before this position were delivered.
    package var next: LogPosition

    package init(_ entries: [LogEntry], next: LogPosition) {
        self.entries = entries
        self.next = next
    }
}

/// The last records of some shards according to one replica, which may be behind.
package struct LogSurvey: Sendable {
    package var tails: [ShardID: LogTail] = [:]
    /// Why the last records of other shards can't be decoded.
    package var problems: [ShardID: String] = [:]
    /// Where the next survey of the same shards can begin.
    package var next: LogPosition

    package init(next: LogPosition) { self.next = next }
}

package import Leaderboards
import ShardEngine
internal import ShardModel
package import StoragePorts

/// The point to which a shard is restored.
package enum RestorePoint: Hashable, Sendable {
    /// The end of the backup.
    case end
    /// After this record.
    case record(UInt64)
    /// Before the first data record with a later time.
    case time(Timestamp)

    /// Whether the record comes after the point.
    func isBefore(_ record: LogRecord) -> Bool {
        switch self {
        case .end: false
        case .record(let number): record.number > number
        case .time(let time): record.time.map { $0 > time } ?? false
        }
    }
}

/// What is needed to restore a shard to a point: the newest checkpoint before it, and the records from there.
package final class ShardHistory {
    package let shard: ShardID
    package let checkpoint: ShardBackup.Checkpoint?
    private let directory: BackupDirectory
    private let point: RestorePoint
    private var logs: ArraySlice<ShardBackup.Log>
    private var file: RecordFile?
    private var number: UInt64
    /// The last record that can be reached without a gap.
    private let last: UInt64
    /// The last record in the backup.
    private let end: UInt64
    /// Whether the records that are missing after `last` all came after the point.
    private let isBeforeGap: Bool
    private var isOver = false
    /// See `RecordFile.trustsChain`.
    package var trustsChain = false

    /// - Parameter first: a record that must be read, and not only be part of the checkpoint
    package init(
        _ backup: ShardBackup, to point: RestorePoint, reading first: UInt64 = .max, in directory: BackupDirectory
    ) throws(BackupError) {
        shard = ShardID(backup.shard)
        self.directory = directory
        self.point = point
        end = backup.end?.number ?? 0
        if case .record(let number) = point, number > end {
            throw .refused("shard \(backup.shard): the backup ends with record \(end)")
        }
        checkpoint = backup.checkpoints.last { candidate in
            if candidate.number >= first { return false }
            return switch point {
            case .end: true
            case .record(let number): candidate.number <= number
            case .time(let time): candidate.time <= time.milliseconds
            }
        }
        let start = checkpoint?.number ?? 0
        number = start
        var reached = start
        var usable: [ShardBackup.Log] = []
        for log in backup.logs where log.last > start {
            guard log.first <= reached + 1 else { break }
            usable.append(log)
            reached = log.last
        }
        logs = usable[...]
        last = reached
        let gap = backup.gaps?.first { $0.after == reached }
        isBeforeGap = if case .time(let time) = point, let gap { time.milliseconds <= gap.time } else { false }
        if checkpoint == nil, usable.isEmpty, !isBeforeGap {
            let oldest =
                backup.checkpoints.first.map {
                    "record \($0.number), \(Timestamp(milliseconds: $0.time))"
                } ?? "nothing"
            throw .refused("shard \(backup.shard): the backup only reaches back to \(oldest)")
        }
    }

    /// The files needed.
    package var files: [FileSeal] { (checkpoint.map { [$0.file] } ?? []) + logs.map(\.file) }

    package func checkFiles() throws(BackupError) { for file in files { try directory.check(file) } }

    package func openCheckpoint() throws -> PieceFile? {
        try checkpoint.map { try directory.checkpoint($0, of: shard) }
    }

    /// Decodes the next record without applying it, and without making events of its scores.
    func decodeNext(_ boards: inout FeedBoards, finder: JointStepFinder? = nil) throws -> (LogRecord, EventDecoder)? {
        guard let entry = try next() else { return nil }
        var decoder = EventDecoder(entry.record, hash: entry.hash) { _ in .nothing }
        decoder.jointSteps = finder
        // Only plain sets arrive without an announcement.
        while let unknown = try decoder.decode(&boards) { boards.learn(unknown, nil) }
        return (entry.record, decoder)
    }

    /// The next record. Nil after the last one before the point.
    package func next() throws(BackupError) -> LogEntry? {
        while !isOver {
            if file == nil {
                guard let log = logs.popFirst() else { break }
                file = try directory.records(log)
                file?.trustsChain = trustsChain
            }
            guard let entry = try file!.next() else {
                file = nil
                continue
            }
            guard entry.record.number > number else { continue }
            guard entry.record.shard == shard else {
                throw .damaged("the records of shard \(shard) include one of shard \(entry.record.shard)")
            }
            if point.isBefore(entry.record) {
                isOver = true
                return nil
            }
            number = entry.record.number
            return entry
        }
        if !isOver, number != last { throw .damaged("shard \(shard): record \(number + 1) is missing") }
        let wanted: UInt64 = if case .record(let number) = point { number } else { end }
        if !isOver, !isBeforeGap, last < wanted {
            throw .refused("shard \(shard): the backup lacks the records from \(last + 1) to a later checkpoint")
        }
        isOver = true
        return nil
    }
}

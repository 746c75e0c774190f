package import Leaderboards
internal import ShardModel

/// Options of a log. Every value may differ between nodes and change at each opening.
package struct SegmentedLogOptions: Sendable {
    /// How groups reach the disk.
    package enum WriteMethod: Sendable, Hashable {
        /// Plain calls for small groups, io_uring for large ones if the kernel supports it.
        case automatic
        /// Always io_uring. Opening fails without it.
        case ring
        /// pwrite, then fdatasync.
        case plain
    }

    /// Size of a segment's file in bytes, a multiple of 4096. Space is freed by whole segments. A record must fit into
    /// one, and `LogRecord.byteCountMax` needs 16 MiB.
    package var segmentByteCount = 64 << 20
    /// Size limit for the records of a group. Further appends wait for the next one.
    package var groupByteCountMax = 4 << 20
    /// Size limit for records that are enqueued together. If they exceed a segment, they get a larger one.
    package var togetherByteCountMax = 1 << 30
    package var writeMethod = WriteMethod.automatic
    /// With `.automatic`, the size in bytes from which a group is written with io_uring.
    package var ringByteCountMin = 64 << 10
    /// Whether a separate thread prepares the next segment, so that no append has to wait for it. Needs the space of
    /// one more segment.
    package var preparesAhead = true
    /// Number of threads that verify segments when opening.
    package var verifyingThreads = 2
    /// Gets the seconds that each group took to write and sync, on the log's thread.
    package var didSync: (@Sendable (Double) -> Void)?

    package init() {}

    // Every segment has room for the group that marks the log as closed.
    private var segmentBodyByteCountMax: Int {
        segmentByteCount - SegmentHeader.byteCount - 2 * GroupHeader.byteCount
    }

    /// Size limit for a record, so that it fits into a segment.
    var recordByteCountMax: Int { min(LogRecord.byteCountMax, segmentBodyByteCountMax) }

    /// Size limit for a group's records, unless a single record is larger.
    var groupBodyByteCountMax: Int { min(groupByteCountMax, segmentBodyByteCountMax) }

    var problem: String? {
        if segmentByteCount % 4096 != 0 || segmentByteCount < 2 * SegmentHeader.byteCount || segmentByteCount > 4 << 30
        {
            return "segmentByteCount is \(segmentByteCount), but must be a multiple of 4096 from 8192 to 4 GiB"
        }
        if groupByteCountMax < 1 || groupByteCountMax > 64 << 20 {
            return "groupByteCountMax is \(groupByteCountMax), but must be 1 to 64 MiB"
        }
        if verifyingThreads < 1 { return "verifyingThreads is \(verifyingThreads), but must be at least 1" }
        return nil
    }
}

/// Safeguards that tests can switch off to prove that their checks would notice. For tests only.
package struct TestingGuards: Sendable {
    package static let all = TestingGuards()

    /// If false, groups are written without a sync.
    package var syncs = true
    /// If false, checksums and hash chains aren't checked.
    package var verifies = true

    package init() {}
}

/// Something the operator should know.
package enum LogNotice: Sendable, Hashable, CustomStringConvertible {
    /// io_uring isn't available. All groups are written with plain calls.
    case ringUnavailable(SystemError)
    /// The last group wasn't synced when the process or the machine stopped. None of its records was acknowledged.
    case tornTailDropped(file: String, position: LogPosition, byteCount: Int)
    /// The next segment couldn't be prepared. The log retries when it needs it.
    case preparationFailed(SystemError)
    /// The log accepts no more appends.
    case failed(String)

    package var description: String {
        switch self {
        case .ringUnavailable(let error): "io_uring isn't available (\(error)); using pwrite and fdatasync"
        case .tornTailDropped(let file, let position, let byteCount):
            "\(file): dropped a torn tail of \(byteCount) bytes at position \(position)"
        case .preparationFailed(let error): "could not prepare the next segment: \(error)"
        case .failed(let reason): "the log failed: \(reason)"
        }
    }
}

/// The state of the log when it was opened.
package struct RecoverySummary: Sendable, Hashable {
    package internal(set) var segments = 0
    package internal(set) var records = 0
    /// The records whose hash chain was computed again: none if the log was closed and hasn't changed since.
    package internal(set) var hashedRecords = 0
    /// Bytes of valid groups.
    package internal(set) var byteCount = 0
    /// Bytes of the torn tail. In a reused file, as far as they can be distinguished from earlier content.
    package internal(set) var tornByteCount = 0
    package internal(set) var wasClosed = true
    package internal(set) var firstPosition = LogPosition.start
    /// The position of the next group.
    package internal(set) var endPosition = LogPosition.start
    package internal(set) var duration = Duration.zero
}

/// A damaged place in a log.
package struct LogDamage: Error, Hashable, Sendable, CustomStringConvertible {
    package let file: String
    package let offset: Int
    package let position: LogPosition?
    package let problem: String

    package var description: String {
        "\(file) at byte \(offset)\(position.map { ", position \($0)" } ?? ""): \(problem)"
    }
}

/// Why a log can't be opened.
package enum LogOpenError: Error, Hashable, Sendable {
    case invalidOptions(String)
    /// The log is already open, in another process or in this one.
    case locked(by: Int32?)
    /// Acknowledged records are missing or changed. The log isn't repaired: restore the file or the whole directory.
    case damaged(LogDamage)
    /// The log was written by a newer version of Laurel.
    case unknownVersion(file: String, UInt32)
    case noSpace(SystemError)
    case failed(SystemError)

    init(_ error: SystemError) { self = error.isNoSpace ? .noSpace(error) : .failed(error) }
}

extension LogOpenError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .invalidOptions(let problem): problem
        case .locked(let holder): "the log is open in \(holder.map { "process \($0)" } ?? "another process")"
        case .damaged(let damage): "the log is damaged: \(damage)"
        case .unknownVersion(let file, let version): "\(file) has format \(version), which this version can't read"
        case .noSpace(let error): "the log's disk is full (\(error)): free some space and restart"
        case .failed(let error): error.description
        }
    }
}

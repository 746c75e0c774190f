import BackupStorage
import ControlPlane
import EventHistories
import Leaderboards
import StoragePorts

/// The changes of about one second: an `ArchiveDocument`, the history's changes, and records, each after its u64 position.
///
/// A round ships everything up to the current ends of the logs, in several segments if necessary.
struct ArchiveSegment: Sendable {
    struct Header: Sendable, Codable {
        var state: TimelineState
        var endsRound = true
        var control: [ChangedRows] = []
        var historyByteCount = 0
        var historyChecksum = ""
        var recordByteCount = 0
    }

    var header: Header
    var history: ArraySlice<UInt8> = []
    var records: ArraySlice<UInt8> = []

    func encoded() throws -> [UInt8] {
        var header = header
        header.historyByteCount = history.count
        header.historyChecksum = ArchiveDocument.checksum(of: history)
        header.recordByteCount = records.count
        var bytes = try ArchiveDocument.encode(header)
        bytes.reserveCapacity(bytes.count + history.count + records.count)
        bytes += history
        bytes += records
        return bytes
    }
}

/// The end of a timeline, with everything that a node needs to continue it. Times are milliseconds since 1970.
struct TimelineState: Sendable, Codable {
    var timeline: Int
    var segment = 0
    var source: BackupManifest.Source
    var installation: Installation
    var shardCount: Int
    /// When the last whole round began. It has everything acknowledged before.
    var until: Int64
    /// Neither the control database nor the records have changes from after this time.
    var controlReadAt: Int64
    /// One for each log group.
    var logs: [ShippedLog.Cursor]
    /// The number of each shard's last record, or 0 if it isn't known.
    var numbers: [UInt64] = []
    var control: ControlCursor?
    var history: HistoryCursor?
    /// The last segment before which changes of the history are missing.
    var historyGap: Int?
    /// The size of all records so far.
    var byteCount = 0
    /// Set if the node was restored from the very end of another timeline, whose records it continues.
    var parent: SegmentSpan?
    /// When the timeline began, by the machine's clock. Version 0.2.0 drops this field and the following ones.
    var begun: Int64?
    /// The last segment of each earlier timeline at that moment. It orders timelines without relying on clocks.
    var predecessors: [Int: Int]?
    /// Identifies the process that wrote the segment.
    var writer: String?
    /// Set if that process was shutting down.
    var isClosed: Bool?
    /// The latest ones, the oldest first.
    var lags: [ClockLag]?
}

extension TimelineState {
    enum Succession { case follows, overlaps, unknown }

    /// A request that was in flight when its writer died can still arrive.
    static let lateSegmentCountMax = 1

    var hasRecords: Bool { logs.contains { $0.checksum != nil } }

    /// Whether the other timeline had ended when this one began.
    func succession(of other: TimelineState) -> Succession {
        guard let last = predecessors?[other.timeline] else { return .unknown }
        return other.segment > last + Self.lateSegmentCountMax ? .overlaps : .follows
    }
}

/// The state in a timeline's last readable segment, and whether that is its last segment.
typealias TimelineEnd = (state: TimelineState, isIntact: Bool)

struct SegmentSpan: Sendable, Codable {
    var timeline: Int
    var segments: ClosedRange<Int>
}

/// Whose data an archive holds. A restored node belongs to the same installation, and an empty node doesn't.
struct Installation: Hashable, Sendable, Codable {
    var createdAt: Int64
    /// Regions can share a control database.
    var region: String?

    func matches(_ other: Installation) -> Bool {
        createdAt == other.createdAt && (region == nil || other.region == nil || region == other.region)
    }
}

extension BackupArchive {
    static func key(ofSegment number: Int, in timeline: Int) -> String {
        prefix(ofTimeline: timeline) + "log/\(zeroPadded(number / 1000, 7))/\(zeroPadded(number, 10))"
    }

    static func segmentNumber(of object: StoredObject) -> Int? { Int(object.key.suffix(10)) }

    /// In ascending order. Some may be empty.
    func timelines() async throws -> [Int] { try await store.directories(in: "timelines/").compactMap { Int($0) } }

    func segment(_ number: Int, in timeline: Int) async throws -> ArchiveSegment {
        let key = Self.key(ofSegment: number, in: timeline)
        guard let bytes = try await translated({ try await store.get(key) }) else {
            throw BackupError.damaged("\(key) is missing")
        }
        let (header, rest) = try ArchiveDocument.decode(ArchiveSegment.Header.self, from: bytes, named: key)
        let history = rest.prefix(header.historyByteCount)
        guard header.state.timeline == timeline, header.state.segment == number,
            rest.count == header.historyByteCount + header.recordByteCount,
            ArchiveDocument.checksum(of: history) == header.historyChecksum
        else { throw BackupError.damaged("\(key) doesn't match its header") }
        return ArchiveSegment(header: header, history: history, records: rest.dropFirst(history.count))
    }

    /// Nil if the timeline has no readable segment.
    func end(of timeline: Int) async throws -> TimelineEnd? {
        let prefix = Self.prefix(ofTimeline: timeline) + "log/"
        var isIntact = true
        for folder in try await store.directories(in: prefix).reversed() {
            let objects = try await store.list(prefix: prefix + folder + "/")
            for number in objects.compactMap(Self.segmentNumber).reversed() {
                do {
                    let state = try await segment(number, in: timeline).header.state
                    return (state, isIntact)
                } catch BackupError.damaged {
                    isIntact = false
                }
            }
        }
        return nil
    }

    /// The checksum of a segment's header. Nil if the segment is missing.
    func fingerprint(ofSegment number: Int, in timeline: Int) async throws -> [UInt8]? {
        try await store.get(Self.key(ofSegment: number, in: timeline), range: 0..<64)
    }

    /// Returns the fingerprint. Throws `ShippingBreak.conflict` if another node has written that segment.
    @discardableResult
    func append(_ segment: ArchiveSegment) async throws -> [UInt8] {
        let key = Self.key(ofSegment: segment.header.state.segment, in: segment.header.state.timeline)
        let bytes = try segment.encoded()
        guard try await store.putIfAbsent(key, bytes) else { throw ShippingBreak.conflict }
        return Array(bytes.prefix(64))
    }
}

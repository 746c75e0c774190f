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
    /// The control database has no changes from after this time.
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
}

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

    /// The state in the last readable segment, and whether that is the last segment. Nil if there is none.
    func end(of timeline: Int) async throws -> (state: TimelineState, isIntact: Bool)? {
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

    /// Throws `ShippingBreak.conflict` if another node has written that segment.
    func append(_ segment: ArchiveSegment) async throws {
        let key = Self.key(ofSegment: segment.header.state.segment, in: segment.header.state.timeline)
        guard try await store.putIfAbsent(key, segment.encoded()) else { throw ShippingBreak.conflict }
    }
}

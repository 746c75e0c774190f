package import Leaderboards
package import ShardModel

// The payload of a data record, little-endian:
//
//   u8      payload version (1)
//   i64     the shard's time: milliseconds since 1970, never earlier than in the previous record
//   then    operations up to the end, each a tag byte and the layout of its own file
//
/// Types of operations, which change a shard. Stored, so never reuse a number; the missing ones are taken.
enum OperationTag: UInt8 {
    case define = 1
    case redefine = 2
    case deleteLeaderboard = 3
    case openSeason = 4
    case submit = 5
    case removeEntry = 6
    case closeSeason = 7
    case advanceUpload = 8
    case setEntry = 9
    case setDeadline = 10
    case reportUsage = 11
    case submitByTime = 12
    case withdraw = 14
    case mark = 16
    case exchange = 19
    case orderByTime = 21
    case user = 22
    case dropSnapshot = 23
    case sealSeason = 24
    case dropSeason = 25
    case endSeason = 26
    case move = 27
    case note = 28
    case claim = 29
    case membership = 30
    case changeValue = 31
    case rename = 32
    case derive = 33
    case trim = 34
    case submitLate = 35
    case openBackfill = 36
    case sealBackfill = 37
    case reschedule = 38
    case reviewRules = 39
    case review = 40
    case hiding = 41
    case leader = 42
    case sealWithIdentity = 43
    case settle = 44
    case upgradeClaim = 45
    case draft = 46
    case rewrite = 52
    case strike = 53
    case feedBarrier = 54
    case postponeExpiry = 55
    case requestArchive = 59
    case trash = 60
    case restore = 63
    case attach = 69
    case cause = 74
    case tie = 75
    case adoption = 76
    case adoptedEntry = 77
    case setEvent = 78
    case unmark = 79
    case setEntries = 80
    case freeValues = 81
    case dropKeyAccount = 82
    case cleanUp = 83
    case receipt = 84
    case formerLeader = 85
    case settleLevel = 93
    case contacts = 102
    case run = 124
    case dropRuns = 125
    case unchangedRun = 126
    case conclude = 127
    case clearedEntries = 128
    case detach = 132
    case moveAttachment = 136
}

/// An operation that a record holds as its tag, followed by what `write` writes.
protocol LoggedOperation {
    var tag: OperationTag { get }
    func write(to writer: inout ByteWriter)
}

/// An operation that needs a leaderboard in memory.
protocol LeaderboardOperation: LoggedOperation {
    var leaderboard: UInt32 { get }
}

/// The start of a data record's payload.
struct PayloadHeader {
    static let version: UInt8 = 1

    var time: Timestamp

    func write(to writer: inout ByteWriter) {
        writer.write(Self.version)
        writer.write(time.milliseconds)
    }

    init(time: Timestamp) { self.time = time }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let version: UInt8 = try reader.read()
        guard version == Self.version else { throw .invalid("payload version \(version)") }
        time = Timestamp(milliseconds: try reader.read())
        guard Timestamp.accepted.contains(time) else { throw .invalid("time") }
    }
}

extension LogRecord {
    /// The shard's time at which its commands ran. It never goes back. Nil unless this is a data record, and for
    /// payloads of newer versions.
    package var time: Timestamp? {
        guard kind == .data else { return nil }
        return payload.withUnsafeBytes { bytes in
            var reader = ByteReader(bytes)
            return (try? PayloadHeader(from: &reader))?.time
        }
    }
}

/// Collects the operations of the current record.
package struct RecordBuilder: ~Copyable {
    var writer: ByteWriter
    let headerByteCount: Int
    package let time: Timestamp
    /// Earlier than `time` while the shard's data is ahead of the clock. Not logged.
    let clockTime: Timestamp
    let room: RecordRoom
    /// Whether the step's last command was refused only because this record had no room for it.
    package internal(set) var isPutOff = false
    /// The step's last reservation.
    var reservedByteCount = 0
    /// Bytes of the step that don't count towards the limit for due work.
    var exemptByteCount = 0
    /// The `Work` of its scores.
    var work = 0
    package internal(set) var operationCount = 0
    var cause = EventCause.absent
    /// The number of the set in its last `AdoptedEntryOperation`, or 0.
    var namedSet: UInt32 = 0
    /// Where each operation begins, if the record goes to a `RelayJournal`.
    var starts: [Int]?

    package init(time: Timestamp, room: RecordRoom = RecordRoom()) {
        self.init(time: time, clockTime: time, room: room, reusing: ByteWriter(capacity: 512))
    }

    init(time: Timestamp, clockTime: Timestamp, room: RecordRoom, reusing memory: consuming ByteWriter) {
        self.time = time
        self.clockTime = clockTime
        self.room = room
        writer = memory
        writer.truncate(to: 0)
        PayloadHeader(time: time).write(to: &writer)
        headerByteCount = writer.count
    }

    /// Whether there is nothing to log.
    package var isEmpty: Bool { writer.count == headerByteCount }
    package var byteCount: Int { writer.count }
    /// Whether another command might not fit.
    package var isFull: Bool { writer.count > room.fullByteCount }
    package var payload: [UInt8] { writer.bytes }
    /// The size of its memory in bytes.
    package var capacity: Int { writer.capacity }

    /// Encodes `record` with these operations as its payload, in the memory of `buffer`.
    package func encoded(as record: LogRecord, reusing buffer: consuming [UInt8]) -> EncodedRecord {
        var memory = consume buffer
        return writer.withBytes { record.encoded(withPayload: $0, reusing: exchange(&memory, with: [])) }
    }

    mutating func begin(_ tag: OperationTag) {
        if starts != nil { noteStart() }
        operationCount += 1
        writer.write(tag.rawValue)
    }
}

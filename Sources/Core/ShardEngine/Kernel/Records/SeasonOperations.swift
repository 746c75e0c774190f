import Leaderboards
import ShardModel

// Operation 4 opens a season, and operations 7 and 24 close it:
//
//   varint  leaderboard number
//   run     window's name
//   run     season id
//   opening: i64 start, i64 end or Int64.max, i64 earliest closing time or Int64.max
//   closing: varint entries at the end, u64 × 2 content hash of the board
//   only 24: varint rows, then the first ones that others see: run user, varint rank, 8 bytes for each column
//
// Operations 36 and 37 are 4 and 24 for a backfill. Operation 43 is 24, then u8 1 for a backfill and run the season's identity.
//
// Operations 23 and 25 remove a sealed season, with the first three of these. 23 is for snapshots. 25 also has
//
//   varint  bytes of metadata that go with it
//
// Operation 26 ends a season early, with the first three of these and i64 end, i64 earliest closing time.
//
/// A season starts accepting scores. The record includes its start and end, because nodes may have different time zone
/// data.
struct OpenSeasonOperation: LeaderboardOperation, Hashable, FieldCoded {
    var leaderboard: UInt32
    var window: String
    var season: String
    var start: Timestamp
    var end: Timestamp
    /// When the season may close: after its end and the window's grace period, but at least a day after it was opened
    /// if that was later.
    var closesAt: Timestamp
    var isBackfill = false

    var tag: OperationTag { isBackfill ? .openBackfill : .openSeason }

    static let layout = Layout(
        { Self(leaderboard: $0, window: $1, season: $2, start: $3, end: $4, closesAt: $5) },
        .varint(\.leaderboard), .text(\.window), .text(\.season), .time(\.start), .time(\.end), .time(\.closesAt))
}

extension OpenSeasonOperation {
    init(from reader: inout ByteReader, _ tag: OperationTag) throws(ByteReader.Problem) {
        self = try reader.readValue()
        isBackfill = tag == .openBackfill
    }
}

/// A season is sealed: its board never changes again.
struct CloseSeasonOperation: LeaderboardOperation, Hashable {
    var leaderboard: UInt32
    var window: String
    var season: String
    var entryCount: Int
    var content: ContentHash
    /// The first entries, as others see them. Nil in the older form.
    var first: [Entry]?
    var isBackfill = false
    /// See `Leaderboard.identity(of:)`. Nil in the older forms.
    var identity: String?

    var tag: OperationTag {
        first == nil ? .closeSeason : identity != nil ? .sealWithIdentity : isBackfill ? .sealBackfill : .sealSeason
    }

    func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(leaderboard))
        writer.writeRun(window)
        writer.writeRun(season)
        writer.writeVarint(UInt64(entryCount))
        content.write(to: &writer)
        guard let first else { return }
        writer.writeVarint(UInt64(first.count))
        for entry in first {
            writer.writeRun(entry.user)
            writer.writeVarint(UInt64(entry.rank.number))
            for column in 0..<entry.score.count { writer.write(entry.score[column]) }
        }
        guard let identity else { return }
        writer.write(flag: isBackfill)
        writer.writeRun(identity)
    }
}

extension CloseSeasonOperation {
    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = UInt32(truncatingIfNeeded: try reader.readVarint())
        window = try reader.readString()
        season = try reader.readString()
        entryCount = try reader.readCount(atMost: Int(UInt32.max))
        content = try ContentHash(from: &reader)
    }

    /// Reads the fields that operation 7 lacks.
    mutating func readRest(of tag: OperationTag, from reader: inout ByteReader, _ types: [Column.ValueType])
        throws(ByteReader.Problem)
    {
        var first: [Entry] = []
        for _ in 0..<(try reader.readCount(atMost: FeedEvent.End.firstCountMax)) {
            let user = Array(try reader.readRun())
            let rank = Rank(try reader.readCount(atMost: Int(UInt32.max)))
            var score = Score()
            for type in types { score.append(bits: try reader.read(), type: type) }
            first.append(Entry(rank: rank, user: user, score: score, updatedAt: nil, metadata: nil))
        }
        self.first = first
        isBackfill = tag == .sealBackfill
        guard tag == .sealWithIdentity else { return }
        isBackfill = try reader.readFlag()
        identity = try reader.readString()
    }
}

/// A sealed season that isn't kept any longer.
struct DropSeasonOperation: LeaderboardOperation, Hashable {
    var leaderboard: UInt32
    var window: String
    var season: String
    /// Nil for a snapshot, which has none.
    var metadataBytes: Int?

    var tag: OperationTag { metadataBytes == nil ? .dropSnapshot : .dropSeason }

    func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(leaderboard))
        writer.writeRun(window)
        writer.writeRun(season)
        if let metadataBytes { writer.writeVarint(UInt64(metadataBytes)) }
    }
}

extension DropSeasonOperation {
    init(from reader: inout ByteReader, _ tag: OperationTag) throws(ByteReader.Problem) {
        leaderboard = UInt32(truncatingIfNeeded: try reader.readVarint())
        window = try reader.readString()
        season = try reader.readString()
        if tag == .dropSeason { metadataBytes = try reader.readCount(atMost: 1 << 50) }
    }
}

/// A season ends earlier than the calendar says.
struct EndSeasonOperation: LeaderboardOperation, Hashable, FieldCoded {
    var tag: OperationTag { .endSeason }
    var leaderboard: UInt32
    var window: String
    var season: String
    var end: Timestamp
    var closesAt: Timestamp

    static let layout = Layout(
        Self.init, .varint(\.leaderboard), .text(\.window), .text(\.season), .time(\.end), .time(\.closesAt))
}

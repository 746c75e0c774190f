import Leaderboards
import RankTrees
import ShardModel

// A leaderboard in a checkpoint:
//
//   u8      layout version (2, or 3 to 6 if the last parts are needed; 7 if values count as stored bytes)
//   varint  leaderboard number
//   run     project, run id
//   u64     seed of the member table
//   i64     created at, i64 updated at: milliseconds since 1970
//   then    definition (LeaderboardDefinition+Codec)
//   for each dimension: varint values, then a run for each, in the order of their numbers; empty for a gap
//   varint  member slots
//   varint  member chunks, then the serial of each as varint, in slot order
//   board   all-time
//   varint  seasons, then for each:
//             run window, run season id, i64 start, i64 end, i64 closes at, u8 closed
//             board
//   deadline as in operation 10; not in version 1
//   from version 3 on:
//   u8      1 if equal scores are ordered by time
//   varint  withdrawn members, then for each: varint slot, u64 hash of the former name
//   varint  sealed seasons that lost members before they were stored, then for each: varint index among the seasons,
//           varint entries and u64 × 2 content hash at closing
//   from version 4 on:
//   varint  hidden members, then for each: varint slot, u8 mark as in operation 16
//   varint  hidden entries of the all-time board
//   from version 5 on:
//   varint  pages of notes, then the serial of each as varint; u64 × 2 their content hash
//   from version 6 on:
//   varint  attachment slots, then the serial of each as varint, 0 for a free one
// where a board is
//   varint  entries
//   u64 × 2 content hash
//   varint  chunks, then the serial of each as varint, in rank order
struct LeaderboardManifest: Hashable {
    private static let plainVersion: UInt8 = 2
    static let layoutVersion: UInt8 = 7

    struct StoredBoard: Hashable {
        var entryCount = 0
        var content = ContentHash.zero
        var chunks: [UInt64] = []
    }

    struct StoredSeason: Hashable {
        var window: String
        var season: Season
        var closesAt: Timestamp
        var isClosed: Bool
        var board: StoredBoard
        /// Final count and content of a sealed season, if they differ from those of the stored board.
        var closing: Leaderboard.BoardSum?
    }

    var number: UInt32
    var key: LeaderboardKey
    var seed: UInt64
    var createdAt: Timestamp
    var updatedAt: Timestamp
    var definition: LeaderboardDefinition
    var values: [[[UInt8]]]
    var memberSlots: Int
    var memberChunks: [UInt64]
    var allTime: StoredBoard
    var seasons: [StoredSeason]
    /// When a plain set expires.
    var deadline: Timestamp?
    var isOrderedByTime = false
    /// Hash of the former name, by slot.
    var withdrawn: [UInt32: UInt64] = [:]
    /// Hidden members, by slot.
    var marks: [UInt32: UInt8] = [:]
    /// Number of their all-time entries.
    var hiddenEntryCount = 0
    /// Stored as chunks of entries.
    var noteChunks: [UInt64] = []
    var noteContent = ContentHash.zero
    /// Serials by slot, 0 for a free one. Stored as chunks of entries.
    var attachments: [UInt64] = []
    var countsValues = false

    /// The oldest that has everything.
    private var version: UInt8 {
        if countsValues { return 7 }
        if !attachments.isEmpty { return 6 }
        if !noteChunks.isEmpty { return 5 }
        if !marks.isEmpty { return 4 }
        let needsLastPart = isOrderedByTime || !withdrawn.isEmpty || seasons.contains { $0.closing != nil }
        return needsLastPart ? 3 : Self.plainVersion
    }

    func encoded() -> [UInt8] {
        var writer = ByteWriter(capacity: 1024 + memberChunks.count * 5 + allTime.chunks.count * 5)
        writer.write(version)
        writer.writeVarint(UInt64(number))
        writer.writeKey(key)
        writer.write(seed)
        writer.write(createdAt.milliseconds)
        writer.write(updatedAt.milliseconds)
        definition.write(to: &writer)
        for names in values { writer.writeNames(names) }
        writer.writeVarint(UInt64(memberSlots))
        writer.writeSerials(memberChunks)
        allTime.write(to: &writer)
        seasons.write(to: &writer)
        writer.writeOptional(deadline)
        if version > Self.plainVersion { writeLastPart(to: &writer) }
        return writer.bytes
    }

    private func writeLastPart(to writer: inout ByteWriter) {
        writer.write(UInt8(isOrderedByTime ? 1 : 0))
        writer.writeVarint(UInt64(withdrawn.count))
        for slot in withdrawn.keys.sorted() {
            writer.writeVarint(UInt64(slot))
            writer.write(withdrawn[slot]!)
        }
        let closings = seasons.indices.filter { seasons[$0].closing != nil }
        writer.writeVarint(UInt64(closings.count))
        for index in closings {
            writer.writeVarint(UInt64(index))
            writer.writeVarint(UInt64(seasons[index].closing!.entryCount))
            seasons[index].closing!.content.write(to: &writer)
        }
        guard version >= 4 else { return }
        writer.writeVarint(UInt64(marks.count))
        for slot in marks.keys.sorted() {
            writer.writeVarint(UInt64(slot))
            writer.write(marks[slot]!)
        }
        writer.writeVarint(UInt64(hiddenEntryCount))
        guard version >= 5 else { return }
        writer.writeSerials(noteChunks)
        noteContent.write(to: &writer)
        if version >= 6 { writer.writeSerials(attachments) }
    }

    private mutating func readLastPart(from reader: inout ByteReader, _ version: UInt8) throws(ByteReader.Problem) {
        isOrderedByTime = try reader.read(UInt8.self) == 1
        for _ in 0..<(try reader.readCount(atMost: memberSlots)) {
            withdrawn[UInt32(try reader.readCount(atMost: memberSlots))] = try reader.read()
        }
        for _ in 0..<(try reader.readCount(atMost: seasons.count)) {
            let index = try reader.readCount(atMost: seasons.count - 1)
            seasons[index].closing = Leaderboard.BoardSum(
                entryCount: try reader.readCount(atMost: 1 << 31), content: try ContentHash(from: &reader))
        }
        guard version >= 4 else { return }
        for _ in 0..<(try reader.readCount(atMost: memberSlots)) {
            marks[UInt32(try reader.readCount(atMost: memberSlots - 1))] = try reader.read()
        }
        hiddenEntryCount = try reader.readCount(atMost: min(marks.count, allTime.entryCount))
        if version >= 5 { (noteChunks, noteContent) = (try reader.readSerials(), try ContentHash(from: &reader)) }
        if version >= 6 { attachments = try reader.readSerials() }
    }

    var entryChunks: [UInt64] { seasons.reduce(into: allTime.chunks) { $0 += $1.board.chunks } + noteChunks }
}

extension LeaderboardManifest {
    init(_ bytes: UnsafeRawBufferPointer) throws(ByteReader.Problem) {
        var reader = ByteReader(bytes)
        let version: UInt8 = try reader.read()
        guard 1...Self.layoutVersion ~= version else { throw .invalid("manifest layout") }
        number = UInt32(truncatingIfNeeded: try reader.readVarint())
        key = try reader.readKey()
        seed = try reader.read()
        createdAt = Timestamp(milliseconds: try reader.read())
        updatedAt = Timestamp(milliseconds: try reader.read())
        definition = try LeaderboardDefinition(from: &reader)
        values = []
        countsValues = version >= 7
        for _ in definition.dimensions {
            let names = try reader.readNames()
            let used = names.filter { !$0.isEmpty }
            guard Set(used).count == used.count else { throw .invalid("a dimension's value twice") }
            values.append(names)
        }
        memberSlots = try reader.readCount(atMost: 1 << 31)
        memberChunks = try reader.readSerials()
        guard memberChunks.count == (memberSlots + MemberTable.chunkSlots - 1) / MemberTable.chunkSlots else {
            throw .invalid("\(memberSlots) member slots in \(memberChunks.count) chunks")
        }
        allTime = try StoredBoard(from: &reader)
        seasons = try reader.readValue()
        deadline = version < 2 ? nil : try reader.readOptionalTime()
        if version > Self.plainVersion { try readLastPart(from: &reader, version) }
    }
}

extension LeaderboardManifest.StoredBoard: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(entryCount))
        content.write(to: &writer)
        writer.writeSerials(chunks)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        entryCount = try reader.readCount(atMost: 1 << 31)
        content = try ContentHash(from: &reader)
        chunks = try reader.readSerials()
        guard chunks.count...(chunks.count * RankForest.twigEntriesMax) ~= entryCount else {
            throw .invalid("\(entryCount) entries in \(chunks.count) chunks")
        }
    }
}

extension LeaderboardManifest.StoredSeason: FieldCoded {
    static let layout = Layout(
        { Self(window: $0, season: Season(id: $1, start: $2, end: $3.orNil), closesAt: $4, isClosed: $5, board: $6) },
        .text(\.window), .text(\.season.id), .time(\.season.start), .time(\.end), .time(\.closesAt), .flag(\.isClosed),
        .value(\.board))

    private var end: Timestamp { season.end ?? .never }
}

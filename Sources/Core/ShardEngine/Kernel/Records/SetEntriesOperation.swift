import ShardModel

// Operation 80, sets the scores of several entries in a plain sorted set, as so many of operation 9 would:
//
//   varint  leaderboard number
//   u8      number of entries, then for each:
//     u8      how many leading bytes its member shares with the previous one
//     varint  twice the number of remaining bytes, plus 1 if the score is an integer
//     bytes   the rest of the member
//     varint  an integer score, zigzag-coded; or u64, the bits of any other, as in operation 9
//     varint  number of entries before it afterwards
//
enum SetEntriesOperation {
    /// Doubles represent all integers up to this magnitude.
    private static let integerMax: Int64 = 1 << 53

    /// Appends entries to the operation at the end of a record. Their members must stay valid meanwhile.
    struct Writer {
        private let countOffset: Int
        private var count: UInt8 = 0
        private var previous = UnsafeRawBufferPointer(start: nil, count: 0)

        /// Precondition: the tag was written.
        init(leaderboard: UInt32, to writer: inout ByteWriter) {
            writer.writeVarint(UInt64(leaderboard))
            countOffset = writer.count
            writer.write(count)
        }

        @inline(__always)
        mutating func add(_ member: UnsafeRawBufferPointer, bits: UInt64, rank: Int, to writer: inout ByteWriter) {
            let sharedMax = min(member.count, previous.count, Int(UInt8.max))
            var shared = 0
            while shared < sharedMax, member[shared] == previous[shared] { shared += 1 }
            let integer = Int64(exactly: Double(bitPattern: bits)).flatMap { $0.magnitude <= integerMax ? $0 : nil }
            writer.write(UInt8(shared))
            writer.writeVarint(UInt64(member.count - shared) << 1 | (integer == nil ? 0 : 1))
            writer.write(bytes: UnsafeRawBufferPointer(rebasing: member[shared...]))
            if let integer {
                writer.writeVarint(UInt64(bitPattern: integer << 1 ^ integer >> 63))
            } else {
                writer.write(bits)
            }
            writer.writeVarint(UInt64(rank))
            (previous, count) = (member, count + 1)
            writer.overwrite(count, at: countOffset)
        }
    }

    struct Entry {
        let sharedCount: Int
        let rest: UnsafeRawBufferPointer
        let bits: UInt64
        let rank: UInt64
    }

    /// Precondition: `reader` is behind the leaderboard's number.
    @inline(__always)
    static func readEntries(from reader: inout ByteReader, _ take: (Entry) -> Void) throws(ByteReader.Problem) {
        var previousCount = 0
        for _ in 0..<(try reader.read(UInt8.self)) {
            let (shared, head) = (Int(try reader.read(UInt8.self)), try reader.readVarint())
            guard shared <= previousCount else { throw .invalid("shared bytes of a member") }
            let rest = try reader.readBytes(Int(head >> 1))
            let bits = head & 1 == 1 ? try readInteger(from: &reader) : try SetEntryOperation.readBits(from: &reader)
            take(Entry(sharedCount: shared, rest: rest, bits: bits, rank: try reader.readVarint()))
            previousCount = shared + rest.count
        }
    }

    static func skip(in reader: inout ByteReader) throws(ByteReader.Problem) {
        _ = try reader.readVarint()
        try readEntries(from: &reader) { _ in }
    }

    @inline(__always)
    private static func readInteger(from reader: inout ByteReader) throws(ByteReader.Problem) -> UInt64 {
        let zigzag = try reader.readVarint()
        let integer = Int64(zigzag >> 1) ^ -Int64(zigzag & 1)
        guard integer.magnitude <= integerMax else { throw .invalid("score") }
        return Double(integer).bitPattern
    }
}

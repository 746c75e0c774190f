import ShardModel

// Operation 9, sets the score of an entry in a plain sorted set:
//
//   varint  leaderboard number
//   run     member
//   u64     bits of the double; may be infinite, but never -0
//   varint  number of entries before it afterwards
//
struct SetEntryOperation {
    /// Upper bound of its bytes in a record, apart from the member's. It also holds for an entry of operation 80.
    static let overheadMax = 24

    var leaderboard: UInt32
    var member: UnsafeRawBufferPointer
    var bits: UInt64

    @inline(__always)
    func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(leaderboard))
        writer.writeRun(member)
        writer.write(bits)
    }

    @inline(__always)
    static func readBits(from reader: inout ByteReader) throws(ByteReader.Problem) -> UInt64 {
        let bits: UInt64 = try reader.read()
        guard !Double(bitPattern: bits).isNaN, bits != (-0.0).bitPattern else { throw .invalid("score") }
        return bits
    }
}

extension SetEntryOperation {
    @inline(__always)
    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = UInt32(truncatingIfNeeded: try reader.readVarint())
        member = try reader.readRun()
        bits = try Self.readBits(from: &reader)
    }
}

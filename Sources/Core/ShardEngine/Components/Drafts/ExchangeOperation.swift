import ShardModel

// Operation 19, a leaderboard and its draft change places. Undone by the same again:
//
//   varint  number of the leaderboard
//   varint  number of the draft, which has the leaderboard's name from now on
//   varint  version of its definition
struct ExchangeOperation: Hashable {
    var leaderboard: UInt32
    var draft: UInt32
    var version: UInt32

    init(leaderboard: UInt32, draft: UInt32, version: UInt32) {
        self.leaderboard = leaderboard
        self.draft = draft
        self.version = version
    }

    func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(leaderboard))
        writer.writeVarint(UInt64(draft))
        writer.writeVarint(UInt64(version))
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = UInt32(truncatingIfNeeded: try reader.readVarint())
        draft = UInt32(truncatingIfNeeded: try reader.readVarint())
        version = UInt32(truncatingIfNeeded: try reader.readVarint())
    }
}

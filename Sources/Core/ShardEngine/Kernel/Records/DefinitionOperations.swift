import Leaderboards
import ShardModel

// Operation 1 creates a leaderboard, operation 2 replaces its definition, and operation 3 deletes it:
//
//   varint  leaderboard number
//   create: run project, run id, u64 seed, definition (LeaderboardDefinition+Codec)
//   replace: definition
//   delete: nothing more
//
// Operation 38 is like operation 2, and may change the dates of events.
struct DefineOperation: LoggedOperation, Hashable {
    var tag: OperationTag { .define }
    var leaderboard: UInt32
    var key: LeaderboardKey
    /// Seed for the hash of the leaderboard's member table, so that clients can't create collisions.
    var seed: UInt64
    var definition: LeaderboardDefinition

    func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(leaderboard))
        writer.writeKey(key)
        writer.write(seed)
        definition.write(to: &writer)
    }
}

extension DefineOperation {
    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = UInt32(truncatingIfNeeded: try reader.readVarint())
        key = try reader.readKey()
        seed = try reader.read()
        definition = try LeaderboardDefinition(from: &reader)
    }
}

struct RedefineOperation: LeaderboardOperation, Hashable, FieldCoded {
    var tag: OperationTag { .redefine }
    var leaderboard: UInt32
    var definition: LeaderboardDefinition

    static let layout = Layout(Self.init, .varint(\.leaderboard), .value(\.definition))
}

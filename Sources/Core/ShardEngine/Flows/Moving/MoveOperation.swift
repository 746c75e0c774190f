package import ShardModel

/// Operation 27: a step by which leaderboards go from one shard to another. A byte for its kind, then
///
///   1   a division
///   2   a move between regions
///   3   a parcel's label, varint offset, run bytes
///   4   a parcel's label
///   5   as 3
///
/// The outcome of each is a run of `ArrivedBoards`.
package enum MoveOperation: Hashable, ByteCoded {
    case divide(Division)
    case moveHome(HomeMove)
    /// The next bytes of a parcel.
    case receive(ParcelLabel, offset: Int, bytes: [UInt8])
    /// The parcel is complete.
    case unpack(ParcelLabel)
    /// The last bytes of a `Relay`. Any others have arrived like those of a parcel.
    case relay(ParcelLabel, offset: Int, bytes: [UInt8])

    /// The operations that bring a parcel to a shard, each small enough for a record.
    package static func delivering(_ parcel: [UInt8], _ label: ParcelLabel, room: RecordRoom) -> some Collection<
        MoveOperation
    > & Sendable {
        Delivery(parcel: parcel, label: label, partSize: min(room.commandByteCountMax, 240 << 10))
    }

    /// The same for a relay, which usually takes one operation.
    package static func relaying(_ relay: Relay, _ label: ParcelLabel, room: RecordRoom) -> [MoveOperation] {
        var operations = Array(delivering(relay.encoded, label, room: room).dropLast())
        if case .receive(_, let offset, let bytes)? = operations.popLast() {
            operations.append(.relay(label, offset: offset, bytes: bytes))
        }
        return operations
    }

    private struct Delivery: RandomAccessCollection {
        let parcel: [UInt8]
        let label: ParcelLabel
        let partSize: Int

        var startIndex: Int { 0 }
        var endIndex: Int { (parcel.count + partSize - 1) / partSize + 1 }

        subscript(index: Int) -> MoveOperation {
            let offset = index * partSize
            return offset < parcel.count
                ? .receive(label, offset: offset, bytes: Array(parcel[offset...].prefix(partSize))) : .unpack(label)
        }
    }

    package func write(to writer: inout ByteWriter) {
        switch self {
        case .divide(let division): writer.write(case: 1, .value(division))
        case .moveHome(let move): writer.write(case: 2, .value(move))
        case .receive(let label, let offset, let part):
            writer.write(case: 3, .value(label), .count(offset), .bytes(part))
        case .unpack(let label): writer.write(case: 4, .value(label))
        case .relay(let label, let offset, let part): writer.write(case: 5, .value(label), .count(offset), .bytes(part))
        }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        switch try reader.read(UInt8.self) {
        case 1: self = .divide(try Division(from: &reader))
        case 2: self = .moveHome(try HomeMove(from: &reader))
        case 3: self = .receive(try reader.readValue(), offset: try reader.readCount(), bytes: try reader.readArray())
        case 4: self = .unpack(try ParcelLabel(from: &reader))
        case 5: self = .relay(try reader.readValue(), offset: try reader.readCount(), bytes: try reader.readArray())
        default: throw .invalid("kind of move")
        }
    }
}

/// The numbers that leaderboards got in their new shard, so that readers of the log needn't unpack parcels. Plain sets are
/// left out. For each:
///
///   varint  number, run project, run id, run definition: empty if it is the same as the one before
///
/// A relayed division can reuse the numbers of a failed attempt. So it also has 0 and the number of each plain set or
/// deleted leaderboard.
enum ArrivedBoards {
    static func encode(_ leaderboards: [Leaderboard], clearing cleared: [UInt32] = []) -> [UInt8] {
        var writer = ByteWriter()
        for number in cleared {
            writer.writeVarint(0)
            writer.writeVarint(UInt64(number))
        }
        var last: [UInt8] = []
        for leaderboard in leaderboards where !leaderboard.isPlainSet {
            let definition = FeedBoard(key: leaderboard.key, definition: leaderboard.definition).encodedDefinition
            writer.writeVarint(UInt64(leaderboard.number))
            writer.writeKey(leaderboard.key)
            writer.writeRun(definition == last ? [] : definition)
            last = definition
        }
        return writer.bytes
    }

    static func read(_ bytes: UnsafeRawBufferPointer, into boards: inout FeedBoards) throws(ByteReader.Problem) {
        var reader = ByteReader(bytes)
        var last: [UInt8] = []
        while !reader.isAtEnd {
            let number = UInt32(truncatingIfNeeded: try reader.readVarint())
            if number == 0 {
                boards.change(UInt32(truncatingIfNeeded: try reader.readVarint()), to: nil)
                continue
            }
            let (key, definition) = (try reader.readKey(), try reader.readRun())
            if !definition.isEmpty { last = Array(definition) }
            boards.change(number, to: try FeedBoard(key: key, encodedDefinition: last))
        }
    }
}

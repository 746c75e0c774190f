package import Leaderboards
package import ShardModel

/// A change of a string, a hash or a set. Only `setDeadline` and `remove` touch its deadline.
package enum ValueChange: Hashable, Sendable {
    case remove
    /// Replaces a value of any kind.
    case setString([UInt8])
    /// Writes into a string, which grows by zeros if it is too short.
    case patch(offset: Int, [UInt8])
    case putFields(ValueKind, [ValueField])
    /// The value goes with its last field.
    case removeFields([[UInt8]])
    case setDeadline(Timestamp?)
    /// To the id of a key on the same shelf, which has no value.
    case rename(to: String)
}

// Operation 31, changes a value:
//
//   varint  the number of the shelf
//   run     the key's id
//   u8      0 remove; 1 set string: run; 2 patch: varint offset, run; 3 put fields: u8 kind, varint fields, two runs for each;
//           4 remove fields: varint fields, a run for each; 5 set deadline: u8 1 and i64 milliseconds, or 0; 6 rename: run
struct ValueOperation {
    let shelf: UInt32
    let id: String
    let change: ValueChange
}

extension ValueOperation: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(shelf))
        writer.writeRun(id)
        switch change {
        case .remove: writer.write(UInt8(0))
        case .setString(let bytes):
            writer.write(UInt8(1))
            writer.writeRun(bytes)
        case .patch(let offset, let bytes):
            writer.write(UInt8(2))
            writer.writeCount(offset)
            writer.writeRun(bytes)
        case .putFields(let kind, let fields):
            writer.write(UInt8(3))
            writer.write(kind.rawValue)
            fields.write(to: &writer)
        case .removeFields(let names):
            writer.write(UInt8(4))
            writer.writeCount(names.count)
            for name in names { writer.writeRun(name) }
        case .setDeadline(let deadline):
            writer.write(UInt8(5))
            writer.writeOptional(deadline)
        case .rename(let id):
            writer.write(UInt8(6))
            writer.writeRun(id)
        }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        shelf = UInt32(truncatingIfNeeded: try reader.readVarint())
        id = try reader.readString()
        switch try reader.read(UInt8.self) {
        case 0: change = .remove
        case 1: change = .setString(try reader.readArray())
        case 2: change = .patch(offset: try reader.readCount(atMost: 1 << 24), try reader.readArray())
        case 3:
            guard let kind = ValueKind(rawValue: try reader.read()), kind != .string else { throw .invalid("kind") }
            change = .putFields(kind, try reader.readValue())
        case 4:
            var names: [[UInt8]] = []
            for _ in try reader.readIndices() { names.append(try reader.readArray()) }
            change = .removeFields(names)
        case 5: change = .setDeadline(try reader.readOptionalTime())
        case 6: change = .rename(to: try reader.readString())
        default: throw .invalid("change of a value")
        }
    }
}

// A field: a run for its name, and one for its value.
extension ValueField: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeRun(name)
        writer.writeRun(value)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(try reader.readArray(), try reader.readArray())
    }
}

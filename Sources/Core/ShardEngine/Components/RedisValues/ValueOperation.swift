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
    /// To the id of a key in the same value store, which has no value.
    case rename(to: String)
}

// Operation 31, changes a value:
//
//   varint  the number of the value store
//   run     the key's id
//   u8      0 remove; 1 set string: run; 2 patch: varint offset, run; 3 put fields: u8 kind, varint fields, two runs for each;
//           4 remove fields: varint fields, a run for each; 5 set deadline: u8 1 and i64 milliseconds, or 0; 6 rename: run
struct ValueOperation {
    let store: UInt32
    let id: String
    let change: ValueChange

    enum Tag: UInt8 {
        case remove = 0, setString = 1, patch = 2, putFields = 3, removeFields = 4, setDeadline = 5, rename = 6
    }

    /// Passes over an operation, the common ones without a copy.
    static func skip(in reader: inout ByteReader) throws(ByteReader.Problem) {
        var ahead = reader
        _ = try (ahead.readVarint(), ahead.readRun())
        switch Tag(rawValue: try ahead.read()) {
        case .setString: _ = try ahead.readRun()
        case .putFields:
            _ = try ahead.read(UInt8.self)
            for _ in try ahead.readIndices() { _ = try (ahead.readRun(), ahead.readRun()) }
        default:
            ahead = reader
            _ = try ValueOperation(from: &ahead)
        }
        reader = ahead
    }
}

extension ValueOperation: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(store))
        writer.writeRun(id)
        switch change {
        case .remove: writer.write(Tag.remove.rawValue)
        case .setString(let bytes):
            writer.write(Tag.setString.rawValue)
            writer.writeRun(bytes)
        case .patch(let offset, let bytes):
            writer.write(Tag.patch.rawValue)
            writer.writeCount(offset)
            writer.writeRun(bytes)
        case .putFields(let kind, let fields):
            writer.write(Tag.putFields.rawValue)
            writer.write(kind.rawValue)
            fields.write(to: &writer)
        case .removeFields(let names):
            writer.write(Tag.removeFields.rawValue)
            writer.writeNames(names)
        case .setDeadline(let deadline):
            writer.write(Tag.setDeadline.rawValue)
            writer.writeOptional(deadline)
        case .rename(let id):
            writer.write(Tag.rename.rawValue)
            writer.writeRun(id)
        }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        store = UInt32(truncatingIfNeeded: try reader.readVarint())
        id = try reader.readString()
        switch Tag(rawValue: try reader.read()) {
        case .remove: change = .remove
        case .setString: change = .setString(try reader.readArray())
        case .patch: change = .patch(offset: try reader.readCount(atMost: 1 << 24), try reader.readArray())
        case .putFields:
            guard let kind = ValueKind(rawValue: try reader.read()), kind != .string else { throw .invalid("kind") }
            change = .putFields(kind, try reader.readValue())
        case .removeFields: change = .removeFields(try reader.readNames())
        case .setDeadline: change = .setDeadline(try reader.readOptionalTime())
        case .rename: change = .rename(to: try reader.readString())
        case nil: throw .invalid("change of a value")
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

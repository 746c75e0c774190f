import Leaderboards
import ShardModel

/// The types of Redis beside sorted sets. Stored, so never reuse a number.
package enum ValueKind: UInt8, Sendable {
    case string = 1
    case hash = 2
    case set = 3
}

/// A field of a hash with its value, or a member of a set with an empty one.
package struct ValueField: Hashable, Sendable {
    package var name: [UInt8]
    package var value: [UInt8]

    package init(_ name: [UInt8], _ value: [UInt8] = []) {
        self.name = name
        self.value = value
    }
}

/// The keys of the notes in which a value store has its values. Numbers are big-endian, so that they sort.
///
///   k  7 bytes the key's place in a scan, the key's id      its `ValueHead`
///   h  the same for a hidden key
///   e  varint a large value, u32 the field's place, its name   the field's value
///   x  u64 a deadline, the key's id                            nothing; not in a value store of one value
///   n                                                          varint visible keys, varint the next large value; 0 if absent
///   d  u8 a database from 1 on                                 u64 how many of the visible keys it has; 0 if absent
enum ValueNote {
    static let heads = [UInt8(ascii: "k")]
    static let hiddenHeads = [UInt8(ascii: "h")]
    static let deadlines = [UInt8(ascii: "x")]
    static let totals = [UInt8(ascii: "n")]

    static func keyCount(ofDatabase database: Int) -> [UInt8] { [UInt8(ascii: "d"), UInt8(database)] }

    static func head(of id: String) -> [UInt8] {
        var key = heads(from: LeaderboardKey(project: "", id: id).scanPlace, id: id)
        if LeaderboardKey.isHidden(id) { key[0] = hiddenHeads[0] }
        return key
    }

    static func heads(from place: UInt64, id: String = "") -> [UInt8] {
        var key: [UInt8] = []
        key.reserveCapacity(8 + id.utf8.count)
        let lead = UInt64(heads[0]) << 56 | min(place, 1 << 56 - 1)
        withUnsafeBytes(of: lead.bigEndian) { key += $0 }
        key += id.utf8
        return key
    }

    static func id(ofHead key: some Collection<UInt8>) -> String { String(decoding: key.dropFirst(8), as: UTF8.self) }

    static func fields(of number: UInt64) -> [UInt8] {
        var writer = ByteWriter(capacity: 16)
        writer.write(UInt8(ascii: "e"))
        writer.writeVarint(number)
        return writer.bytes
    }

    static func fields(of number: UInt64, from place: UInt32) -> [UInt8] {
        fields(of: number) + bytes(of: UInt64(place), count: 4)
    }

    /// Fields lie in the order of a hash, so that a number can be the cursor of a scan.
    static func field(_ name: [UInt8], of number: UInt64) -> [UInt8] {
        FixedWriter.with(capacity: name.count + 16) { key in
            name.withUnsafeBytes { write(field: $0, of: number, to: &key) }
            return Array(key.bytes)
        }
    }

    static func write(field name: Notes.Bytes, of number: UInt64, to key: inout FixedWriter) {
        key.write(UInt8(ascii: "e"))
        key.writeVarint(number)
        key.write(UInt32(truncatingIfNeeded: ContentHasher(seed: checksum(ofBuffer: name)).finalize().low).byteSwapped)
        key.write(bytes: name)
    }

    /// The first 8 bytes of a visible key's note.
    static func lead(ofHeadAt scanPlace: UInt64) -> UInt64 { UInt64(UInt8(ascii: "k")) << 56 | scanPlace }

    /// For a visible key.
    @inline(__always)
    static func write(headOf id: Notes.Bytes, at scanPlace: UInt64, to key: inout FixedWriter) {
        key.write(lead(ofHeadAt: scanPlace).byteSwapped)
        key.write(bytes: id)
    }

    static func write(deadline: Timestamp, of id: Notes.Bytes, to key: inout FixedWriter) {
        key.write(UInt8(ascii: "x"))
        key.write(UInt64(clamping: deadline.milliseconds).byteSwapped)
        key.write(bytes: id)
    }

    static func deadline(in key: some Collection<UInt8>) -> (time: Timestamp, id: String) {
        (
            Timestamp(milliseconds: Int64(clamping: number(in: key.dropFirst().prefix(8)))),
            String(decoding: key.dropFirst(9), as: UTF8.self)
        )
    }

    static func number(in bytes: some Sequence<UInt8>) -> UInt64 { bytes.reduce(0) { $0 << 8 | UInt64($1) } }

    static func bytes(of number: UInt64, count: Int) -> [UInt8] {
        (1...count).map { UInt8(truncatingIfNeeded: number >> UInt64(8 * (count - $0))) }
    }
}

/// A value store's note for a key:
///
///   u8      the kind; plus 64 if it is large, and 128 if it has a deadline
///   i64     the deadline
///   large:  varint its number, varint fields. Each field is a note of its own
///   else    up to the end: the string; or a run for the name and one for the value of each field, in the order of their coming
struct ValueHead {
    var kind: ValueKind
    var deadline: Timestamp?
    var large: (number: UInt64, count: Int)?
    var packed: [UInt8] = []

    /// Beyond these a hash or a set becomes large, and stays so. They decide what is stored, so they never change.
    static let packedCountMax = 128
    static let packedByteCountMax = 8192

    init(_ kind: ValueKind) { self.kind = kind }

    init?(_ bytes: UnsafeRawBufferPointer) {
        guard let view = ValueView(bytes) else { return nil }
        (kind, deadline, large, packed) = (view.kind, view.deadline, view.large, Array(view.packed))
    }

    var encoded: [UInt8] {
        packed.withUnsafeBytes { packed in
            ValueView(kind, deadline: deadline, large: large, packed: packed).withNote { Array($0.bytes) }
        }
    }
}

/// A `ValueHead` that doesn't own its bytes.
struct ValueView {
    var kind: ValueKind
    var deadline: Timestamp?
    var large: (number: UInt64, count: Int)?
    var packed: Notes.Bytes

    init(
        _ kind: ValueKind, deadline: Timestamp? = nil, large: (number: UInt64, count: Int)? = nil,
        packed: Notes.Bytes = Notes.Bytes(start: nil, count: 0)
    ) {
        (self.kind, self.deadline, self.large, self.packed) = (kind, deadline, large, packed)
    }

    @inline(__always)
    init?(_ bytes: Notes.Bytes) {
        var reader = ByteReader(bytes)
        do throws(ByteReader.Problem) {
            let flags: UInt8 = try reader.read()
            guard let kind = ValueKind(rawValue: flags & 63) else { return nil }
            self.kind = kind
            if flags & 128 != 0 { deadline = try reader.readTime() }
            if flags & 64 != 0 { large = (try reader.readVarint(), try reader.readCount()) }
            packed = Notes.Bytes(rebasing: bytes[reader.offset...])
        } catch {
            return nil
        }
    }

    /// Lends a writer that has the encoded note, and room for more bytes.
    @inline(__always)
    func withNote<Result>(room: Int = 0, _ body: (inout FixedWriter) -> Result) -> Result {
        FixedWriter.with(capacity: packed.count + room + 32) { note in
            note.write(kind.rawValue | (large == nil ? 0 : 64) | (deadline == nil ? 0 : 128))
            if let deadline { note.write(deadline.milliseconds) }
            if let large {
                note.writeVarint(large.number)
                note.writeVarint(UInt64(clamping: large.count))
            }
            note.write(bytes: packed)
            return body(&note)
        }
    }
}

extension ValueNote {
    static func validate(_ value: Notes.Bytes, forKey key: Notes.Bytes) throws(ByteReader.Problem) {
        if key.starts(with: heads) || key.starts(with: hiddenHeads) {
            if ValueHead(value) == nil { throw .invalid("head of a value") }
        } else if key.elementsEqual(totals) {
            var reader = ByteReader(value)
            _ = try (reader.readCount(), reader.readVarint())
        }
    }
}

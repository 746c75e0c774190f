package import Leaderboards

/// A property and its encoding, in a `ByteLayout`. A limit applies to reading.
///
/// It is a class because unspecialised code would look up the metadata of a generic struct for each access.
package final class ByteField<Root, Value, Path: KeyPath<Root, Value>> {
    package typealias Problem = ByteReader.Problem
    /// The encoding of an element, such as `.bytes(\.self)`.
    package typealias Encoding<Element> = ByteField<Element, Element, KeyPath<Element, Element>>

    let path: Path
    let write: (Root, inout ByteWriter) -> Void
    let read: (inout ByteReader) throws(Problem) -> Value

    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package init(
        _ path: Path, _ write: @escaping (inout ByteWriter, Value) -> Void,
        read: @escaping (inout ByteReader) throws(Problem) -> Value
    ) {
        self.path = path
        self.write = { write(&$1, $0[keyPath: path]) }
        self.read = read
    }

    /// The value's own layout. An array is a varint count, then its elements.
    package static func value(_ path: Path) -> ByteField where Value: ByteCoded {
        .init(path, { $1.write(to: &$0) }, read: { reader throws(Problem) in try reader.readValue() })
    }

    /// A flag, then the value if there is one. All optionals but counts and ranks have this form.
    package static func optional<Wrapped: ByteCoded>(_ path: Path) -> ByteField where Value == Wrapped? {
        optional(path, of: .value(\.self))
    }

    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package static func optional<Wrapped>(_ path: Path, of wrapped: Encoding<Wrapped>) -> ByteField
    where Value == Wrapped? {
        .init(path) { writer, value in
            writer.write(flag: value != nil)
            if let value { wrapped.write(value, &writer) }
        } read: { reader throws(Problem) in
            try reader.readFlag() ? wrapped.read(&reader) : nil
        }
    }

    /// One byte, 0 or 1.
    package static func flag(_ path: Path) -> ByteField where Value == Bool {
        .init(path, { $0.write(flag: $1) }, read: { reader throws(Problem) in try reader.readFlag() })
    }

    /// Little-endian, in the width of its type.
    package static func fixed(_ path: Path) -> ByteField where Value: FixedWidthInteger {
        .init(path, { $0.write($1) }, read: { reader throws(Problem) in try reader.read() })
    }

    /// A varint.
    package static func count(_ path: Path, atMost limit: Int = 1 << 40) -> ByteField where Value == Int {
        .init(path, { $0.writeCount($1) }, read: { reader throws(Problem) in try reader.readCount(atMost: limit) })
    }

    /// A varint: one more than the number, or 0.
    package static func optionalCount(_ path: Path) -> ByteField where Value == Int? {
        .init(path, { $0.writeOptional(count: $1) }, read: { reader throws(Problem) in try reader.readOptionalCount() })
    }

    /// A varint.
    package static func rank(_ path: Path) -> ByteField where Value == Rank {
        .init(path, { $0.writeCount($1.number) }, read: { reader throws(Problem) in Rank(try reader.readCount()) })
    }

    /// A varint, 0 for none.
    package static func optionalRank(_ path: Path) -> ByteField where Value == Rank? {
        .init(path, { $0.writeOptional($1) }, read: { reader throws(Problem) in try reader.readOptionalRank() })
    }

    /// Milliseconds as i64.
    package static func time(_ path: Path) -> ByteField where Value == Timestamp {
        .init(path, { $0.write($1.milliseconds) }, read: { reader throws(Problem) in try reader.readTime() })
    }

    package static func optionalTime(_ path: Path) -> ByteField where Value == Timestamp? {
        .init(path, { $0.writeOptional($1) }, read: { reader throws(Problem) in try reader.readOptionalTime() })
    }

    /// A varint length, then UTF-8.
    package static func text(_ path: Path) -> ByteField where Value == String {
        .init(path, { $0.writeRun($1) }, read: { reader throws(Problem) in try reader.readString() })
    }

    package static func optionalText(_ path: Path) -> ByteField where Value == String? {
        .init(path, { $0.writeOptional($1) }, read: { reader throws(Problem) in try reader.readOptionalString() })
    }

    package static func texts(_ path: Path) -> ByteField where Value == [String] {
        .init(path, { $0.writeRuns($1) }, read: { reader throws(Problem) in try reader.readStrings() })
    }

    /// A varint length, then the bytes.
    package static func bytes(_ path: Path) -> ByteField where Value == [UInt8] {
        .init(path, { $0.writeRun($1) }, read: { reader throws(Problem) in try reader.readArray() })
    }

    package static func optionalBytes(_ path: Path) -> ByteField where Value == [UInt8]? {
        .init(path, { $0.writeOptional($1) }, read: { reader throws(Problem) in try reader.readOptionalArray() })
    }

    /// The raw value, in one byte.
    package static func enumCase(_ path: Path) -> ByteField where Value: RawRepresentable<UInt8> {
        .init(path) {
            $0.write($1.rawValue)
        } read: { reader throws(Problem) in
            guard let value = Value(rawValue: try reader.read()) else { throw .invalid("\(Value.self)") }
            return value
        }
    }

    /// The raw value, as text.
    package static func caseName(_ path: Path) -> ByteField where Value: RawRepresentable<String> {
        .init(path) {
            $0.writeRun($1.rawValue)
        } read: { reader throws(Problem) in
            guard let value = Value(rawValue: try reader.readString()) else { throw .invalid("\(Value.self)") }
            return value
        }
    }

    /// A position as u64. Its own layout is a varint.
    package static func fixedPosition(_ path: Path) -> ByteField where Value == LogPosition {
        .init(path, { $0.write($1.value) }, read: { reader throws(Problem) in LogPosition(try reader.read()) })
    }

    /// A varint that fits its type.
    package static func varint(_ path: Path) -> ByteField where Value: UnsignedInteger {
        .init(path) {
            $0.writeVarint(UInt64($1))
        } read: { reader throws(Problem) in
            guard let value = Value(exactly: try reader.readVarint()) else { throw .invalid("varint") }
            return value
        }
    }

    /// A varint count, then the elements.
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package static func list<Element>(
        _ path: Path, of element: Encoding<Element>, atMost limit: Int = 1 << 30
    ) -> ByteField where Value == [Element] {
        .init(path) { writer, values in
            writer.writeCount(values.count)
            for value in values { element.write(value, &writer) }
        } read: { reader throws(Problem) in
            var values: [Element] = []
            for _ in 0..<(try reader.readCount(atMost: limit)) { values.append(try element.read(&reader)) }
            return values
        }
    }

    package static func list<Element: ByteCoded>(_ path: Path, atMost limit: Int) -> ByteField
    where Value == [Element] {
        list(path, of: .value(\.self), atMost: limit)
    }

    /// A varint count, then each key and its value, in the order of the keys.
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package static func dictionary<Key: Comparable, Element>(
        _ path: Path, _ keys: Encoding<Key>, _ elements: Encoding<Element>
    ) -> ByteField where Value == [Key: Element] {
        .init(path) { writer, values in
            writer.writeCount(values.count)
            for (key, element) in values.sorted(by: { $0.key < $1.key }) {
                keys.write(key, &writer)
                elements.write(element, &writer)
            }
        } read: { reader throws(Problem) in
            var values: Value = [:]
            for _ in try reader.readIndices() {
                let key = try keys.read(&reader)
                values[key] = try elements.read(&reader)
            }
            return values
        }
    }
}

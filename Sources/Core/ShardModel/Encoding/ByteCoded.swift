/// A value with a layout in bytes. Reading any bytes ends with a value or a problem.
package protocol ByteCoded: Sendable {
    func write(to writer: inout ByteWriter)
    init(from reader: inout ByteReader) throws(ByteReader.Problem)
}

extension ByteCoded {
    package var encoded: [UInt8] {
        var writer = ByteWriter()
        write(to: &writer)
        return writer.bytes
    }

    /// Throws if bytes are left over.
    package static func decode(_ bytes: [UInt8]) throws(ByteReader.Problem) -> Self {
        let result = bytes.withUnsafeBytes { bytes -> Result<Self, ByteReader.Problem> in
            var reader = ByteReader(bytes)
            do throws(ByteReader.Problem) {
                let message = try Self(from: &reader)
                guard reader.isAtEnd else { throw .invalid("bytes left over") }
                return .success(message)
            } catch {
                return .failure(error)
            }
        }
        return try result.get()
    }
}

// A list: varint how many, then each.
extension Array: ByteCoded where Element: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeCount(count)
        for element in self { element.write(to: &writer) }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self = []
        for _ in try reader.readIndices() { append(try Element(from: &reader)) }
    }
}

// An optional value: u8 1 and the value, or 0.
extension ByteWriter {
    package mutating func writeOptional(value: (some ByteCoded)?) {
        write(flag: value != nil)
        value?.write(to: &self)
    }
}

extension ByteReader {
    package mutating func readValue<Value: ByteCoded>() throws(Problem) -> Value { try Value(from: &self) }

    package mutating func readOptionalValue<Value: ByteCoded>() throws(Problem) -> Value? {
        try readFlag() ? try Value(from: &self) : nil
    }
}

package import ShardModel

/// A message between nodes, in bytes. Each layout is documented with its message. It belongs to version 1 of the
/// protocol, and never changes within it.
package typealias PeerMessage = ByteCoded

/// The result of a call:
///
///   u8      0, then the answer; or 1, then a service error
package struct PeerAnswer<Value: PeerMessage>: PeerMessage {
    package var result: Result<Value, ServiceError>

    package init(_ result: Result<Value, ServiceError>) { self.result = result }

    package init(_ body: () async throws(ServiceError) -> Value) async {
        do throws(ServiceError) { result = .success(try await body()) } catch { result = .failure(error) }
    }

    package func write(to writer: inout ByteWriter) {
        switch result {
        case .success(let value): writer.write(tag: 0, value)
        case .failure(let error): writer.write(tag: 1, error)
        }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        switch try reader.read(UInt8.self) {
        case 0: result = .success(try Value(from: &reader))
        case 1: result = .failure(try ServiceError(from: &reader))
        default: throw .invalid("answer")
        }
    }
}

/// An empty answer.
package struct PeerNothing: PeerMessage, Hashable {
    package init() {}
    package func write(to writer: inout ByteWriter) {}
    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {}
}

extension Bool: PeerMessage {
    package func write(to writer: inout ByteWriter) { writer.write(flag: self) }
    package init(from reader: inout ByteReader) throws(ByteReader.Problem) { self = try reader.readFlag() }
}

/// Opaque bytes.
package struct PeerBytes: Hashable, FieldCoded {
    package let bytes: [UInt8]

    package init(_ bytes: [UInt8]) { self.bytes = bytes }

    package static let layout = Layout(Self.init, .bytes(\.bytes))
}

/// A list:
///
///   varint  how many, then each
package struct PeerList<Element: PeerMessage>: PeerMessage {
    package var elements: [Element]

    package init(_ elements: [Element]) { self.elements = elements }

    package func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(elements.count))
        for element in elements { element.write(to: &writer) }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        elements = []
        for _ in 0..<(try reader.readCount(atMost: 1 << 24)) { elements.append(try Element(from: &reader)) }
    }
}

// A case of an enumeration: u8 its tag, then its first value.
extension ByteWriter {
    mutating func write(tag: UInt8, _ value: some PeerMessage = PeerNothing()) {
        write(tag)
        value.write(to: &self)
    }

    mutating func write(tag: UInt8, _ text: String) {
        write(tag)
        writeRun(text)
    }

    mutating func write(tag: UInt8, count: Int) {
        write(tag)
        writeCount(count)
    }
}

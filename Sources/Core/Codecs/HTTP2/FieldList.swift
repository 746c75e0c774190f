internal import NIOCore

/// Header fields as bytes, in memory that is reused for the next message.
package struct FieldList {
    private var bytes = ByteBuffer()
    private var lengths: [(name: Int, value: Int)] = []

    package init() {}

    package mutating func append(_ name: UnsafeRawBufferPointer, _ value: UnsafeRawBufferPointer) {
        unsafe bytes.writeBytes(name)
        unsafe bytes.writeBytes(value)
        lengths.append((name.count, value.count))
    }

    package mutating func append(_ name: String, _ value: String) {
        lengths.append((bytes.writeString(name), bytes.writeString(value)))
    }

    package mutating func removeAll() {
        bytes.recycle()
        lengths.removeAll(keepingCapacity: true)
    }

    /// The pointers are valid until the list changes.
    package func visit(_ body: (_ name: UnsafeRawBufferPointer, _ value: UnsafeRawBufferPointer) -> Void) {
        unsafe bytes.withUnsafeReadableBytes { bytes in
            guard var next = bytes.baseAddress else { return }
            for (name, value) in lengths {
                unsafe body(.init(start: next, count: name), .init(start: next + name, count: value))
                unsafe next += name + value
            }
        }
    }
}

extension ByteBuffer {
    /// Empties the buffer. It keeps only a little memory, since there are several for each stream of each connection.
    mutating func recycle() {
        if storageCapacity > 2048 { self = ByteBuffer() } else if writerIndex > 0 { clear() }
    }
}

extension UnsafeRawBufferPointer {
    func spells(_ text: StaticString) -> Bool {
        unsafe count == text.utf8CodeUnitCount
            && elementsEqual(UnsafeRawBufferPointer(start: text.utf8Start, count: count))
    }
}

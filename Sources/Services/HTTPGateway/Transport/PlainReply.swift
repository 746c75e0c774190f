import NIOCore

extension ByteBuffer {
    /// Writes a reply as HTTP/1.1.
    mutating func write(_ reply: Reply, date: UnsafeRawBufferPointer, isLast: Bool) {
        var counter = ByteCounter()
        counter.write(reply, date: date, isLast: isLast)
        writeWithUnsafeMutableBytes(minimumWritableBytes: counter.count) { memory in
            var copier = ByteCopier(next: memory.baseAddress!)
            copier.write(reply, date: date, isLast: isLast)
            return counter.count
        }
    }
}

/// A reply is measured and then copied by the same code, so the copy needs no checks.
private protocol PlainWriter: FieldWriter {
    mutating func append(_ bytes: UnsafeRawBufferPointer)
}

extension PlainWriter {
    @inline(__always)
    mutating func write(_ reply: Reply, date: UnsafeRawBufferPointer, isLast: Bool) {
        append(text: "HTTP/1.1 200 OK\r\n")
        reply.writeFields(to: &self)
        write("Date", date)
        if isLast { append(text: "connection: close\r\n") }
        append(text: "\r\n")
        append(reply.body)
    }

    @inline(__always)
    mutating func write(_ name: StaticString, _ value: UnsafeRawBufferPointer) {
        append(text: name)
        append(text: ": ")
        append(value)
        append(text: "\r\n")
    }

    @inline(__always)
    private mutating func append(text: StaticString) { append(text.bytes) }
}

private struct ByteCounter: PlainWriter {
    var count = 0

    @inline(__always)
    mutating func append(_ bytes: UnsafeRawBufferPointer) { count &+= bytes.count }
}

private struct ByteCopier: PlainWriter {
    var next: UnsafeMutableRawPointer

    @inline(__always)
    mutating func append(_ bytes: UnsafeRawBufferPointer) {
        guard let source = bytes.baseAddress else { return }
        next.copyMemory(from: source, byteCount: bytes.count)
        next += bytes.count
    }
}

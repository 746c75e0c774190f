/// Encodes replies as HTTP/1.1. One serves all connections of an event loop.
struct PlainReply: ~Copyable, FieldWriter {
    private var store = ByteStore()

    /// The result is valid until the next call.
    mutating func encode(_ reply: Reply, date: UnsafeRawBufferPointer, isLast: Bool) -> UnsafeRawBufferPointer {
        store.removeAll(keepingAtMost: 64 << 10)
        if reply.isOverload {
            store.append("HTTP/1.1 503 Service Unavailable\r\n")
        } else {
            store.append("HTTP/1.1 200 OK\r\n")
        }
        reply.writeFields(to: &self)
        write("Date", date)
        if isLast { store.append("connection: close\r\n") }
        store.append("\r\n")
        store.append(reply.body)
        return store.bytes
    }

    @inline(__always)
    mutating func write(_ name: StaticString, _ value: UnsafeRawBufferPointer) {
        store.append(name)
        store.append(": ")
        store.append(value)
        store.append("\r\n")
    }
}

/// One pass over bytes that arrive in chunks. It holds only those that were requested and not yet consumed.
final class ByteStream {
    static let chunkByteCount = 64 << 10

    /// Nil after the last chunk.
    private var produce: (() throws -> [UInt8]?)?
    private var buffer: [UInt8] = []
    private var start = 0

    /// - Parameter produce: returns the next chunk, or nil at the end
    init(_ produce: @escaping () throws -> [UInt8]?) { self.produce = produce }

    /// The next `count` bytes, or fewer at the end.
    func peek(_ count: Int) throws -> ArraySlice<UInt8> {
        while buffer.count - start < count, let produce {
            if start > buffer.count / 2 {
                buffer.removeFirst(start)
                start = 0
            }
            if let chunk = try produce() { buffer += chunk } else { self.produce = nil }
        }
        return buffer[start..<min(buffer.count, start + count)]
    }

    /// Precondition: `peek` has returned that many.
    func consume(_ count: Int) { start += count }

    func next() throws -> [UInt8]? {
        let chunk = Array(try peek(Self.chunkByteCount))
        consume(chunk.count)
        return chunk.isEmpty ? nil : chunk
    }
}

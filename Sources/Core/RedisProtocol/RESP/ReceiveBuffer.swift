internal import NIOCore

/// Received bytes that haven't been parsed yet, in one contiguous buffer.
///
/// Usually everything has been parsed, and the next buffer is taken over without a copy. An incomplete rest is moved to
/// a buffer of its own, so that the memory of the commands before it can be released; from there it grows by doubling.
struct ReceiveBuffer {
    private(set) var bytes = ByteBuffer()

    mutating func append(_ arrived: ByteBuffer) {
        if bytes.readableBytes == 0 {
            bytes = arrived
        } else if bytes.readerIndex > 0 {
            var joined = ByteBuffer()
            joined.reserveCapacity(bytes.readableBytes + arrived.readableBytes)
            joined.writeImmutableBuffer(bytes)
            joined.writeImmutableBuffer(arrived)
            bytes = joined
        } else {
            bytes.writeImmutableBuffer(arrived)
        }
    }

    /// Removes and returns the first `count` bytes, then skips `skipped` more.
    mutating func take(_ count: Int, thenSkip skipped: Int) -> ByteBuffer {
        let taken = bytes.readSlice(length: count)!
        consume(skipped)
        return taken
    }

    mutating func consume(_ count: Int) { bytes.moveReaderIndex(forwardBy: count) }

    /// Releases the buffer if all of it was consumed, so that the next read can reuse its memory.
    mutating func release() {
        if bytes.readableBytes == 0 { bytes = ByteBuffer() }
    }

    /// Overwrites the first unread bytes.
    mutating func overwrite(with replacement: [UInt8]) { bytes.setBytes(replacement, at: bytes.readerIndex) }
}

internal import CZlib
package import NIOCore

extension ByteBuffer {
    /// The readable bytes as one gzip member (RFC 1952). They stay readable.
    ///
    /// Uses the fastest level: it shrinks a leaderboard's JSON to a sixth, and the next useful level takes three times
    /// as long for a few percent.
    ///
    /// - Parameter level: 1 to 9. More is for what is packed once and sent often
    package func gzipped(level: Int32 = 1) -> ByteBuffer {
        // zlib keeps a pointer to the stream, so it must not move.
        let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
        unsafe stream.initialize(to: z_stream())
        unsafe precondition(zlib_deflate_start(stream, level, gzipWindowBits, 8) == Z_OK, "zlib has no memory")
        defer {
            unsafe deflateEnd(stream)
            unsafe stream.deallocate()
        }
        let countMax = unsafe Int(deflateBound(stream, UInt(readableBytes)))
        var output = ByteBuffer()
        unsafe withUnsafeReadableBytes { input in
            // zlib doesn't modify the input, but its type isn't const.
            unsafe stream.pointee.next_in = UnsafeMutablePointer(
                mutating: input.baseAddress?.assumingMemoryBound(to: UInt8.self))
            unsafe stream.pointee.avail_in = UInt32(input.count)
            unsafe output.writeWithUnsafeMutableBytes(minimumWritableBytes: countMax) { room in
                unsafe stream.pointee.next_out = room.baseAddress!.assumingMemoryBound(to: UInt8.self)
                unsafe stream.pointee.avail_out = UInt32(room.count)
                unsafe precondition(deflate(stream, Z_FINISH) == Z_STREAM_END, "deflateBound is a bound")
                return unsafe room.count - Int(stream.pointee.avail_out)
            }
        }
        return output
    }
}

/// The largest window. Adding 16 selects the gzip format.
let gzipWindowBits: Int32 = 15 + 16

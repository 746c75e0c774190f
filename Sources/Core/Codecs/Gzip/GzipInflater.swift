internal import CZlib
package import NIOCore

/// Unpacks a gzip stream piece by piece, within limits.
///
/// A few kilobytes of gzip can unpack to gigabytes. So the output comes in pieces of bounded size, and both limits are
/// checked after each. The ratio counts only beyond an allowance, since short repetitive inputs can legitimately shrink
/// a hundredfold.
///
/// Not thread-safe.
@safe package final class GzipInflater {
    package struct Limits: Sendable {
        /// Limit for all output.
        package var outputByteCountMax = 1 << 32
        /// Limit for output bytes per input byte, beyond the allowance. Deflate can reach 1032; lines of scores reach
        /// 20.
        package var ratioMax = 100
        package var allowance = 1 << 20

        package init() {}
    }

    package enum Failure: Error, Equatable {
        /// The input isn't gzip, has a wrong checksum, or has other data after its end.
        case malformed
        /// The input ends too early.
        case truncated
        /// The output exceeds the ratio.
        case ratio
        /// The output exceeds the size limit.
        case size
    }

    private let limits: Limits
    /// Allocated, since zlib keeps a pointer to it.
    private let stream: UnsafeMutablePointer<z_stream>
    private var input = ByteBuffer()
    private var inputByteCount = 0
    private var outputByteCount = 0
    /// The last member has ended, and no other has begun.
    private var isBetweenMembers = false
    /// The last piece was full, so zlib may have more output without further input.
    private var isMoreHeld = false

    package init(limits: Limits = Limits()) {
        self.limits = limits
        unsafe stream = .allocate(capacity: 1)
        unsafe stream.initialize(to: z_stream())
        unsafe precondition(zlib_inflate_start(stream, gzipWindowBits) == Z_OK, "zlib has no memory")
    }

    deinit {
        unsafe inflateEnd(stream)
        unsafe stream.deinitialize(count: 1)
        unsafe stream.deallocate()
    }

    /// Adds the next piece of input. Precondition: `next` has returned nil.
    package func append(_ piece: ByteBuffer) {
        precondition(input.readableBytes == 0)
        input = piece
        inputByteCount += piece.readableBytes
    }

    /// The next output, at most 64 KiB. Nil when more input is needed.
    package func next() throws(Failure) -> ByteBuffer? {
        while input.readableBytes > 0 || isMoreHeld {
            if isBetweenMembers {
                unsafe inflateReset(stream)
                isBetweenMembers = false
            }
            var output = ByteBuffer()
            let status = step(into: &output)
            isMoreHeld = status == Z_OK && output.readableBytes == pieceByteCount
            switch status {
            case Z_STREAM_END: isBetweenMembers = true
            case Z_OK: break
            // No progress was possible, and all input is consumed.
            case Z_BUF_ERROR where input.readableBytes == 0: break
            default: throw .malformed
            }
            outputByteCount += output.readableBytes
            if outputByteCount > limits.outputByteCountMax { throw .size }
            if outputByteCount - limits.allowance > inputByteCount * limits.ratioMax { throw .ratio }
            if output.readableBytes > 0 { return output }
        }
        return nil
    }

    /// Call at the end of the input.
    package func finish() throws(Failure) {
        if !isBetweenMembers { throw .truncated }
    }

    private func step(into output: inout ByteBuffer) -> Int32 {
        var status = Z_OK
        unsafe input.readWithUnsafeMutableReadableBytes { packed in
            unsafe stream.pointee.next_in = packed.baseAddress?.assumingMemoryBound(to: UInt8.self)
            unsafe stream.pointee.avail_in = UInt32(packed.count)
            unsafe output.writeWithUnsafeMutableBytes(minimumWritableBytes: pieceByteCount) { room in
                unsafe stream.pointee.next_out = room.baseAddress!.assumingMemoryBound(to: UInt8.self)
                unsafe stream.pointee.avail_out = UInt32(pieceByteCount)
                status = unsafe inflate(stream, Z_NO_FLUSH)
                return unsafe pieceByteCount - Int(stream.pointee.avail_out)
            }
            return unsafe packed.count - Int(stream.pointee.avail_in)
        }
        return status
    }
}

private let pieceByteCount = 64 << 10

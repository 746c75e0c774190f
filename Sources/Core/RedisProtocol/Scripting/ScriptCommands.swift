internal import NIOCore

/// Parses the commands that a script calls, and holds their replies. Its buffers are reused between commands.
final class ScriptCommands {
    private static let keptBytesMax = 64 << 10

    private let batch = CommandBatch()
    private var request = ByteBuffer()
    private var reply = ReplyWriter()

    /// - Returns: the reply, valid until the next call. Empty if the script must stop.
    func run(
        _ command: UnsafeRawBufferPointer, _ version: ProtocolVersion,
        with call: (CommandArguments, inout ReplyWriter) -> Bool
    ) -> UnsafeRawBufferPointer {
        defer { batch.removeAll(keepingCapacity: true) }
        request.clear()
        unsafe request.writeBytes(command)
        reply.buffer.clear()
        reply.version = version
        var parser = CommandParser()
        parser.append(request)
        if (try? parser.next(into: batch)) != true || !call(batch[0], &reply) { reply.buffer.clear() }
        return unsafe reply.buffer.withUnsafeReadableBytes { unsafe $0 }
    }

    func releaseLargeBuffers() {
        if request.capacity > Self.keptBytesMax { request = ByteBuffer() }
        if reply.buffer.capacity > Self.keptBytesMax { reply = ReplyWriter() }
    }
}

internal import NIOCore

/// Bounds the total size of replies that are sent together: those of a transaction, or of a command's pieces.
///
/// Beyond the limit, reads get an error. Writes still run, because a transaction must stay whole. Their replies may be the
/// only copy of what they removed, so the long ones are dropped only beyond twice the limit.
struct ReplyAllowance {
    private let byteCountMax: Int
    private var keptByteCount = 0
    private var isUsedUp = false

    /// An error in its place would save nothing.
    private static let tinyByteCountMax = 64
    /// Such a reply costs about as much as queuing its command did.
    private static let shortByteCountMax = 1024

    init(byteCountMax: Int) { self.byteCountMax = byteCountMax }

    /// Doesn't call `run` for a read that would be refused anyway.
    mutating func reply(to command: PreparedCommand, _ run: () -> ByteBuffer) -> ByteBuffer {
        isUsedUp && !command.isWrite ? ByteBuffer(.replyTooLong(byteCountMax)) : admit(run(), to: command)
    }

    /// Returns the reply, or an error in its place.
    mutating func admit(_ reply: ByteBuffer, to command: PreparedCommand) -> ByteBuffer {
        guard let error = refusal(ofByteCount: reply.readableBytes, isWrite: command.isWrite) else { return reply }
        guard command.isScript else { return ByteBuffer(error) }
        // The script has run, so its commands are charged and its messages are published.
        var (reply, receipt, replacement) = (reply, ScriptReceipt(), ByteBuffer())
        receipt.collect(from: &reply)
        receipt.write(to: &replacement)
        replacement.writeImmutableBuffer(ByteBuffer(error))
        return replacement
    }

    /// Counts a reply, or returns the error that replaces it. The first is subject only to the limits of its command.
    mutating func refusal(ofByteCount count: Int, isWrite: Bool) -> CommandError? {
        let total = keptByteCount + count
        if keptByteCount > 0, count > Self.tinyByteCountMax {
            if total > byteCountMax { isUsedUp = true }
            if isUsedUp, !isWrite { return .replyTooLong(byteCountMax) }
            if total > 2 * byteCountMax, count > Self.shortByteCountMax { return .replyDropped }
        }
        keptByteCount = total
        return nil
    }
}

extension CommandError {
    fileprivate static let replyDropped = CommandError(
        "ERR the command has run, but the transaction's replies are too long to include its own: split the transaction")
}

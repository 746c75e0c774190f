package import NIOCore

/// Splits a client's bytes into commands, multibulk (`*2\r\n$3\r\nGET\r\n…`) or inline (`GET name`), without any I/O.
///
/// Arguments aren't copied: a batch refers to their places in the buffer. An incomplete command waits for more bytes
/// together with the state of the scanner, so nothing is read twice. Announced lengths reserve no memory.
///
/// As in Redis, a header line ends with `\r` and any byte, an argument is followed by any two bytes, and `*0`, `*-1`
/// and empty lines are ignored. Unlike Redis, NUL is an ordinary byte, and the length limit of a line doesn't depend on
/// how it arrives.
package struct CommandParser: Sendable {
    package var limits: Limits
    private var received = ReceiveBuffer()
    private var scanner = CommandScanner()
    private var failure: ProtocolError?

    package init(limits: Limits = Limits()) { self.limits = limits }

    /// Adds received bytes. Call `next(into:)` until it returns false before adding more: nothing else limits the size
    /// of this buffer.
    package mutating func append(_ bytes: ByteBuffer) { received.append(bytes) }

    /// Replaces the contents of `batch` by the complete commands, up to `commandsPerBatch`.
    ///
    /// While `isAuthenticated` is false, returns one command at a time, because that may change the limits.
    /// - Returns: false if there is no complete command yet
    /// - Throws: the first violation, on every later call, too. `batch` then contains the commands before it, which are
    ///   still to be run.
    package mutating func next(into batch: CommandBatch) throws(ProtocolError) -> Bool {
        batch.removeAll(keepingCapacity: true)
        if let failure { throw failure }
        if received.bytes.readableBytes == 0 { return false }
        let first = received.bytes.readerIndex
        defer {
            batch.refer(to: received.bytes, from: first)
            received.release()
        }
        let countMax = limits.isAuthenticated ? limits.commandsPerBatch : 1
        do {
            while true {
                takeWholeCommands(into: batch, countMax: countMax, first: first)
                guard batch.count < countMax, received.bytes.readableBytes > 0, try scanCommand() else { break }
                finishCommand(of: batch, first: first)
            }
        } catch {
            failure = error
            throw error
        }
        return !batch.isEmpty
    }

    /// Number of bytes of an incomplete command.
    package var pendingByteCount: Int { received.bytes.readableBytes }
    /// Memory reserved for incomplete commands.
    var reservedByteCount: Int { received.bytes.capacity }

    /// Takes complete commands in the usual form, which nearly all have, in one pass over the bytes.
    private mutating func takeWholeCommands(into batch: CommandBatch, countMax: Int, first: Int) {
        guard limits.isAuthenticated, scanner.isAtStart, batch.count < countMax else { return }
        let shift = received.bytes.readerIndex - first
        let taken = unsafe received.bytes.withUnsafeReadableBytes { bytes in
            unsafe batch.appendWholeCommands(of: bytes, countMax: countMax, shiftedBy: shift, limits)
        }
        received.consume(taken)
    }

    private mutating func scanCommand() throws(ProtocolError) -> Bool {
        let bytes = received.bytes
        return try scanner.scan(bytes.readableBytesUInt8Span, limits)
    }

    private mutating func finishCommand(of batch: CommandBatch, first: Int) {
        if !scanner.rewritten.isEmpty { received.overwrite(with: scanner.rewritten) }
        if !scanner.arguments.isEmpty {
            batch.append(scanner.arguments, shiftedBy: received.bytes.readerIndex - first)
        }
        received.consume(scanner.position)
        scanner.reset()
    }
}

extension CommandParser {
    /// Limits for clients. Exceeding one is a `ProtocolError`.
    package struct Limits: Sendable, Hashable {
        /// Maximum length of an inline command or header line, without the line end.
        package var inlineBytesMax = 64 << 10
        /// Maximum number of arguments, including the command's name.
        package var argumentCountMax = 1 << 20
        /// Maximum length of one argument.
        package var bulkBytesMax = 64 << 20
        /// Maximum length of a whole command as sent. Below 2 GiB, so that every place fits in a `ByteBuffer`.
        package var commandBytesMax = 256 << 20
        /// Maximum number of commands per batch, at least 1.
        package var commandsPerBatch = 1024
        /// If false, commands are limited to 10 arguments of 16 KiB.
        package var isAuthenticated = true

        package init() {}

        static let unauthenticatedArgumentCountMax = 10
        static let unauthenticatedBulkBytesMax = 16 << 10
    }
}

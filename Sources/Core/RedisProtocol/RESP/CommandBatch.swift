package import NIOCore

/// Commands that arrived together: one buffer, and one list with the places of all arguments.
///
/// Reused for each read, so that a command costs no allocation. A class, so that passing it on copies nothing. Used on
/// its connection's event loop only, which makes it Sendable.
/// Invariant: every place lies within the readable bytes of `buffer`; `argumentEnds` doesn't decrease.
package final class CommandBatch: @unchecked Sendable {
    private var buffer = ByteBuffer()
    var arguments: [ArgumentRange] = []
    /// For each command, the end of its part of `arguments`.
    var argumentEnds: [Int] = []

    package init() {}

    /// For commands that were parsed elsewhere and refer to these bytes.
    package init(bytes: ByteBuffer) { buffer = bytes }

    package var count: Int { argumentEnds.count }
    package var isEmpty: Bool { argumentEnds.isEmpty }
    package var indices: Range<Int> { argumentEnds.indices }

    /// Calls `body` with the bytes of all commands and the places of their arguments.
    @unsafe package func withContents<Result>(
        _ body: (UnsafeRawBufferPointer, BatchContents) throws -> Result
    ) rethrows -> Result {
        defer { withExtendedLifetime(self) {} }
        return try unsafe body(bytes, contents)
    }

    /// The bytes of all commands. Valid until the batch changes.
    @unsafe package var bytes: UnsafeRawBufferPointer { unsafe buffer.withUnsafeReadableBytes { unsafe $0 } }

    /// The places of their arguments. Valid until the batch changes.
    @unsafe package var contents: BatchContents {
        unsafe BatchContents(
            arguments: arguments.withUnsafeBufferPointer { unsafe $0 },
            ends: argumentEnds.withUnsafeBufferPointer { unsafe $0 })
    }

    package subscript(index: Int) -> CommandArguments {
        let start = index == 0 ? 0 : argumentEnds[index - 1]
        return CommandArguments(buffer: buffer, arguments: arguments[start..<argumentEnds[index]])
    }

    /// Makes room for commands of the usual length, in a batch that isn't reused.
    package func reserve(commandCount: Int) {
        arguments.reserveCapacity(4 * commandCount)
        argumentEnds.reserveCapacity(commandCount)
    }

    /// Releases the commands and their buffer.
    package func removeAll(keepingCapacity: Bool = false) {
        if isEmpty, keepingCapacity, arguments.capacity <= Self.keptCapacityMax { return }
        buffer = ByteBuffer()
        let keepsCapacity = keepingCapacity && arguments.capacity <= Self.keptCapacityMax
        arguments.removeAll(keepingCapacity: keepsCapacity)
        argumentEnds.removeAll(keepingCapacity: keepingCapacity)
    }

    /// Larger arrays are released, so that one huge batch doesn't hold memory forever.
    private static let keptCapacityMax = 1 << 16
}

extension CommandBatch {
    func append(_ command: [ArgumentRange], shiftedBy distance: Int) {
        for argument in command {
            arguments.append(ArgumentRange(start: Int(argument.start) + distance, count: Int(argument.count)))
        }
        argumentEnds.append(arguments.count)
    }

    /// Places count from `index` of `buffer`.
    func refer(to buffer: ByteBuffer, from index: Int) {
        if isEmpty { return }
        self.buffer = buffer
        self.buffer.moveReaderIndex(to: index)
    }
}

/// The places of the commands' arguments in the buffer.
@unsafe @usableFromInline package struct BatchContents {
    @usableFromInline let arguments: UnsafeBufferPointer<ArgumentRange>
    @usableFromInline let ends: UnsafeBufferPointer<Int>

    /// The bytes of a short command that was sent as an array of bulk strings, from the first byte to the end of the
    /// last line. Nil if it may have been sent in another form.
    package func wholeRange(of index: Int, in bytes: UnsafeRawBufferPointer) -> Range<Int>? {
        let arguments = unsafe self[index]
        // At this distance, there can only be a bulk header between two arguments.
        for next in 1..<max(arguments.count, 1) {
            guard
                let distance = unsafe headerByteCount(ofBulk: arguments[next]),
                unsafe arguments[next].range.lowerBound == arguments[next - 1].range.upperBound + 2 + distance,
                unsafe bytes[arguments[next].range.lowerBound - distance] == UInt8(ascii: "$")
            else { return nil }
        }
        guard 1...9 ~= arguments.count, let distance = unsafe headerByteCount(ofBulk: arguments[0]) else { return nil }
        let start = unsafe arguments[0].range.lowerBound - distance - 4
        let end = unsafe arguments[arguments.count - 1].range.upperBound + 2
        guard start >= 0, end <= bytes.count, unsafe bytes[start] == UInt8(ascii: "*"),
            unsafe bytes[start + 1] == UInt8(ascii: "0") + UInt8(arguments.count),
            unsafe bytes[start + 2] == .carriageReturn, unsafe bytes[start + 3] == .lineFeed,
            unsafe bytes[start + 4] == UInt8(ascii: "$"), unsafe bytes[end - 2] == .carriageReturn,
            unsafe bytes[end - 1] == .lineFeed
        else { return nil }
        return start..<end
    }

    private func headerByteCount(ofBulk argument: ArgumentRange) -> Int? {
        switch argument.count {
        case 0..<10: 4
        case 10..<100: 5
        case 100..<1000: 6
        default: nil
        }
    }

    /// The arguments of one command.
    @inlinable @inline(__always)
    package subscript(index: Int) -> UnsafeBufferPointer<ArgumentRange> {
        let start = unsafe index == 0 ? 0 : ends[index - 1]
        return unsafe UnsafeBufferPointer(rebasing: arguments[start..<ends[index]])
    }
}

/// The place of an argument in bytes. Half the size of a `Range<Int>`.
@usableFromInline package struct ArgumentRange: Sendable, Hashable {
    @usableFromInline package let start: UInt32
    @usableFromInline package let count: UInt32

    @inlinable package init(start: Int, count: Int) {
        self.start = UInt32(start)
        self.count = UInt32(count)
    }

    @inlinable package static var none: ArgumentRange { ArgumentRange(start: 0, count: 0) }

    @inlinable @inline(__always)
    package var range: Range<Int> { Int(start)..<(Int(start) + Int(count)) }
}

extension CommandBatch {
    /// Appends the complete and well-formed commands at the start of `bytes`. Returns how many bytes they
    /// take. The scanner handles the rest: it knows whether something is wrong or just missing.
    ///
    /// - Parameter shift: added to every place
    @unsafe func appendWholeCommands(
        of bytes: UnsafeRawBufferPointer, countMax: Int, shiftedBy shift: Int, _ limits: CommandParser.Limits
    ) -> Int {
        var taken = 0
        while count < countMax, taken < bytes.count {
            let end =
                if unsafe bytes[taken] == UInt8(ascii: "*") {
                    unsafe appendCommand(of: bytes, from: taken, shiftedBy: shift, limits)
                } else {
                    unsafe appendLine(of: bytes, from: taken, shiftedBy: shift, limits)
                }
            guard let end else { break }
            taken = end
        }
        return taken
    }

    /// Returns the end of the command at `start`, or nil if it wasn't appended.
    @inline(__always)
    private func appendCommand(
        of bytes: UnsafeRawBufferPointer, from start: Int, shiftedBy shift: Int, _ limits: CommandParser.Limits
    ) -> Int? {
        var position = start
        guard let argumentCount = unsafe Self.header(UInt8(ascii: "*"), in: bytes, at: &position),
            1...limits.argumentCountMax ~= argumentCount
        else { return nil }
        let argumentsBefore = arguments.count
        for _ in 0..<argumentCount {
            guard let length = unsafe Self.header(UInt8(ascii: "$"), in: bytes, at: &position),
                length <= limits.bulkBytesMax, bytes.count - position >= length + 2
            else {
                arguments.removeLast(arguments.count - argumentsBefore)
                return nil
            }
            arguments.append(ArgumentRange(start: position + shift, count: length))
            position += length + 2
        }
        guard position - start <= limits.commandBytesMax else {
            arguments.removeLast(arguments.count - argumentsBefore)
            return nil
        }
        argumentEnds.append(arguments.count)
        return position
    }

    /// The same for an inline command without quotes, tabs or other control characters.
    private func appendLine(
        of bytes: UnsafeRawBufferPointer, from start: Int, shiftedBy shift: Int, _ limits: CommandParser.Limits
    ) -> Int? {
        let (argumentsBefore, end) = (arguments.count, min(bytes.count, start + limits.inlineBytesMax + 1))
        var position = start
        while case let stop = unsafe Self.endOfWord(in: bytes, from: position, to: end), stop < end {
            if stop > position { arguments.append(ArgumentRange(start: position + shift, count: stop - position)) }
            position = stop + 1
            let byte = unsafe bytes[stop]
            if byte == UInt8(ascii: " ") || byte == .carriageReturn { continue }
            guard byte == .lineFeed, arguments.count > argumentsBefore else { break }
            argumentEnds.append(arguments.count)
            return position
        }
        arguments.removeLast(arguments.count - argumentsBefore)
        return nil
    }

    /// The place of the first byte below `(`, or `end`. White space and quotes are among those bytes.
    @inline(__always)
    private static func endOfWord(in bytes: UnsafeRawBufferPointer, from start: Int, to end: Int) -> Int {
        var index = start
        while index &+ 8 <= end {
            let word = unsafe UInt64(littleEndian: bytes.loadUnaligned(fromByteOffset: index, as: UInt64.self))
            let below = (word &- 0x2828_2828_2828_2828) & ~word & 0x8080_8080_8080_8080
            if below != 0 { return index &+ below.trailingZeroBitCount / 8 }
            index &+= 8
        }
        while index < end, unsafe bytes[index] >= UInt8(ascii: "(") { index &+= 1 }
        return index
    }

    /// Reads one multibulk command without a batch, and moves `position` past it. Nil if `arguments` is too short for it.
    @unsafe package static func readCommand(
        in bytes: UnsafeRawBufferPointer, at position: inout Int,
        into arguments: UnsafeMutableBufferPointer<ArgumentRange>, _ limits: CommandParser.Limits
    ) -> UnsafeBufferPointer<ArgumentRange>? {
        var end = position
        guard let count = unsafe header(UInt8(ascii: "*"), in: bytes, at: &end), count >= 1,
            count <= min(arguments.count, limits.argumentCountMax)
        else { return nil }
        for index in 0..<count {
            guard let length = unsafe header(UInt8(ascii: "$"), in: bytes, at: &end), length <= limits.bulkBytesMax,
                bytes.count - end >= length + 2
            else { return nil }
            unsafe arguments[index] = ArgumentRange(start: end, count: length)
            end += length + 2
        }
        guard end - position <= limits.commandBytesMax else { return nil }
        position = end
        return unsafe UnsafeBufferPointer(rebasing: arguments[..<count])
    }

    /// Reads a line `mark digits \r\n` with up to 9 digits and no leading zero, and moves `position` past it.
    @inline(__always)
    private static func header(_ mark: UInt8, in bytes: UnsafeRawBufferPointer, at position: inout Int) -> Int? {
        var index = position
        guard index &+ 4 <= bytes.count, unsafe bytes[index] == mark else { return nil }
        let first = unsafe bytes[index &+ 1] &- UInt8(ascii: "0")
        guard first <= 9 else { return nil }
        var value = Int(first)
        // Most have one digit.
        if unsafe bytes.loadUnaligned(fromByteOffset: index &+ 2, as: UInt16.self) == UInt16(0x0D0A).bigEndian {
            position = index &+ 4
            return value
        }
        index += 2
        let digitsEnd = min(bytes.count - 1, index + 8)
        while index < digitsEnd {
            let digit = unsafe bytes[index] &- UInt8(ascii: "0")
            guard digit <= 9 else { break }
            if first == 0 { return nil }
            value = value &* 10 &+ Int(digit)
            index += 1
        }
        guard index + 1 < bytes.count, unsafe bytes[index] == .carriageReturn,
            unsafe bytes[index + 1] == .lineFeed
        else { return nil }
        position = index + 2
        return value
    }
}

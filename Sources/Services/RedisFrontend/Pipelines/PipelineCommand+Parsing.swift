internal import RedisProtocol

extension PipelineCommand {
    /// Parses a direct command and returns it with the place of its key. Nil for any other command, and for unusual or
    /// invalid arguments: the full parser handles those and has the error texts.
    static func parse(
        _ arguments: UnsafeBufferPointer<ArgumentRange>, in bytes: UnsafeRawBufferPointer
    ) -> (command: PipelineCommand, key: ArgumentRange)? {
        guard arguments.count >= 2, case let name = bytes[arguments[0].range], let first = name.first else {
            return nil
        }
        let command =
            first | 0x20 == UInt8(ascii: "z") ? parse(name: name, arguments, bytes) : parseValue(arguments, bytes)
        return command.map { ($0, arguments[1]) }
    }

    private static func parse(
        name: Slice<UnsafeRawBufferPointer>, _ arguments: UnsafeBufferPointer<ArgumentRange>,
        _ bytes: UnsafeRawBufferPointer
    ) -> PipelineCommand? {
        let name = UnsafeRawBufferPointer(rebasing: name)
        switch (name.count, arguments.count) {
        case (4, 4) where name.letters(4) == word("zadd"): return adding(.add, arguments, bytes)
        case (7, 4) where name.letters(7) == word("zincrby"): return adding(.increment, arguments, bytes)
        case (6, 3) where name.letters(6) == word("zscore"): return about(.score, arguments)
        case (5, 3) where name.letters(5) == word("zrank"): return about(.rank, arguments)
        case (8, 3) where name.letters(8) == word("zrevrank"): return about(.rank, arguments, isReversed: true)
        case (5, 2) where name.letters(5) == word("zcard"): return PipelineCommand(.count)
        case (6, 4...5) where name.letters(6) == word("zrange"): return range(arguments, bytes, isReversed: false)
        case (9, 4...5) where name.letters(8) == word("zrevrang") && name[8] | 0x20 == UInt8(ascii: "e"):
            return range(arguments, bytes, isReversed: true)
        default: return nil
        }
    }

    private static func adding(
        _ kind: Kind, _ arguments: UnsafeBufferPointer<ArgumentRange>, _ bytes: UnsafeRawBufferPointer
    ) -> PipelineCommand? {
        var command = PipelineCommand(kind)
        guard let score = bytes.double(arguments[2]), 1...255 ~= arguments[3].count else { return nil }
        command.score = score
        command.scoreText = arguments[2]
        command.member = arguments[3]
        return command
    }

    private static func about(
        _ kind: Kind, _ arguments: UnsafeBufferPointer<ArgumentRange>, isReversed: Bool = false
    ) -> PipelineCommand {
        var command = PipelineCommand(kind)
        command.member = arguments[2]
        command.isReversed = isReversed
        return command
    }

    private static func range(
        _ arguments: UnsafeBufferPointer<ArgumentRange>, _ bytes: UnsafeRawBufferPointer, isReversed: Bool
    ) -> PipelineCommand? {
        var command = PipelineCommand(.range)
        guard let first = bytes.integer(arguments[2]), let last = bytes.integer(arguments[3])
        else { return nil }
        if arguments.count == 5 {
            let option = UnsafeRawBufferPointer(rebasing: bytes[arguments[4].range])
            guard option.count == 10, option.letters(8) == word("withscor"), option[8] | 0x20 == UInt8(ascii: "e"),
                option[9] | 0x20 == UInt8(ascii: "s")
            else { return nil }
            command.withScores = true
        }
        (command.first, command.last, command.isReversed) = (first, last, isReversed)
        return command
    }
}

extension UnsafeRawBufferPointer {
    @inline(__always)
    subscript(argument: ArgumentRange) -> UnsafeRawBufferPointer {
        UnsafeRawBufferPointer(rebasing: self[argument.range])
    }

    fileprivate func double(_ range: ArgumentRange) -> Double? {
        parseDouble(Span<UInt8>(_unsafeBytes: UnsafeRawBufferPointer(rebasing: self[range.range])))
    }

    func integer(_ range: ArgumentRange) -> Int? {
        parseInteger(Span<UInt8>(_unsafeBytes: UnsafeRawBufferPointer(rebasing: self[range.range]))).map { Int($0) }
    }

    /// The first letters in lower case, as one number. Other bytes give numbers that match no word.
    @inline(__always)
    func letters(_ count: Int) -> UInt64 {
        var word: UInt64 = 0
        for index in 0..<count { word = word << 8 | UInt64(self[index] | 0x20) }
        return word
    }
}

/// A word of up to eight letters in the form that `letters` returns. The optimiser folds it into a constant.
@inline(__always)
func word(_ text: StaticString) -> UInt64 {
    UnsafeRawBufferPointer(start: text.utf8Start, count: text.utf8CodeUnitCount).letters(text.utf8CodeUnitCount)
}

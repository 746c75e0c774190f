/// Reads a command's options from left to right.
struct ArgumentReader {
    let arguments: Arguments
    private(set) var position: Int

    var isAtEnd: Bool { position >= arguments.count }

    mutating func next() -> Argument {
        defer { position += 1 }
        return arguments[position]
    }

    /// Skips `keyword` if it comes next and at least `valueCount` arguments follow. Like Redis, treats an option
    /// without its values as an unknown one.
    mutating func take(_ keyword: String, followedBy valueCount: Int = 0) -> Bool {
        guard arguments.count - position > valueCount, arguments[position].says(keyword) else { return false }
        position += 1
        return true
    }

    /// Reads the next argument, which must be one of the keywords.
    mutating func choose<Value>(_ choices: KeyValuePairs<String, Value>) throws(CommandError) -> Value {
        guard let choice = choices.first(where: { take($0.key) }) else { throw .syntax }
        return choice.value
    }
}

extension Argument {
    /// Whether this is `keyword`, ignoring case. `keyword` itself is in lower case.
    func says(_ keyword: String) -> Bool {
        var index = startIndex
        for byte in keyword.utf8 {
            guard index < endIndex, self[index].lowercasedASCII == byte else { return false }
            index += 1
        }
        // Redis compares C strings, which end at a NUL.
        return index == endIndex || self[index] == 0
    }

    /// The part before the first NUL, which is all that C sees.
    var cString: Argument { prefix { $0 != 0 } }
}

extension UInt8 {
    var lowercasedASCII: UInt8 { (0x41...0x5A).contains(self) ? self | 0x20 : self }
    var uppercasedASCII: UInt8 { (0x61...0x7A).contains(self) ? self & ~0x20 : self }

    /// C's `isspace`.
    var isSpace: Bool { self == 0x20 || (0x09...0x0D).contains(self) }

    /// The value of a decimal digit; nil for any other byte.
    var digit: UInt64? { (0x30...0x39).contains(self) ? UInt64(self - 0x30) : nil }
}

/// Skipping values that nobody reads, and copying those that are stored as they are.
extension JSONScanner {
    /// Skips one value, which must be valid JSON. It may be nested to any depth: there is no recursion, and a level
    /// takes one bit.
    package mutating func skipValue() throws(JSONError) {
        var open = OpenValues()
        while true {
            if try skipBeginning(&open) { continue }
            // A value has ended, and perhaps the ones around it as well.
            while let isObject = open.last {
                if take(UInt8(ascii: isObject ? "}" : "]")) {
                    open.removeLast()
                    continue
                }
                guard take(UInt8(ascii: ",")) else {
                    throw syntax("A comma or the end of the \(isObject ? "object" : "array") is missing.")
                }
                if isObject { _ = try name() }
                break
            }
            if open.last == nil { return }
        }
    }

    /// Skips a value, or enters it if another one is inside. Returns whether it was entered.
    private mutating func skipBeginning(_ open: inout OpenValues) throws(JSONError) -> Bool {
        switch try kind() {
        case .object:
            offset += 1
            if take(UInt8(ascii: "}")) { return false }
            _ = try name()
            open.append(isObject: true)
            return true
        case .array:
            offset += 1
            if take(UInt8(ascii: "]")) { return false }
            open.append(isObject: false)
            return true
        case .string: _ = try string()
        case .number: try skipNumber()
        case .boolean: try skipBoolean()
        case .null: try null()
        }
        return false
    }

    private mutating func skipBoolean() throws(JSONError) {
        try bytes[offset] == UInt8(ascii: "t") ? literal("true") : literal("false")
    }

    /// Skips a number of any size.
    private mutating func skipNumber() throws(JSONError) {
        do {
            _ = try number()
        } catch {
            if error.code != .numberOutOfRange { throw error }
        }
    }

    /// Reads one value and appends it to `output` without white space between its parts, with strings and numbers
    /// exactly as they were written. Refuses a name that occurs twice in an object, and more than `countMax` bytes.
    package mutating func copyValue(to output: inout [UInt8], countMax: Int) throws(JSONError) {
        var copy = JSONCopy(output: output, countMax: countMax)
        output = []
        defer { output = copy.output }
        try copyValue(&copy)
    }

    private mutating func copyValue(_ copy: inout JSONCopy) throws(JSONError) {
        switch try kind() {
        case .object: try copyObject(&copy)
        case .array:
            try beginArray()
            try copy.append(UInt8(ascii: "["))
            var isFirst = true
            while try nextElement(&isFirst) {
                try copy.separate(UInt8(ascii: "["))
                try copyValue(&copy)
            }
            try copy.append(UInt8(ascii: "]"))
        case .string: try copy.append(quoted: string())
        case .number, .boolean, .null:
            let start = offset
            try skipValue()
            try copy.append(bytes[start..<offset])
        }
    }

    private mutating func copyObject(_ copy: inout JSONCopy) throws(JSONError) {
        try beginObject()
        try copy.append(UInt8(ascii: "{"))
        let outer = copy.names.count
        var isFirst = true
        while let name = try nextName(&isFirst) {
            // The copy is short, so comparing all pairs is quick.
            if copy.names[outer...].contains(where: { $0.equals(name) }) {
                throw JSONError(.duplicateField, at: name.string, "The name occurs twice in one object.")
            }
            copy.names.append(name)
            try copy.separate(UInt8(ascii: "{"))
            try copy.append(quoted: name)
            try copy.append(UInt8(ascii: ":"))
            try copyValue(&copy)
        }
        copy.names.removeSubrange(outer...)
        try copy.append(UInt8(ascii: "}"))
    }
}

/// The open arrays and objects, innermost last: a bit for each, set for objects. Allocates from the 65th on.
private struct OpenValues {
    private var outer: [UInt64] = []
    private var inner: UInt64 = 0
    private var count = 0

    /// Whether the innermost one is an object; nil if none is open.
    var last: Bool? { count == 0 ? nil : inner & 1 == 1 }

    mutating func append(isObject: Bool) {
        if count > 0, count & 63 == 0 { outer.append(inner) }
        inner = inner << 1 | (isObject ? 1 : 0)
        count += 1
    }

    mutating func removeLast() {
        count -= 1
        if count > 0, count & 63 == 0 { inner = outer.removeLast() } else { inner >>= 1 }
    }
}

private struct JSONCopy {
    var output: [UInt8]
    let end: Int
    let countMax: Int
    /// Names in the open objects, innermost last.
    var names: [JSONString] = []

    init(output: [UInt8], countMax: Int) {
        self.output = output
        self.countMax = countMax
        end = output.count + min(countMax, .max - output.count)
    }

    mutating func append(_ byte: UInt8) throws(JSONError) {
        guard output.count < end else { throw tooLong }
        output.append(byte)
    }

    mutating func append(_ bytes: Slice<UnsafeRawBufferPointer>) throws(JSONError) {
        guard bytes.count <= end - output.count else { throw tooLong }
        output.append(contentsOf: bytes)
    }

    mutating func append(quoted string: JSONString) throws(JSONError) {
        // Answers would repeat it as it was written, and some clients then refuse the whole page.
        if string.isCut { throw .halfCharacter() }
        guard string.raw.count + 2 <= end - output.count else { throw tooLong }
        output.append(UInt8(ascii: "\""))
        output.append(contentsOf: string.raw)
        output.append(UInt8(ascii: "\""))
    }

    /// Writes a comma unless the last byte is the opening bracket.
    mutating func separate(_ opening: UInt8) throws(JSONError) {
        if output.last != opening { try append(UInt8(ascii: ",")) }
    }

    private var tooLong: JSONError {
        JSONError(.tooLong, "It may have at most \(countMax) bytes, not counting white space.")
    }
}

internal import Formats

/// Reads the members of a token's header or claims in place, and throws at anything unusual.
struct ClaimReader {
    struct Unusual: Error {}

    /// The strings of a valid JSON array, or a single one.
    struct List: Sequence, IteratorProtocol {
        private(set) var json: UnsafeRawBufferPointer
        private(set) var count: Int

        mutating func next() -> JSONString? {
            guard count > 0 else { return nil }
            var scanner = JSONScanner(json)
            _ = scanner.take(UInt8(ascii: "[")) || scanner.take(UInt8(ascii: ","))
            defer { (json, count) = (json.part(scanner.offset..<json.count), count - 1) }
            return try? scanner.string()
        }
    }

    /// Too few for the 512 levels of nesting at which Foundation's decoder gives up.
    private static let skippedByteCountMax = 1000

    private var scanner: JSONScanner
    private var isFirst = true

    init(_ json: UnsafeRawBufferPointer) throws {
        guard json.first == UInt8(ascii: "{") else { throw Unusual() }
        scanner = JSONScanner(json)
        try scanner.beginObject()
    }

    /// Nil at the end of the text.
    @inline(__always)
    mutating func nextName() throws -> JSONString? {
        guard let name = try scanner.nextName(&isFirst) else {
            try scanner.finish()
            return nil
        }
        if name.hasEscapes { throw Unusual() }
        return name
    }

    mutating func read(_ claim: inout JSONString?) throws {
        guard claim == nil else { throw Unusual() }
        claim = try text()
    }

    mutating func read(_ claim: inout Double?) throws {
        guard claim == nil else { throw Unusual() }
        let seconds =
            switch try scanner.number() {
            case .integer(let number): Double(number)
            case .decimal(let number): number
            }
        // Foundation's decoder refuses numbers that round to zero.
        guard seconds >= 1 else { throw Unusual() }
        claim = seconds
    }

    mutating func read(_ claim: inout List?, mayBeSingle: Bool) throws {
        guard claim == nil else { throw Unusual() }
        let start = scanner.offset
        var count = 0
        if mayBeSingle, case .string = try scanner.kind() {
            _ = try text()
            count = 1
        } else {
            try scanner.beginArray()
            var isFirst = true
            while try scanner.nextElement(&isFirst) {
                _ = try text()
                count += 1
            }
        }
        claim = List(json: scanner.bytes.part(start..<scanner.offset), count: count)
    }

    mutating func skip() throws {
        let start = scanner.offset
        try scanner.skipValue()
        guard scanner.offset - start <= Self.skippedByteCountMax else { throw Unusual() }
    }

    private mutating func text() throws -> JSONString {
        let text = try scanner.string()
        if text.isCut { throw Unusual() }
        return text
    }
}

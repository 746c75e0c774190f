/// The wire format of Protocol Buffers, as far as OTLP needs it.
struct ProtobufMessage {
    private(set) var bytes: [UInt8] = []

    private enum Wire: UInt64 {
        case varint = 0
        case fixed64 = 1
        case run = 2
    }

    mutating func add(_ field: UInt64, varint number: UInt64) {
        begin(field, .varint)
        append(number)
    }

    mutating func add(_ field: UInt64, fixed number: UInt64) {
        begin(field, .fixed64)
        bytes += Self.littleEndian(number)
    }

    mutating func add(_ field: UInt64, packed numbers: [UInt64]) { add(field, run: numbers.flatMap(Self.littleEndian)) }
    mutating func add(_ field: UInt64, _ text: String) { add(field, run: text.utf8) }
    mutating func add(_ field: UInt64, id: some FixedWidthInteger) { add(field, run: Self.littleEndian(id).reversed()) }

    mutating func add(_ field: UInt64, _ fill: (inout ProtobufMessage) -> Void) {
        var inner = ProtobufMessage()
        fill(&inner)
        add(field, run: inner.bytes)
    }

    private mutating func add(_ field: UInt64, run: some Collection<UInt8>) {
        begin(field, .run)
        append(UInt64(run.count))
        bytes += run
    }

    private mutating func begin(_ field: UInt64, _ wire: Wire) { append(field << 3 | wire.rawValue) }

    private mutating func append(_ number: UInt64) {
        var rest = number
        while rest >= 0x80 {
            bytes.append(UInt8(rest & 0x7F) | 0x80)
            rest >>= 7
        }
        bytes.append(UInt8(rest))
    }

    private static func littleEndian(_ number: some FixedWidthInteger) -> [UInt8] {
        withUnsafeBytes(of: number.littleEndian) { Array($0) }
    }

    /// The varints and runs of a message by their fields, up to the first that is something else or is cut.
    static func fields(of bytes: ArraySlice<UInt8>) -> [UInt64: (number: UInt64, run: ArraySlice<UInt8>)] {
        var (rest, fields) = (bytes, [UInt64: (number: UInt64, run: ArraySlice<UInt8>)]())
        func varint() -> UInt64? {
            guard let last = rest.prefix(10).firstIndex(where: { $0 < 0x80 }) else { return nil }
            defer { rest = rest[(last + 1)...] }
            return rest[...last].reversed().reduce(0) { $0 << 7 | UInt64($1 & 0x7F) }
        }
        while let key = varint(), let wire = Wire(rawValue: key & 7), wire != .fixed64, let number = varint() {
            let count = wire == .run ? Int(clamping: number) : 0
            if count > rest.count { break }
            fields[key >> 3] = (number, rest.prefix(count))
            rest = rest.dropFirst(count)
        }
        return fields
    }
}

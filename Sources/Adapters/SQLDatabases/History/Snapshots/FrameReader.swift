/// Reads the rows of a `HistoryFrame` without copying their texts.
struct FrameReader {
    enum Value {
        case null
        case integer(Int64)
        /// Ranges of `bytes`.
        case text(Range<Int>)
        case bytes(Range<Int>)
    }

    let bytes: [UInt8]
    private var offset = 0

    init(_ frame: HistoryFrame) { bytes = frame.payload }

    var isAtEnd: Bool { offset == bytes.count }

    /// Returns the number of values in the next row.
    mutating func beginRow() throws(SQLError) -> Int { Int(try integer(byteCount: 1)) }

    mutating func value() throws(SQLError) -> Value {
        switch try integer(byteCount: 1) {
        case 0: .null
        case 1: .integer(try integer(byteCount: 8))
        case 2: .text(try skip(Int(try integer(byteCount: 4))))
        case 3: .bytes(try skip(Int(try integer(byteCount: 4))))
        case 4: .integer(try integer(byteCount: 2))
        case 5: .text(try skip(Int(try integer(byteCount: 1))))
        default: throw HistoryFrame.damaged
        }
    }

    mutating func row() throws(SQLError) -> [SQLValue] {
        try (0..<beginRow()).map { _ throws(SQLError) -> SQLValue in
            switch try value() {
            case .null: .null
            case .integer(let number): .integer(number)
            case .text(let range): .text(String(decoding: bytes[range], as: UTF8.self))
            case .bytes(let range): .bytes(Array(bytes[range]))
            }
        }
    }

    private mutating func integer(byteCount: Int) throws(SQLError) -> Int64 {
        var number: Int64 = 0
        for index in try skip(byteCount) { number = number << 8 | Int64(bytes[index]) }
        return number
    }

    private mutating func skip(_ count: Int) throws(SQLError) -> Range<Int> {
        guard count <= bytes.count - offset else { throw HistoryFrame.damaged }
        offset += count
        return offset - count..<offset
    }
}

/// Rows in the text format of `COPY`: a line for each, with tabs between the values.
struct PostgresCopy {
    private(set) var bytes: [UInt8] = []

    init(_ rows: [[SQLValue]]) {
        bytes.reserveCapacity(rows.count * 256)
        for row in rows {
            for (index, value) in row.enumerated() {
                if index > 0 { bytes.append(UInt8(ascii: "\t")) }
                switch value {
                case .null: bytes += "\\N".utf8
                case .integer(let number): bytes += String(number).utf8
                case .text(let text): appendEscaped(text)
                case .bytes(let binary): appendEscaped(PostgresBytes.text(of: binary))
                }
            }
            bytes.append(UInt8(ascii: "\n"))
        }
    }

    private mutating func appendEscaped(_ text: String) {
        for byte in text.utf8 {
            switch byte {
            case UInt8(ascii: "\\"): bytes += "\\\\".utf8
            case UInt8(ascii: "\t"): bytes += "\\t".utf8
            case UInt8(ascii: "\n"): bytes += "\\n".utf8
            case UInt8(ascii: "\r"): bytes += "\\r".utf8
            default: bytes.append(byte)
            }
        }
    }
}

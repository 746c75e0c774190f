import Formats
import Leaderboards

/// Builds a line of the access log: a JSON object in ASCII.
///
/// Clients choose the content of some fields. Everything but printable ASCII is escaped, so that no client can forge a
/// line, or send commands to the terminal of its reader.
struct AccessLine {
    private(set) var bytes: [UInt8] = []

    init(at time: Timestamp) {
        bytes.reserveCapacity(320)
        bytes += "{\"time\":\"".utf8
        withUnsafeTemporaryAllocation(byteCount: CivilTime.iso8601ByteCountMax, alignment: 1) { buffer in
            let count = time.writeISO8601(into: buffer)
            bytes += buffer[..<count]
        }
        bytes.append(UInt8(ascii: "\""))
    }

    /// A line that reports how many lines were dropped.
    static func dropped(_ count: Int, at time: Timestamp) -> AccessLine {
        var line = AccessLine(at: time)
        line.member("dropped", count)
        line.end()
        return line
    }

    mutating func member(_ name: StaticString, _ number: Int) {
        begin(name)
        bytes += String(number).utf8
    }

    /// - Parameter countMax: how many characters are kept
    mutating func member(_ name: StaticString, _ text: String?, countMax: Int = 256) {
        begin(name)
        guard let text else {
            bytes += "null".utf8
            return
        }
        bytes.append(UInt8(ascii: "\""))
        for scalar in text.unicodeScalars.prefix(countMax) { append(scalar) }
        bytes.append(UInt8(ascii: "\""))
    }

    mutating func end() { bytes.append(UInt8(ascii: "}")) }

    private mutating func begin(_ name: StaticString) {
        bytes += ",\"".utf8
        name.withUTF8Buffer { bytes += $0 }
        bytes += "\":".utf8
    }

    private mutating func append(_ scalar: Unicode.Scalar) {
        switch scalar {
        case "\"", "\\":
            bytes.append(UInt8(ascii: "\\"))
            bytes.append(UInt8(scalar.value))
        case " "..."~": bytes.append(UInt8(scalar.value))
        default:
            for unit in String(scalar).utf16 {
                bytes += "\\u".utf8
                for shift in [12, 8, 4, 0] as [UInt16] { bytes.append(hexadecimalLetter(UInt8(unit >> shift & 0xF))) }
            }
        }
    }
}

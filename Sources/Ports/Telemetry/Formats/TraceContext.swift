/// A span's place in a trace, as the header `traceparent` carries it (W3C Trace Context).
package struct TraceContext: Hashable, Sendable, CustomStringConvertible {
    /// Neither is 0.
    package var trace: UInt128
    package var span: UInt64
    package var isSampled: Bool

    package init(trace: UInt128, span: UInt64, isSampled: Bool) {
        self.trace = trace
        self.span = span
        self.isSampled = isSampled
    }

    /// Nil if it is malformed. A later version may have further parts.
    package init?(traceparent text: String) {
        let parts = text.utf8.split(separator: UInt8(ascii: "-"), maxSplits: 4, omittingEmptySubsequences: false)
        guard parts.prefix(4).map(\.count) == [2, 32, 16, 2] else { return nil }
        let numbers = parts.prefix(4).compactMap(Self.number)
        guard numbers.count == 4, numbers[0] != 0xFF, numbers[0] > 0 || parts.count == 4, numbers[1] > 0, numbers[2] > 0
        else { return nil }
        self.init(trace: numbers[1], span: UInt64(numbers[2]), isSampled: numbers[3] & 1 == 1)
    }

    package var traceID: String { Self.digits(trace, count: 32) }
    package var description: String {
        "00-\(traceID)-\(Self.digits(UInt128(span), count: 16))-\(isSampled ? "01" : "00")"
    }

    /// Only small letters are allowed.
    private static func number(_ digits: Substring.UTF8View) -> UInt128? {
        var number: UInt128 = 0
        for digit in digits {
            switch digit {
            case UInt8(ascii: "0")...UInt8(ascii: "9"): number = number << 4 | UInt128(digit - UInt8(ascii: "0"))
            case UInt8(ascii: "a")...UInt8(ascii: "f"): number = number << 4 | UInt128(digit - UInt8(ascii: "a") + 10)
            default: return nil
            }
        }
        return number
    }

    /// `String(_:radix:)` isn't specialised for 128 bits, and is far slower.
    private static func digits(_ number: UInt128, count: Int) -> String {
        var (bytes, rest) = ([UInt8](repeating: 0, count: count), number)
        for index in bytes.indices.reversed() {
            let digit = UInt8(truncatingIfNeeded: rest) & 15
            bytes[index] = digit < 10 ? UInt8(ascii: "0") + digit : UInt8(ascii: "a") + digit - 10
            rest >>= 4
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}

/// A step of a trace.
package struct TraceSpan: Sendable {
    /// With the numbers of OTLP.
    package enum Kind: UInt64, Sendable {
        case inner = 1
        case server = 2
        case client = 3
    }

    package var name: String
    package var kind: Kind
    package var context: TraceContext
    package var parent: UInt64?
    /// Nanoseconds since 1970.
    package var start: UInt64
    package var end: UInt64 = 0
    package var attributes: [Attribute] = []
    package var hasFailed = false

    package init(_ name: String, _ kind: Kind, _ context: TraceContext, parent: UInt64?, start: UInt64) {
        self.name = name
        self.kind = kind
        self.context = context
        self.parent = parent
        self.start = start
    }
}

/// A message of the node's log.
package struct LogLine: Sendable {
    /// Nanoseconds since 1970.
    package var time: UInt64
    /// OpenTelemetry's number, and the level's own name.
    package var severity: (number: UInt64, text: String)
    package var message: String
    package var attributes: [Attribute] = []
    package var context: TraceContext?

    package init(_ message: String, severity: (number: UInt64, text: String), at time: UInt64) {
        self.message = message
        self.severity = severity
        self.time = time
    }
}

import Formats

/// A value with a text for tables.
protocol Cell: Sendable {
    var cell: String { get }
}

extension String: Cell {
    var cell: String { self }
}

extension Int: Cell {
    var cell: String { String(self) }
}

extension Int64: Cell {
    var cell: String { String(self) }
}

extension Bool: Cell {
    var cell: String { self ? "yes" : "no" }
}

extension Optional: Cell where Wrapped: Cell {
    var cell: String { self?.cell ?? "-" }
}

extension Array: Cell where Element: Cell {
    var cell: String { isEmpty ? "-" : map(\.cell).joined(separator: " ") }
}

extension JSONValue: Cell {
    var cell: String {
        switch self {
        case .null: "-"
        case .boolean(let boolean): boolean.cell
        case .integer(let number): number.cell
        case .decimal(let number): String(number)
        case .string(let string): string
        case .array(let elements): elements.cell
        case .object: fields.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value.cell)" }.joined(separator: " ")
        }
    }

    func cell(ifNull text: String) -> String { self == .null ? text : cell }

    /// A rate limit in the form that `RateArgument` parses.
    var rateCell: String {
        self == .null ? cell : "\(self["requests"].cell)/\(self["seconds"].cell)s:\(self["burst"].cell)"
    }
}

/// A duration in milliseconds, without a fraction if it has none.
func milliseconds(_ number: Double?) -> String {
    number.map { "\(Int64(exactly: $0).map { String($0) } ?? String($0)) ms" } ?? "-"
}

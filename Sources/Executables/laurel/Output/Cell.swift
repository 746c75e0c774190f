import Formats

/// A value with a text for tables.
protocol Cell: Sendable {
    var cell: String { get }
}

extension String: Cell {
    var cell: String { self }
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
        case .boolean(let boolean): boolean ? "yes" : "no"
        case .integer(let number): String(number)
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

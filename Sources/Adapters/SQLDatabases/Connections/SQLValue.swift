internal import Glibc

/// The value of a column or of a parameter.
package enum SQLValue: Hashable, Sendable {
    case null
    case integer(Int64)
    case text(String)
    case bytes([UInt8])

    package init(_ text: String?) { self = text.map(SQLValue.text) ?? .null }
    package init(_ number: Int64?) { self = number.map(SQLValue.integer) ?? .null }
    package init(_ flag: Bool) { self = .integer(flag ? 1 : 0) }

    package static func number(_ number: Int) -> SQLValue { .integer(Int64(number)) }
    package static func count(_ limit: Int) -> SQLValue { .integer(Int64(max(0, limit))) }
}

extension Sequence<SQLValue> {
    /// Postgres can't store a zero byte in text, and SQLite sometimes cuts the text there.
    package func refuseZeroBytes() throws(SQLError) {
        for case .text(let text) in self where unsafe strlen(text) != text.utf8.count {
            throw .failed("a text contains a zero byte")
        }
    }
}

/// A row of a result, read from its first column to its last.
package struct SQLRow: Hashable, Sendable {
    private let values: [SQLValue]
    private var next = 0

    package init(_ values: [SQLValue]) { self.values = values }

    package var count: Int { values.count }

    package mutating func text() throws(SQLError) -> String {
        guard let text = try optionalText() else { throw unexpected("null") }
        return text
    }

    package mutating func optionalText() throws(SQLError) -> String? {
        switch try value() {
        case .null: nil
        case .text(let text): text
        case .integer: throw unexpected("a number")
        case .bytes: throw unexpected("binary")
        }
    }

    package mutating func bytes() throws(SQLError) -> [UInt8] {
        let value = try value()
        if case .bytes(let bytes) = value { return bytes }
        guard case .text(let text) = value, let bytes = PostgresBytes.bytes(of: text) else {
            throw unexpected("not binary")
        }
        return bytes
    }

    package mutating func integer() throws(SQLError) -> Int64 {
        guard let number = try optionalInteger() else { throw unexpected("null") }
        return number
    }

    package mutating func optionalInteger() throws(SQLError) -> Int64? {
        switch try value() {
        case .null: return nil
        case .integer(let number): return number
        case .bytes: throw unexpected("binary")
        case .text(let digits):
            // Postgres answers in text.
            guard let number = Int64(digits) else { throw unexpected("not a number") }
            return number
        }
    }

    package mutating func number() throws(SQLError) -> Int { Int(try integer()) }
    package mutating func flag() throws(SQLError) -> Bool { try integer() != 0 }

    private mutating func value() throws(SQLError) -> SQLValue {
        next += 1
        guard next <= values.count else { throw unexpected("missing") }
        return values[next - 1]
    }

    private func unexpected(_ what: String) -> SQLError { .failed("column \(next) of a row is \(what)") }
}

extension [SQLRow] {
    func decode<Value>(_ body: (inout SQLRow) throws(SQLError) -> Value) throws(SQLError) -> [Value] {
        try map { row throws(SQLError) in
            var row = row
            return try body(&row)
        }
    }

    func dictionary<Key, Value>(
        _ body: (inout SQLRow) throws(SQLError) -> (Key, Value)
    ) throws(SQLError) -> [Key: Value] {
        Dictionary(try decode(body)) { $1 }
    }
}

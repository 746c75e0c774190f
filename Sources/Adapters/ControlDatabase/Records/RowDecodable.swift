import ControlPlane
import Leaderboards
import SQLDatabases

/// A value that a query returns as one row. Arguments are evaluated in order, so an initializer's can read the columns.
protocol RowDecodable: Sendable {
    init(row: SQLRow) throws(SQLError)
}

extension SQLRow {
    mutating func id<ID: RecordID>() throws(SQLError) -> ID { ID(unchecked: try text()) }
    mutating func optionalID<ID: RecordID>() throws(SQLError) -> ID? { try optionalText().map(ID.init(unchecked:)) }
    mutating func time() throws(SQLError) -> Timestamp { Timestamp(milliseconds: try integer()) }

    mutating func optionalTime() throws(SQLError) -> Timestamp? {
        try optionalInteger().map(Timestamp.init(milliseconds:))
    }

    mutating func word<Value: RawRepresentable<String>>() throws(SQLError) -> Value {
        try StoredDocument.word(Value.self, text())
    }

    mutating func document<Value: Decodable>() throws(SQLError) -> Value {
        try StoredDocument.value(Value.self, text())
    }

    mutating func optionalDocument<Value: Decodable>() throws(SQLError) -> Value? {
        try StoredDocument.optionalValue(Value.self, optionalText())
    }

    mutating func digest(of owner: String) throws(SQLError) -> KeyDigest {
        if let digest = KeyDigest(hexadecimal: try text()) { return digest }
        throw .failed("the stored digest of \(owner) is invalid")
    }

    mutating func scopes(of key: KeyID) throws(SQLError) -> Scopes {
        if let bits = UInt8(exactly: try integer()) { return Scopes(rawValue: bits) }
        throw .failed("the stored scopes of key \(key) are invalid")
    }
}

extension [SQLRow] {
    func decoded<Value>(_ decode: (inout SQLRow) throws(SQLError) -> Value) throws(SQLError) -> [Value] {
        var values: [Value] = []
        for var row in self { values.append(try decode(&row)) }
        return values
    }

    /// The first column is the key.
    func keyedByText<Value>(_ decode: (inout SQLRow) throws(SQLError) -> Value) throws(SQLError) -> [String: Value] {
        Dictionary(try decoded { row throws(SQLError) in try (row.text(), decode(&row)) }) { $1 }
    }
}

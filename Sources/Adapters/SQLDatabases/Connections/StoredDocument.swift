private import Foundation

/// Values stored as JSON because queries never look inside.
package enum StoredDocument {
    package static func text(_ value: some Encodable) -> String {
        let encoder = JSONEncoder()
        // The same value gives the same text.
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        // Only our own types, made of texts and numbers, which always encode.
        return String(decoding: try! encoder.encode(value), as: UTF8.self)
    }

    package static func optionalText(_ value: (some Encodable)?) -> SQLValue { SQLValue(value.map { text($0) }) }

    package static func value<Value: Decodable>(_ type: Value.Type, _ text: String) throws(SQLError) -> Value {
        do { return try JSONDecoder().decode(type, from: Data(text.utf8)) } catch {
            // Without the text, which may contain secrets.
            throw .failed("a stored \(type) can't be decoded")
        }
    }

    package static func optionalValue<Value: Decodable>(_ type: Value.Type, _ text: String?) throws(SQLError) -> Value?
    {
        guard let text else { return nil }
        return try value(type, text)
    }

    /// A case of an enum, by its raw value.
    package static func word<Value: RawRepresentable<String>>(_ type: Value.Type, _ text: String) throws(SQLError)
        -> Value
    {
        guard let value = Value(rawValue: text) else { throw .failed("a stored \(type) has an unknown value") }
        return value
    }
}

/// An error in a JSON text, or in a document that was read from one, and its place.
///
/// The scanner throws only the first few codes. The others are for readers of documents, so that one error type travels
/// from a misplaced comma and a misspelt field alike up to the request's answer.
@usableFromInline
package struct JSONError: Error, Hashable {
    package var code: Code
    /// The path of the field within the document, such as `updates[3].score`. Empty for the whole document.
    package var field: String
    /// A sentence for people.
    package var message: String

    @usableFromInline
    package init(_ code: Code, at field: String = "", _ message: String) {
        self.code = code
        self.field = field
        self.message = message
    }

    /// Stable words, which clients switch on.
    @usableFromInline
    package enum Code: String, CaseIterable, Sendable {
        // The text can't be read.
        case invalidJSON = "invalid_json"
        case invalidUTF8 = "invalid_utf8"
        case tooDeep = "json_too_deep"

        // The text is JSON, but not the document that was expected.
        case unknownField = "unknown_field"
        case missingField = "missing_field"
        case duplicateField = "duplicate_field"
        case wrongType = "wrong_type"
        case numberOutOfRange = "number_out_of_range"
        case invalidName = "invalid_name"
        case invalidTime = "invalid_time"
        case invalidValue = "invalid_value"
        case tooLong = "too_long"
        case tooMany = "too_many"
        case lineTooLong = "line_too_long"
    }
}

extension JSONError {
    /// The same error, seen from the value that contains this one.
    package func within(_ parent: String) -> JSONError {
        guard !parent.isEmpty else { return self }
        var outer = self
        outer.field = field.isEmpty ? parent : field.first == "[" ? parent + field : "\(parent).\(field)"
        return outer
    }

    /// The same error with the field's name, unless the text can't be read from here on: then only the byte counts.
    package func inField(_ name: String) -> JSONError { isUnreadable ? self : within(name) }

    /// The text isn't JSON, so what follows the error can't be read either.
    package var isUnreadable: Bool { code == .invalidJSON || code == .invalidUTF8 }

    /// A string has half of a surrogate pair.
    package static func halfCharacter(_ code: Code = .invalidValue) -> JSONError {
        JSONError(code, "The text has half of a surrogate pair: it was cut in the middle of an emoji.")
    }
}

/// A problem in a definition, with the field, a code and a message for its author.
///
/// Checks report all problems together, so that they can be fixed in one go.
package struct DefinitionProblem: Error, Hashable, Sendable, CustomStringConvertible {
    /// Path of the value in the document, such as `windows[2].count`.
    package let field: String
    /// A stable code for programs, such as `range`.
    package let code: String
    /// A sentence for people, which says what would be correct.
    package let message: String

    package init(field: String, code: String, message: String) {
        self.field = field
        self.code = code
        self.message = message
    }

    package var description: String { "\(field): \(message) (\(code))" }
}

extension [DefinitionProblem] {
    mutating func add(_ field: String, _ code: String, _ message: String) {
        append(DefinitionProblem(field: field, code: code, message: message))
    }
}

/// What people see of a guest without a name: "Guest 0cb1e29c". board.js and the Godot add-on do the same.
package enum GuestLabel {
    private static let namespace = "_guest:"
    private static let digitCount = 8

    /// Other players' ids stay as they are.
    package static func text(for user: String) -> String {
        user.hasPrefix(namespace) ? "Guest \(user.dropFirst(namespace.count).prefix(digitCount))" : user
    }

    /// The start of the ids that a search means. Nil unless the text is a label with at least one of its digits.
    package static func idPrefix(for text: String) -> String? {
        let words = text.lowercased().split(separator: " ")
        guard words.count == 2, words[0] == "guest", words[1].allSatisfy(\.isHexDigit) else { return nil }
        return namespace + words[1]
    }
}

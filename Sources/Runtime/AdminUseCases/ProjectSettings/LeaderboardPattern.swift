import Leaderboards

/// The id of a leaderboard, or the beginning of ids followed by `*`.
package enum LeaderboardPattern {
    /// The error in a text; nil if it is a pattern.
    package static func problem(with text: String) -> String? {
        let id = text.utf8.last == UInt8(ascii: "*") ? text.utf8.dropLast() : text.utf8[...]
        let isPattern = id.isEmpty ? text == "*" : LeaderboardDefinition.isID(id)
        return isPattern ? nil : "Expected the id of a leaderboard, or the beginning of one followed by *."
    }
}

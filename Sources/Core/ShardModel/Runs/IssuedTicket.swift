package import Leaderboards

/// What a player gets at the start of a run.
package struct IssuedTicket: Hashable, Sendable, FieldCoded {
    /// The score carries it as `run`.
    package let text: String
    /// 32 hex digits.
    package let seed: String
    /// By the leaderboard's clock.
    package let expiresAt: Timestamp

    package init(text: String, seed: String, expiresAt: Timestamp) {
        (self.text, self.seed, self.expiresAt) = (text, seed, expiresAt)
    }

    /// Precedes the level that a ticket's text names, if the shard has chosen that. Base64 of its attribute follows.
    package static let levelMark: Character = "."

    /// Leaves room for longer formats.
    package static let textByteCountMax = 512

    package static let layout = Layout(Self.init, .text(\.text), .text(\.seed), .time(\.expiresAt))
}

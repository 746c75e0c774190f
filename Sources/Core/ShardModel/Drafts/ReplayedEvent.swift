package import Leaderboards

/// An event of a player's history, as a replay needs it: a score, or the loss of entries.
package struct ReplayedEvent: Hashable, FieldCoded {
    package enum Kind: UInt8, Sendable {
        case score = 0
        /// The player was removed from all rankings.
        case removal = 1
        /// The player left at least the open rankings.
        case departure = 2
    }

    /// The season that a score was assigned to when it arrived.
    package struct Placement: Hashable, Sendable {
        package var season: SeasonName
        package var isLate: Bool
        /// Whether the player had no entry there.
        package var isFirst: Bool

        package init(_ season: SeasonName, isLate: Bool, isFirst: Bool) {
            (self.season, self.isLate, self.isFirst) = (season, isLate, isFirst)
        }
    }

    package var kind = Kind.score
    /// Empty for a score that didn't come from the history.
    package var id = ""
    package var user: [UInt8]
    /// Increases with the order of arrival.
    package var order: UInt64
    /// The real time, while `at` and `deviceAt` go by the leaderboard's clock.
    package var arrivedAt: Timestamp
    package var score = Score()
    package var at: Timestamp
    package var deviceAt: Timestamp?
    package var metadata: [UInt8] = []
    package var build: String?
    package var override: SubmissionTerms.Override?
    /// The player's dimensions and the run's levels: names and values alternate.
    package var dimensions: [String] = []
    /// Whether the player had no all-time entry.
    package var isFirst = false
    package var placements: [Placement] = []

    package static let layout = Layout(
        Self.init, .enumCase(\.kind), .text(\.id), .bytes(\.user), .fixed(\.order), .time(\.arrivedAt), .value(\.score),
        .time(\.at), .optionalTime(\.deviceAt), .bytes(\.metadata), .optionalText(\.build),
        .optional(\.override, of: .caseName(\.self)), .texts(\.dimensions), .flag(\.isFirst), .value(\.placements))
}

extension ReplayedEvent {
    package init(user: [UInt8], order: UInt64, arrivedAt: Timestamp) {
        (self.user, self.order, self.arrivedAt, at) = (user, order, arrivedAt, arrivedAt)
    }
}

extension ReplayedEvent.Placement: FieldCoded {
    package static let layout = Layout(Self.init, .value(\.season), .flag(\.isLate), .flag(\.isFirst))
}

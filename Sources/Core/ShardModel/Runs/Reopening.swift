package import Leaderboards

/// Which rejected and expired runs get another verdict, and from whom.
package struct RunSelection: Hashable, Sendable, FieldCoded {
    /// Nil for all that match the rest.
    package var run: RunID?
    package var build: String?
    /// The times of the scores, without `until` itself.
    package var from: Timestamp?
    package var until: Timestamp?
    /// Nil for the leaderboard's own.
    package var verifier: RunRule.Verifier?
    /// The previous step's `next`, or 0.
    package var after = 0

    package init() {}

    package func includes(_ other: Run) -> Bool {
        if let build, build != other.build { return false }
        return from.map { $0 <= other.at } != false && until.map { other.at < $0 } != false
    }

    package static let layout = Layout(Self.init)
        .then(.optional(\.run), .optionalText(\.build), .optionalTime(\.from), .optionalTime(\.until))
        .then(.optional(\.verifier), .count(\.after))
}

/// What one step, or all of them, have reopened.
package struct Reopening: Hashable, Sendable, FieldCoded {
    package var count = 0
    /// How many of them can no longer count in one of their seasons, because that has closed.
    package var lateCount = 0
    /// Nil after the last step.
    package var next: Int?

    package init() {}

    package static let layout = Layout(Self.init).then(.count(\.count), .count(\.lateCount), .optionalCount(\.next))
}

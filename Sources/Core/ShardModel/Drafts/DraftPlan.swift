package import Leaderboards

/// The change that a replay was asked to make.
package struct DraftPlan: Hashable, FieldCoded {
    package static let userCountMax = 1000

    package var rules: LeaderboardDefinition
    /// The definition that `rules` were derived from. Nil for the current one.
    package var base: LeaderboardDefinition?
    /// Leaves out the scores of these users, those after a time, and those of these builds.
    package var users: [[UInt8]] = []
    package var until: Timestamp?
    package var builds: [String] = []
    /// Whether closed seasons with a result are re-ranked too.
    package var changesResults = false
    /// Set if an older version adopted the replay, so that `rules` are the former ones.
    package var adoptedAt: Timestamp?
    /// The `ReplayedEvent.order` up to which that version's draft has all scores.
    package var importedOrder: UInt64 = 0

    package init(rules: LeaderboardDefinition) { self.rules = rules }

    package static let layout = Layout(Self.init, .value(\.rules)).then(
        .optional(\.base), .list(\.users, of: .bytes(\.self)), .optionalTime(\.until), .texts(\.builds),
        .flag(\.changesResults), .optionalTime(\.adoptedAt), .fixed(\.importedOrder))
}

/// The state of a leaderboard's draft, and what it needs next.
package struct DraftStatus: Hashable, FieldCoded {
    /// The definition that an exchange would put into effect.
    package var rules: LeaderboardDefinition
    package var isAdopted = false
    package var isReady = false
    /// Why an exchange is impossible.
    package var conflict: String?
    package var usesHistory = false
    package var counts = DraftCounts()
    package var wanted: WantedScores?
    /// When the draft was started or last exchanged.
    package var changedAt = Timestamp(milliseconds: 0)

    package init(rules: LeaderboardDefinition) { self.rules = rules }

    package static let layout = Layout(Self.init, .value(\.rules)).then(
        .flag(\.isAdopted), .flag(\.isReady), .optionalText(\.conflict), .flag(\.usesHistory), .value(\.counts),
        .optional(\.wanted), .time(\.changedAt))
}

package struct DraftCounts: Hashable, FieldCoded {
    /// Scores that were read from the history, and those of them that the new rules refuse.
    package var scores = 0
    package var refused = 0
    /// Entries that the history doesn't account for.
    package var carried = 0

    package init() {}

    package static let layout = Layout(Self.init).then(.count(\.scores), .count(\.refused), .count(\.carried))
}

/// A shard's request for the history of some players.
package struct WantedScores: Hashable, FieldCoded {
    /// The version of the definition whose event ends the request. The shard has the later scores.
    package var mark: UInt32
    package var markedAt: Timestamp
    package var users: [[UInt8]]

    package init(mark: UInt32, markedAt: Timestamp, users: [[UInt8]]) {
        (self.mark, self.markedAt, self.users) = (mark, markedAt, users)
    }

    package static let layout = Layout(Self.init, .fixed(\.mark), .time(\.markedAt), .list(\.users, of: .bytes(\.self)))
}

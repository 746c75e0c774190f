/// The options of a submission beside its score. Most have none.
package struct SubmissionTerms: Hashable, Sendable {
    /// The version of the game that made the score.
    package var build: String?
    package var override: Override?
    package var condition: Condition?
    /// Lets a server enter a score that is dated before its level's last clear, as a corrected import does.
    package var isDespiteClear = false
    /// For `setOnLevel`, the player's new entries in the rankings that mix the levels. Only a shard sets them.
    package var derived: [Derived] = []

    package init() {}

    /// How this one score is combined with the entry, whatever the columns say. Names are stored.
    package enum Override: String, CaseIterable, Sendable {
        case set, best, sum, min, max
        /// What a shard makes of `set` with a level: only that level is set. Releases up to 0.3.0 set every ranking.
        case setOnLevel = "set_on_level"

        /// Those that a client can name.
        package static let allCases: [Self] = [.set, .best, .sum, .min, .max]

        /// As the client has named it.
        package var name: String { (self == .setOnLevel ? .set : self).rawValue }

        fileprivate var `operator`: Column.Operator {
            switch self {
            case .set, .setOnLevel: .latest
            case .best: .best
            case .sum: .sum
            case .min: .min
            case .max: .max
            }
        }
    }

    package struct Derived: Hashable, Sendable {
        /// Nil for all-time.
        package let window: String?
        package let score: Score
        package let at: Timestamp
        /// False if it comes from a run on another level.
        package let isOwn: Bool

        package init(window: String?, score: Score, at: Timestamp, isOwn: Bool) {
            (self.window, self.score, self.at, self.isOwn) = (window, score, at, isOwn)
        }
    }

    /// A condition on the existing entry. Everything that is set must hold.
    package struct Condition: Hashable, Sendable {
        /// The window of the entry; nil for all-time.
        package var window: String?
        package var exists: Bool?
        /// Values of the first columns. If there are any, the entry must exist.
        package var equal = Score()
        package var minimum = Score()
        package var maximum = Score()

        package init() {}

        package func holds(for entry: Score?, columns: [Column]) throws(ScoreError) -> Bool {
            var holds = exists.map { $0 == (entry != nil) } ?? true
            let tests: [(Score, (UInt64, UInt64) -> Bool)] = [
                (equal, { $0 == $1 }), (minimum, { $0 >= $1 }), (maximum, { $0 <= $1 }),
            ]
            for (bound, passes) in tests {
                if bound.count > columns.count { throw .columnCount(expected: columns.count) }
                for (index, column) in columns.prefix(bound.count).enumerated() {
                    guard let bits = column.bits(of: bound.value(index)) else { throw .type(column: index) }
                    guard let entry else { return false }
                    if !passes(column.magnitude(ofBits: entry[index]), column.magnitude(ofBits: bits)) { holds = false }
                }
            }
            return holds
        }
    }
}

extension LeaderboardDefinition {
    /// Combines an entry with a result by another operator. Columns that count runs go on doing that.
    package func combine(
        _ submitted: Score, at: Timestamp, with current: EntryState, by override: SubmissionTerms.Override
    ) throws(ScoreError) -> EntryChange {
        var other = self
        for index in columns.indices where columns[index].operator != .count {
            other.columns[index].operator = override.operator
        }
        return try other.combine(submitted, at: override.operator == .latest ? max(at, current.at) : at, with: current)
    }
}

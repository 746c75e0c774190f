package import Formats
package import ShardModel

extension JSONWriter {
    /// Writes a score's outcome in a window's season.
    package mutating func window(_ outcome: WindowOutcome) {
        object {
            $0.member("window", outcome.window)
            $0.member("season", outcome.season)
            $0.member("accepted", outcome.accepted)
            // A late score doesn't count in a season that is over.
            if outcome.isLate { $0.member("late", true) } else { $0.score(outcome.score) }
            $0.member("rank", outcome.rank)
            $0.member("previous_rank", outcome.previousRank)
        }
    }
}

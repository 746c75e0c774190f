package import Formats
import Leaderboards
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

    /// Writes a score's outcome in all-time and in each window.
    package mutating func rankings(of outcome: SubmissionOutcome) {
        member("accepted", outcome.isAccepted)
        score(outcome.score)
        previousScore(outcome.previousScore, columnCount: outcome.score.count)
        member("rank", outcome.rank)
        member("previous_rank", outcome.previousRank)
        name("windows")
        array(outcome.windows) { $0.window($1) }
    }

    package mutating func levels(_ levels: [LevelOutcome]) {
        objects("levels", levels) { writer, level in
            writer.member("dimension", level.dimension)
            writer.member("value", level.value)
            writer.rankings(of: level.outcome)
        }
    }
}

import Leaderboards
import ShardModel

extension EventDecoder {
    /// Reads the rest of a submission to a part. The whole's operation has counted the score and made its play.
    mutating func readOutcome(
        of submission: SubmissionOperation, onLevel part: ScoredBoard, from reader: inout ByteReader
    ) throws(ByteReader.Problem) {
        let project = part.board.key.project
        guard makesScoreEvents, scope.includesScores(of: project), choice(project) != .nothing else {
            return try SubmissionOutcome.skip(in: &reader, columnCount: part.types.count)
        }
        let outcome = try SubmissionOutcome(from: &reader, types: part.types, windows: part.windows)
        guard outcome.isAccepted || outcome.windows.contains(where: \.accepted), let (board, level) = part.board.asLevel
        else { return }
        var run = FeedEvent.Run(
            user: Array(submission.user), submitted: submission.score, reachedAt: submission.at, outcome: outcome,
            metadata: Array(submission.metadata))
        run.level = level
        run.addTerms(of: submission)
        events.append(event(.levelScoreChanged, of: board.key, .score(run)))
        if !outcome.isHidden { addLeads(of: run, on: board) }
    }
}

extension FeedEvent.Run {
    mutating func addTerms(of submission: SubmissionOperation) {
        deviceAt = submission.deviceTime
        if submission.terms.isEmpty { return }
        let terms = SubmissionTerms(checked: submission.terms)
        (build, self.override) = (terms.build, terms.override)
    }
}

extension FeedBoard {
    /// A level's part under the key of its whole, which its events name.
    var asLevel: (board: FeedBoard, level: FeedEvent.Dimension)? {
        guard let part = key.announcedLevel else { return nil }
        var board = self
        board.key = part.whole
        return (board, FeedEvent.Dimension(name: part.dimension, value: part.value))
    }
}

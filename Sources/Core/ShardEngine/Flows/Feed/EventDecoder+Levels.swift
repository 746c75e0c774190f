import Leaderboards
import ShardModel

extension EventDecoder {
    /// Reads the rest of a submission to a level. The whole's operation has counted the score and made its play.
    mutating func readOutcome(
        of submission: SubmissionOperation, onLevel levelBoard: ScoredBoard, from reader: inout ByteReader
    ) throws(ByteReader.Problem) {
        let project = levelBoard.board.key.project
        guard makesScoreEvents, scope.includesScores(of: project), choice(project) != .nothing else {
            return try SubmissionOutcome.skip(in: &reader, columnCount: levelBoard.types.count)
        }
        let outcome = try SubmissionOutcome(from: &reader, types: levelBoard.types, windows: levelBoard.windows)
        guard outcome.isAccepted || outcome.windows.contains(where: \.accepted),
            let (board, level) = levelBoard.board.asLevel
        else { return }
        var run = FeedEvent.Scored(
            user: Array(submission.user), submitted: submission.score, reachedAt: submission.at, outcome: outcome,
            metadata: Array(submission.metadata))
        run.level = level
        run.rankingsOff = board.definition.contest.rankingsOff
        run.addTerms(of: submission)
        events.append(event(.levelScoreChanged, of: board.key, .score(run)))
        if !outcome.isHidden { addLeads(of: run, on: board) }
    }
}

extension FeedEvent.Scored {
    mutating func addTerms(of submission: SubmissionOperation) {
        deviceAt = submission.deviceTime
        if submission.terms.isEmpty { return }
        let terms = SubmissionTerms(checked: submission.terms)
        (build, self.override) = (terms.build, terms.override)
    }
}

extension FeedBoard {
    /// A level's rankings under the key of its whole, which its events name.
    var asLevel: (board: FeedBoard, level: FeedEvent.Dimension)? {
        guard let announced = key.announcedLevel else { return nil }
        var board = self
        board.key = announced.whole
        return (board, FeedEvent.Dimension(name: announced.dimension, value: announced.value))
    }
}

package import Leaderboards
package import ShardModel

/// The scores that a player sends while a strike reads their earlier ones from the history.
///
/// Only the shard's owner has it, in memory. A strike whose watch is gone starts again.
struct ScoreWatch {
    static let lifetime = Duration.seconds(60)
    /// For one project in one shard. Another one replaces the oldest.
    static let countMax = 64

    let token: UInt64
    /// Its record is 0 until that is sealed.
    var mark: LogMark
    let project: String
    let leaderboard: UInt32
    let user: [UInt8]
    var scores: [RecordedScore] = []
}

extension Strikes {
    /// Collects a player's scores from here on, for `strike`. A repeated call returns the mark, once its record has a
    /// number in the log.
    ///
    /// Logs operation 54, which has no body: it has the feed store its place at once.
    package func watchScores(of user: [UInt8], on key: LeaderboardKey, token: UInt64, into record: inout RecordBuilder)
        throws(Refusal) -> LogMark?
    {
        let leaderboard = try shard.defined(key, at: record.time)
        if let mark = watches.first(where: { $0.token == token })?.mark { return mark.record == 0 ? nil : mark }
        let mark = LogMark(shard: shard.id, record: 0, operation: record.operationCount, time: record.time)
        shard.begin(.feedBarrier, in: &record)
        let own = watches.indices.filter { watches[$0].project == key.project }
        if own.count >= ScoreWatch.countMax { watches.remove(at: own[0]) }
        watches.append(
            ScoreWatch(token: token, mark: mark, project: key.project, leaderboard: leaderboard.number, user: user))
        return nil
    }

    /// Call this when the current record is sealed, with its number in the log.
    package func noteSealedRecord(_ number: UInt64) {
        for index in watches.indices where watches[index].mark.record == 0 {
            watches[index].mark.record = number
        }
    }

    @inline(never)
    func addToWatches(_ operation: SubmissionOperation, _ outcome: SubmissionOutcome, of leaderboard: Leaderboard) {
        let oldest = shard.time.advanced(by: .zero - ScoreWatch.lifetime)
        for index in watches.indices.reversed() {
            if watches[index].mark.time < oldest || watches[index].scores.count >= StrikeCommand.scoreCountMax {
                watches.remove(at: index)
            } else if watches[index].leaderboard == leaderboard.number,
                watches[index].user.elementsEqual(operation.user)
            {
                var score = RecordedScore(operation, outcome, leaderboard.definition, receivedAt: shard.time)
                // Another strike may have come before any of them.
                score.generation = -1 - watches[index].scores.count
                watches[index].scores.append(score)
            }
        }
    }
}

extension RecordedScore {
    fileprivate init(
        _ operation: SubmissionOperation, _ outcome: SubmissionOutcome, _ definition: LeaderboardDefinition,
        receivedAt: Timestamp
    ) {
        self.init(id: "", receivedAt: receivedAt, at: operation.at, score: operation.score)
        let terms = SubmissionTerms(checked: operation.terms)
        (metadata, build, self.override) = (Array(operation.metadata), terms.build, terms.override)
        (previous, result) = (outcome.previousScore, outcome.score)
        runDimensions = operation.runDimensions(of: definition)
        seasons = outcome.windows.map {
            SeasonEffect(
                SeasonName(window: $0.window, id: $0.season), result: $0.isLate ? nil : $0.score,
                isFirst: $0.previousRank == nil)
        }
    }
}

extension SubmissionOperation {
    /// Nil if the leaderboard has none.
    func runDimensions(of definition: LeaderboardDefinition) -> [FeedEvent.Dimension]? {
        if definition.runDimensions.isEmpty { return nil }
        var found: [FeedEvent.Dimension] = []
        _ = forEachAttribute(in: attributes) { name, value in
            let name = String(decoding: name, as: UTF8.self)
            guard definition.runDimensions.contains(name), !value.isEmpty else { return }
            found.append(FeedEvent.Dimension(name: name, value: String(decoding: value, as: UTF8.self)))
        }
        return found
    }
}

extension SubmissionOutcome {
    /// Whether a score that changed nothing is worth storing, because the entry that beat it may be struck.
    var isReserveScore: Bool {
        let rankMax = 100
        return isHidden || rank?.number ?? .max <= rankMax || windows.contains { $0.rank?.number ?? .max <= rankMax }
    }
}

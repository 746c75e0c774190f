internal import Events
internal import Formats
internal import Leaderboards
internal import ShardModel

// Takes duplicates out of the analytics. Players need no correction, since a player counts once a day anyway.
// Precondition of both functions: the transaction has the readers' turn.
extension SQLConnection {
    func uncount(_ events: [EventDocument], of project: String, zone: TimeZoneRules) throws(SQLError) {
        var tally = PlayTally()
        for event in events where event.type.isScore {
            tally.add([try event.play(in: project)], at: .start) { _ in zone }
        }
        for (span, sums) in tally.changes(players: [:], minutes: [:]).spans {
            try run(
                "UPDATE history_spans SET scores = scores - $1, changes = changes - $2, new_entries = new_entries - $3"
                    + " WHERE step = $4 AND start = $5 AND project = $6 AND leaderboard = $7"
                    + " AND scores >= $1 AND changes >= $2 AND new_entries >= $3",
                [sums.scores, sums.changes, sums.newEntries].map(SQLValue.number) + span.values)
        }
    }

    /// Lowers each peak to the busiest known minute, plus the scores whose minute isn't known any more.
    ///
    /// - Parameter counted: the number of score events by minute. Stored minutes only cover two days.
    func lowerPeaks(of project: String, counted: [Int: Int], zone: TimeZoneRules) throws(SQLError) {
        var minutes = counted
        for var row in try run(
            "SELECT start, scores FROM history_spans WHERE step = $1 AND project = $2",
            .number(ScoreSpan.Step.minute.rawValue), .text(project))
        {
            let (minute, scores) = (try row.number(), try row.number())
            minutes[minute] = max(minutes[minute] ?? 0, scores)
        }
        var spans: [ScoreSpan: ScoreSums] = [:]
        for (minute, scores) in minutes {
            let local = zone.local(at: Timestamp(seconds: Int64(minute) * 60))
            let day = local.date.dayNumber
            for (step, start) in [(ScoreSpan.Step.hour, day * 24 + local.hour), (.day, day)] {
                spans[ScoreSpan(step, start, project: project), default: ScoreSums()] += ScoreSums(
                    scores: scores, peak: scores)
            }
        }
        for (span, known) in spans {
            try run(
                "UPDATE history_spans SET peak = scores - $1 WHERE peak > scores - $1 AND scores >= $2"
                    + " AND step = $3 AND start = $4 AND project = $5 AND leaderboard = $6",
                [.number(known.scores - known.peak), .number(known.scores)] + span.values)
        }
    }
}

extension EventDocument {
    /// The score as `EventDecoder` counted it, without its player.
    fileprivate func play(in project: String) throws(SQLError) -> Play {
        guard let fields = parsedDetails else { throw .failed("the event \(id) in the history is damaged") }
        let previous = fields["previous_score"] ?? fields["previous_scores"] ?? .null
        return Play(
            LeaderboardKey(project: project, id: leaderboard), user: [], arrivedAt: at, reachedAt: at,
            isChange: type == .scoreChanged, isFirst: fields["accepted"] == .boolean(true) && previous == .null)
    }
}

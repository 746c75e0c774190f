package import EventHistories
internal import Leaderboards
internal import ShardModel

// New events wait while a transaction rewrites blocks, and a very active player can be in millions. So an erasure
// that exceeds its budget is stored, hides its scores from searches, and continues in later transactions.
extension ProjectScores {
    /// The budget of one transaction: about 30 ms.
    static let erasureBudget = 64

    struct Erasures {
        /// The time of each player's erasure, and the turn that stored it.
        fileprivate var limits: [PackedMember: (at: Int64, turn: Int64)] = [:]

        var isEmpty: Bool { limits.isEmpty }

        func covers(_ score: PackedScore) -> Bool {
            limits[score.member].map { score.at.milliseconds <= $0.at && score.place.turn < $0.turn } ?? false
        }
    }

    /// Erases the scores of each player up to a time. Returns their later ones.
    ///
    /// Precondition: the transaction has the project's lock.
    func erase(_ times: [PackedMember: Int64], in turn: Int64, budget: inout Int) throws(SQLError) -> [PlacedEvent] {
        guard let earliest = times.values.min() else { return [] }
        let names = times.keys.map(\.text)
        if budget > 0 {
            try remove(ScoreRange(of: names), budget: &budget) { $0.at.milliseconds <= times[$0.member]! }
        }
        for (member, at) in times where budget <= 0 {
            try connection.run(
                """
                INSERT INTO history_erasures (project, volume, member, at, turn)
                VALUES ($1, $2, $3, $4, $5)
                ON CONFLICT (project, volume, member) DO UPDATE SET turn = excluded.turn,
                at = CASE WHEN excluded.at > history_erasures.at THEN excluded.at ELSE history_erasures.at END
                """, .text(project), .integer(volume), .text(member.text), .integer(at), .integer(turn))
        }
        if earliest == .max { return [] }
        let recent = ScoreRange(of: names, after: try place(before: Timestamp(milliseconds: earliest)))
        return try events(recent, limit: .max) { $0.at.milliseconds > times[$0.member]! }
    }

    func unfinishedErasures(limit: Int = .max) throws(SQLError) -> Erasures {
        let statement = "SELECT member, at, turn FROM history_erasures WHERE project = $1 AND volume = $2 LIMIT $3"
        let rows = try connection.run(statement, .text(project), .integer(volume), .number(limit))
        return Erasures(
            limits: try rows.dictionary { row throws(SQLError) in
                (PackedMember(try row.text()), (at: try row.integer(), turn: try row.integer()))
            })
    }

    fileprivate func continueErasures() throws(SQLError) {
        let erasures = try unfinishedErasures(limit: Self.erasureBudget)
        if erasures.isEmpty { return }
        let names = erasures.limits.keys.map(\.text)
        var budget = Self.erasureBudget
        // The volume may have expired.
        try connection.scores(of: project, in: volume)?.remove(
            ScoreRange(of: names), budget: &budget, where: erasures.covers)
        guard budget > 0 else { return }
        try connection.run([.text(project), .integer(volume)], each: names.map { [.text($0)] }) {
            "DELETE FROM history_erasures WHERE project = $1 AND volume = $2 AND member IN (\($0))"
        }
    }
}

extension SQLHistory {
    /// Finishes the erasures. Projects take turns, and new events get at least half of the time.
    package func finishErasures(where includes: @escaping @Sendable (_ project: String) -> Bool = { _ in true })
        async throws(FeedError)
    {
        while true {
            let statement = "SELECT project, MIN(volume) FROM history_erasures GROUP BY project"
            let all = try await select(statement) { row throws(SQLError) in (try row.text(), try row.integer()) }
            let volumes = all.filter { project, _ in includes(EventQuery.project(owning: project)) }
            if volumes.isEmpty { return }
            for (project, volume) in volumes {
                let begun = ContinuousClock.now
                try await write(for: project) { (connection) throws(SQLError) in
                    try connection.lock(project: EventQuery.project(owning: project))
                    try ProjectScores(project: project, volume: volume, connection: connection).continueErasures()
                }
                do { try await Task.sleep(for: begun.duration(to: .now)) } catch { return }
            }
        }
    }
}

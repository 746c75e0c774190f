internal import EventHistories
internal import Leaderboards
internal import ShardModel

// Players who have filled a history lose their own oldest events, so that everybody else's scores can still be struck.
extension SQLHistory {
    /// A player with fewer events is never heavy. For scores, it applies to the sample.
    fileprivate static let heavyCountMin = 16

    /// Returns about how many bytes it has freed: 0 unless heavy players hold them all.
    func trimHeaviestPlayers(_ part: HistoryPart, of project: String, by byteCount: Int) async throws(FeedError) -> Int
    {
        // Rewriting blocks is much slower than dropping them, and wouldn't keep up with a larger plan.
        guard byteCount <= 64 << 20 else { return 0 }
        if part == .scores { return try await trimHeavyScores(of: project, by: byteCount) }
        return part == .events ? try await trimHeavyRows(of: project, by: byteCount) : 0
    }

    private func trimHeavyScores(of project: String, by byteCount: Int) async throws(FeedError) -> Int {
        let share = try await read(for: project) { (connection) throws(SQLError) in
            try connection.sampleScores(of: project)
        }
        let users = share.heaviest(holding: byteCount).map(\.owner)
        var (freed, place) = (0, EventPlace.start)
        while !users.isEmpty, freed < byteCount, place != .end, !Task.isCancelled {
            let step = try await write(for: project) { [freed, place] (connection) throws(SQLError) in
                if connection.isPostgres { try connection.lock(project: project) }
                return try connection.trimScores(of: users, in: project, after: place, by: byteCount - freed)
            }
            (freed, place) = (freed + step.freed, step.end)
        }
        return freed
    }

    /// Each heavy player loses the same fraction.
    private func trimHeavyRows(of project: String, by byteCount: Int) async throws(FeedError) -> Int {
        let share = try await read(for: project) { (connection) throws(SQLError) in
            try connection.measureRepeatedRows(of: project)
        }
        let heavy = share.heaviest(holding: byteCount)
        let held = heavy.reduce(0) { $0 + $1.amount }
        var freed = 0
        for (user, amount) in heavy {
            var rest = amount * byteCount / held
            while rest > 0, !Task.isCancelled {
                let step = try await write(for: project) { [rest] (connection) throws(SQLError) -> Int in
                    if connection.isPostgres { try connection.lock(project: project) }
                    return try connection.trimRepeatedRows(of: user, in: project, by: rest)
                }
                (freed, rest) = (freed + step, step == 0 ? 0 : rest - step)
            }
        }
        return freed
    }
}

extension FairShare {
    /// The fewest owners who hold the amount, and all who are half as heavy as one of them. Empty if there are none.
    fileprivate func heaviest(holding amount: Int) -> [(owner: Owner, amount: Int)] {
        var rest = amount
        for held in holdings.map(\.amount).sorted(by: >) {
            rest -= held
            if rest <= 0 { return holdings.filter { $0.amount >= held / 2 } }
        }
        return []
    }
}

extension ScoreBlock {
    /// Divides the block's size among its scores, by their lengths.
    fileprivate func sizedScores() throws(SQLError) -> [(score: PackedScore, size: Int)] {
        func length(_ score: PackedScore) -> Int { 16 + score.details.suffix.count }
        let all = try scores()
        let total = all.reduce(0) { $0 + length($1) }
        return all.map { ($0, 1 + byteCount * length($0) / total) }
    }
}

extension SQLConnection {
    /// The events besides scores that a device can cause at will.
    private var repeatedRows: String {
        "(\(HistorySchema.isLead) OR type = '\(EventType.groupChanged.rawValue)')"
    }

    private func scoresAndReserve(of project: String, in volume: Int64) throws(SQLError) -> [ProjectScores] {
        try [scores(of: project, in: volume), scores(of: EventQuery.reserve(of: project), in: volume)].compactMap { $0 }
    }

    /// Estimates the bytes of frequent players from up to 256 blocks.
    fileprivate func sampleScores(of project: String) throws(SQLError) -> FairShare<String> {
        var blocks: [(owner: ProjectScores, number: Int)] = []
        for volume in try volumes(from: .start) {
            for owner in try scoresAndReserve(of: project, in: volume) {
                let statement = "SELECT block FROM \(owner.sealedTable) WHERE project = $1 ORDER BY block"
                for var row in try run(statement, .text(owner.project)) { blocks.append((owner, try row.number())) }
            }
        }
        let step = blocks.count / 256 + 1
        var players: [String: (first: Int, last: Int, count: Int, size: Int)] = [:]
        for index in stride(from: 0, to: blocks.count, by: step) {
            let (owner, number) = blocks[index]
            for row in try owner.rows(of: owner.sealedTable, "AND block = $2", [.number(number)]) {
                for (score, size) in try row.block.sizedScores() {
                    let user = score.member.text
                    let seen = players[user] ?? (index, index, 0, 0)
                    players[user] = (seen.first, index, seen.count + 1, seen.size + size)
                }
            }
        }
        var share = FairShare<String>(capacity: .max)
        // One batch that happens to be in the sample says nothing about the other blocks.
        for (user, seen) in players where seen.count >= SQLHistory.heavyCountMin {
            share.charge(seen.size * (seen.first == seen.last ? 1 : step), to: user)
        }
        return share
    }

    /// Removes the players' scores from their next few blocks. For each of them, that is like an expiry.
    fileprivate func trimScores(of users: [String], in project: String, after start: EventPlace, by byteCount: Int)
        throws(SQLError) -> (freed: Int, end: EventPlace)
    {
        let (range, blockCountMax) = (ScoreRange(of: users, after: start), 8)
        for volume in try volumes(from: start) {
            let owners = try scoresAndReserve(of: project, in: volume)
            var blocks: [ScoreBlock] = []
            for owner in owners {
                let countMax = blocks.count + blockCountMax
                try owner.scan(range) { (row) throws(SQLError) in
                    blocks.append(row.block)
                    return blocks.count < countMax
                }
            }
            if blocks.isEmpty { continue }
            var (freed, end, latest) = (0, start, Int64.min)
            for block in blocks.sorted(by: { $0.last < $1.last }).prefix(blockCountMax) where freed < byteCount {
                end = block.last
                for (score, size) in try block.sizedScores() where range.contains(score.place, score.member) {
                    freed += size
                }
            }
            let gone = ScoreRange(of: users, after: start, before: EventPlace(turn: end.turn, number: end.number + 1))
            for owner in owners {
                try owner.remove(gone) { score in
                    latest = max(latest, score.at.milliseconds)
                    return true
                }
            }
            if latest > .min { try note(.scores, of: project, through: latest) }
            return (freed, end)
        }
        return (0, .end)
    }

    fileprivate func measureRepeatedRows(of project: String) throws(SQLError) -> FairShare<String> {
        var share = FairShare<String>(capacity: .max)
        for volume in try volumes(from: .start) {
            let statement = """
                SELECT member, SUM(\(eventSize)) FROM history_events_\(volume)
                WHERE project = $1 AND member IS NOT NULL AND \(repeatedRows)
                GROUP BY member HAVING COUNT(*) >= \(SQLHistory.heavyCountMin) ORDER BY 2 DESC LIMIT 4096
                """
            for var row in try run(statement, .text(project)) {
                let user = try row.text()
                share.charge(try row.number(), to: user)
            }
        }
        return share
    }

    fileprivate func trimRepeatedRows(of user: String, in project: String, by byteCount: Int) throws(SQLError) -> Int {
        let condition = "member = $2 AND \(repeatedRows)"
        for volume in try volumes(from: .start) {
            let statement = """
                SELECT turn, number, \(eventSize), at FROM history_events_\(volume)
                WHERE project = $1 AND \(condition) ORDER BY turn, number LIMIT 1000
                """
            var (freed, end, latest) = (0, EventPlace.start, Int64.min)
            for var row in try run(statement, .text(project), .text(user)) where freed < byteCount {
                (end, freed, latest) = try (row.place(), freed + row.number(), max(latest, row.integer()))
            }
            if freed == 0 { continue }
            try removeEvents(
                of: project, in: volume, where: "\(condition) AND (turn, number) <= ($3, $4)",
                [.text(user)] + end.values)
            // A replay may need the changes of groups, and asks only about scores.
            for part in [HistoryPart.events, .scores] { try note(part, of: project, through: latest) }
            return freed
        }
        return 0
    }
}

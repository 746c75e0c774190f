internal import EventHistories
internal import Leaderboards

// Precondition of everything here: the transaction has the project's lock.
extension ProjectScores {
    /// A block with this many scores is sealed. It has fewer than twice as many.
    static let sealedCountMin = 192
    /// A tail with this many rows is merged into one.
    private static let tailRowCountMax = 16

    private struct TailSize {
        var rows = 0
        var scores = 0
        var nextNumber = 0
    }

    /// Appends the blocks of one turn. A project has either one small block or only large ones.
    static func append(
        _ blocks: [(project: String, blocks: [NewBlock])], to volume: Int64, _ connection: any SQLConnection
    ) throws(SQLError) {
        // Slow projects can be many, so they share their statements.
        var small: [[SQLValue]] = []
        let sizes = try connection.run(each: blocks.map { [.text($0.project)] }) {
            "SELECT project, COUNT(*), SUM(scores), MAX(block) + 1 FROM history_tails_\(volume)"
                + " WHERE project IN (\($0)) GROUP BY project"
        }
        let tails = try sizes.dictionary { row throws(SQLError) in
            try (row.text(), TailSize(rows: row.number(), scores: row.number(), nextNumber: row.number()))
        }
        for (project, new) in blocks {
            let own = ProjectScores(project: project, volume: volume, connection: connection)
            let (tail, first) = (tails[project] ?? TailSize(), new[0].block)
            if first.count >= sealedCountMin {
                try own.seal(tail.rows == 0 ? new : [try own.removeTail(adding: [])] + new)
            } else if tail.scores + first.count >= sealedCountMin {
                try own.seal([try own.removeTail(adding: [first])])
            } else {
                let block = try tail.rows + 1 < tailRowCountMax ? first : own.removeTail(adding: [first]).block
                small.append([.text(project), .number(tail.nextNumber)] + block.values)
            }
        }
        try connection.insertBlocks(small, into: "history_tails_\(volume)")
    }

    /// Rewrites blocks without the matching scores of a range, and returns the places of those.
    @discardableResult
    func remove(_ range: ScoreRange, where matches: (PackedScore) -> Bool) throws(SQLError) -> [EventPlace] {
        var budget = Int.max
        return try remove(range, budget: &budget, where: matches)
    }

    /// The same until a budget is spent. Each rewritten block costs one for each player who leaves it.
    @discardableResult
    func remove(_ range: ScoreRange, budget: inout Int, where matches: (PackedScore) -> Bool) throws(SQLError)
        -> [EventPlace]
    {
        var (places, unlisted) = ([EventPlace](), [UInt32: Set<Int>]())
        try scan(range) { (row) throws(SQLError) in
            var (scores, keys) = (try row.block.scores(), Set<UInt32>())
            scores.removeAll { score in
                guard range.contains(score.place, score.member), matches(score) else { return false }
                places.append(score.place)
                keys.insert(score.member.key)
                return true
            }
            if keys.isEmpty { return true }
            try replace(row, with: scores)
            for key in keys where row.table == sealedTable && !scores.contains(where: { $0.member.key == key }) {
                unlisted[key, default: []].insert(row.number)
            }
            budget -= keys.count
            return budget > 0
        }
        for (key, blocks) in unlisted { try index().remove(key, from: blocks) }
        return places
    }

    /// Removes the tail and the last few blocks, and returns their players. Empty once nothing is left.
    func removeLast() throws(SQLError) -> [String] {
        let sealed = try rows(of: sealedTable, "ORDER BY block DESC LIMIT 8")
        var members: Set<PackedMember> = []
        for row in try tail() + sealed {
            members.formUnion(try row.block.scores().map(\.member))
            try replace(row, with: [])
        }
        try index().truncate(from: sealed.last?.number ?? 0)
        return members.map(\.text)
    }

    /// Removes the scores up to a place. Returns the latest time among those that shared a block with later ones.
    func removeFirst(through end: EventPlace) throws(SQLError) -> Int64 {
        let statement = "SELECT block FROM \(sealedTable) WHERE project = $1 AND (last_turn, last_number) <= ($2, $3)"
        let blocks = try connection.run(statement, [.text(project)] + end.values).decode { row throws(SQLError) in
            try row.number()
        }
        for number in blocks { try delete(block: number, from: sealedTable) }
        var latest = Int64.min
        try remove(ScoreRange(before: EventPlace(turn: end.turn, number: end.number + 1))) { score in
            latest = max(latest, score.at.milliseconds)
            return true
        }
        if let last = blocks.max() { try index().removeRuns(before: last + 1) }
        return latest
    }

    private func delete(block number: Int, from table: String) throws(SQLError) {
        try count(block: number, of: table, sign: -1)
        try connection.run("DELETE FROM \(table) WHERE project = $1 AND block = $2", .text(project), .number(number))
    }

    private func seal(_ blocks: [NewBlock]) throws(SQLError) {
        var (index, rows) = (try index(), [[SQLValue]]())
        let statement = "SELECT latest_at FROM \(sealedTable) WHERE project = $1 ORDER BY block DESC LIMIT 1"
        var latest = try connection.integer(statement, .text(project)) ?? .min
        for var new in blocks {
            latest = max(latest, new.block.latest)
            new.block.latest = latest
            rows.append([.text(project), .number(index.count)] + new.block.values)
            try index.append(new.keys)
        }
        try connection.insertBlocks(rows, into: sealedTable)
    }

    /// Returns the tail and some later blocks as one.
    private func removeTail(adding later: [ScoreBlock]) throws(SQLError) -> NewBlock {
        var scores: [PackedScore] = []
        for block in try tail().map(\.block) + later { scores += try block.scores() }
        guard !scores.isEmpty else { throw ScoreDecoder.damaged }
        try connection.run("DELETE FROM \(tailTable) WHERE project = $1", .text(project))
        return NewBlock(scores[...], compresses: !connection.isPostgres)
    }

    private func replace(_ row: Row, with scores: [PackedScore]) throws(SQLError) {
        let key: [SQLValue] = [.text(project), .number(row.number)]
        try delete(block: row.number, from: row.table)
        if scores.isEmpty { return }
        var block = ScoreBlock(scores[...], compresses: !connection.isPostgres)
        block.latest = row.block.latest
        try connection.insertBlocks([key + block.values], into: row.table)
        try count(block: row.number, of: row.table, sign: 1)
    }
}

extension SQLConnection {
    fileprivate func insertBlocks(_ rows: [[SQLValue]], into table: String) throws(SQLError) {
        try run(each: rows) { "INSERT INTO \(table) (project, block, \(ScoreBlock.columns)) VALUES \($0)" }
    }
}

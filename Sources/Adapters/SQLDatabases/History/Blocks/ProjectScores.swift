internal import EventHistories
internal import Leaderboards

/// The packed scores of one project in one volume: sealed blocks, which a `PlayerIndex` covers, and then a *tail*.
///
/// The tail collects the small blocks of slow projects until they fill one. It has a table of its own, so that Postgres
/// vacuums it often and cheaply. Invariant: blocks are numbered in the order of their scores, and the tail's are later.
struct ProjectScores {
    let project: String
    let volume: Int64
    let connection: any SQLConnection

    struct Row {
        let table: String
        let number: Int
        let block: ScoreBlock
    }

    var sealedTable: String { "history_blocks_\(volume)" }
    var tailTable: String { "history_tails_\(volume)" }

    func index() throws(SQLError) -> PlayerIndex { try PlayerIndex(of: project, in: volume, connection) }

    /// The first or last matching scores of a range, in the order of the search.
    ///
    /// - Parameter budget: how many scores may be decoded, less those that were
    /// - Returns: also the end of the last block read, if the budget ended the search
    func search(
        _ range: ScoreRange, backwards: Bool = false, limit: Int, budget: inout Int,
        where matches: (PackedScore) -> Bool
    ) throws(SQLError) -> (found: [PlacedEvent], cut: EventPlace?) {
        var (found, cut) = ([PlacedEvent](), EventPlace?.none)
        var erasures: Erasures?
        try scan(range, backwards: backwards) { (row) throws(SQLError) in
            var scores = try row.block.scores(in: range)
            if erasures == nil { erasures = try unfinishedErasures() }
            if let erasures, !erasures.isEmpty { scores.removeAll(where: erasures.covers) }
            if backwards { scores.reverse() }
            for score in scores where found.count < limit && matches(score) { found.append(score.placed) }
            if found.count >= limit { return false }
            budget -= row.block.count
            if budget <= 0 { cut = row.block.last }
            return cut == nil
        }
        return (found, cut)
    }

    /// A search without a budget.
    func events(
        _ range: ScoreRange, backwards: Bool = false, limit: Int, where matches: (PackedScore) -> Bool = { _ in true }
    ) throws(SQLError) -> [PlacedEvent] {
        var budget = Int.max
        return try search(range, backwards: backwards, limit: limit, budget: &budget, where: matches).found
    }

    /// The place of the last score, of anybody or of one player, unless `place` is later.
    func last(of user: String? = nil, after place: EventPlace) throws(SQLError) -> EventPlace {
        if let user {
            return try events(ScoreRange(of: [user], after: place), backwards: true, limit: 1).first?.place ?? place
        }
        for table in [tailTable, sealedTable] {
            let statement = "SELECT last_turn, last_number FROM \(table) WHERE project = $1 ORDER BY block DESC LIMIT 1"
            if let last = try connection.place(statement, [.text(project)]) { return max(place, last) }
        }
        return place
    }

    /// The end of the sealed blocks that have only earlier scores.
    func place(before time: Timestamp) throws(SQLError) -> EventPlace {
        try connection.place(
            "SELECT last_turn, last_number FROM \(sealedTable) WHERE project = $1 AND latest_at < $2"
                + " ORDER BY latest_at DESC, block DESC LIMIT 1",
            [.text(project), .integer(time.milliseconds)]) ?? .start
    }

    /// Visits the blocks that may have scores of a range, until `visit` returns false.
    func scan(_ range: ScoreRange, backwards: Bool = false, _ visit: (Row) throws(SQLError) -> Bool) throws(SQLError) {
        if !backwards, try !scanSealed(range, backwards: false, visit) { return }
        let tail = try tail(after: range.after)
        for row in backwards ? tail.reversed() : tail where try !visit(row) { return }
        if backwards { _ = try scanSealed(range, backwards: true, visit) }
    }

    func tail(after place: EventPlace = .start) throws(SQLError) -> [Row] {
        try rows(of: tailTable, "AND (last_turn, last_number) > ($2, $3) ORDER BY block", place.values)
    }

    func rows(of table: String, _ clauses: String, _ values: [SQLValue] = []) throws(SQLError) -> [Row] {
        try connection.run(
            "SELECT block, \(ScoreBlock.columns) FROM \(table) WHERE project = $1 \(clauses)", [.text(project)] + values
        ).decode { row throws(SQLError) in Row(table: table, number: try row.number(), block: try ScoreBlock(&row)) }
    }

    /// Returns false if `visit` did.
    private func scanSealed(
        _ range: ScoreRange, backwards: Bool, _ visit: (Row) throws(SQLError) -> Bool
    ) throws(SQLError) -> Bool {
        guard let first = try firstBlock(endingAfter: range.after) else { return true }
        let index = try index()
        let last = try range.before == .end ? nil : firstBlock(endingAfter: range.before)
        let blocks = first..<max(first, last.map { $0 + 1 } ?? index.count)
        func visitAll(_ numbers: some Sequence<Int>) throws(SQLError) -> Bool {
            for number in numbers where blocks.contains(number) {
                for row in try rows(of: sealedTable, "AND block = $2", [.number(number)]) where try !visit(row) {
                    return false
                }
            }
            return true
        }
        guard let keys = range.members.map({ PlayerKeys($0.keys) }) else {
            return try backwards ? visitAll(blocks.reversed()) : visitAll(blocks)
        }
        var runs = index.runs(covering: blocks)
        if backwards { runs.reverse() }
        let step = keys.all.count > 8 ? 1 : 64
        for start in stride(from: 0, to: runs.count, by: step) {
            var numbers = try index.blocks(with: keys, in: runs[start...].prefix(step))
            if backwards { numbers.reverse() }
            if try !visitAll(numbers) { return false }
        }
        return true
    }

    private func firstBlock(endingAfter place: EventPlace) throws(SQLError) -> Int? {
        var row = try connection.run(
            "SELECT block FROM \(sealedTable) WHERE project = $1 AND (last_turn, last_number) > ($2, $3)"
                + " ORDER BY last_turn, last_number LIMIT 1", [.text(project)] + place.values
        ).first
        return try row?.number()
    }
}

extension SQLConnection {
    /// Nil if the volume has only rows.
    func scores(of project: String, in volume: Int64) throws(SQLError) -> ProjectScores? {
        guard try isPacked(volume) else { return nil }
        // Dropping a volume locks this table first. Any other order could deadlock with that.
        if isPostgres { try define("LOCK TABLE history_events_\(volume) IN ACCESS SHARE MODE") }
        return ProjectScores(project: project, volume: volume, connection: self)
    }

    /// Whether the volume has the tables for blocks.
    func isPacked(_ volume: Int64) throws(SQLError) -> Bool {
        try !run("SELECT number FROM history_packed_volumes WHERE number = $1", .integer(volume)).isEmpty
    }
}

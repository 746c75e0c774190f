internal import Cryptography
package import EventHistories
package import Leaderboards
internal import ShardModel

/// The tables for deferred score events. They have their own list of steps, which older nodes ignore.
enum BacklogSchema {
    static let migrator = Migrator(
        [Migrator.Step("backlogs", tables), Migrator.Step("erasures and periods", additions)],
        notedIn: "history_backlog_version")

    private static let tables = [
        """
        CREATE TABLE history_backlogs (
            shard BIGINT NOT NULL,
            project TEXT COLLATE "binary" NOT NULL,
            next_record BIGINT NOT NULL,
            last_record BIGINT NOT NULL,
            position BIGINT NOT NULL,
            since BIGINT NOT NULL,
            parent_shard BIGINT,
            parent_record BIGINT,
            PRIMARY KEY (shard, project)
        )
        """,
        // A leaderboard's number, id, project and former definition, or an erasure's operation and digest.
        """
        CREATE TABLE history_backlog_notes (
            shard BIGINT NOT NULL,
            record BIGINT NOT NULL,
            number BIGINT NOT NULL,
            name TEXT COLLATE "binary" NOT NULL,
            project TEXT,
            definition TEXT,
            PRIMARY KEY (shard, record, number, name)
        )
        """,
        """
        CREATE TABLE history_score_gaps (
            shard BIGINT NOT NULL,
            project TEXT COLLATE "binary" NOT NULL,
            last_record BIGINT NOT NULL,
            first_record BIGINT NOT NULL,
            reason TEXT NOT NULL,
            at BIGINT NOT NULL,
            PRIMARY KEY (shard, project, last_record, first_record)
        )
        """,
    ]

    private static let additions = [
        "ALTER TABLE history_score_gaps ADD COLUMN first_at BIGINT",
        "ALTER TABLE history_score_gaps ADD COLUMN last_at BIGINT",
        // Players whose scores up to `at`, stored before `turn`, have yet to be removed from blocks.
        """
        CREATE TABLE history_erasures (
            project TEXT COLLATE "binary" NOT NULL,
            volume BIGINT NOT NULL,
            member TEXT COLLATE "binary" NOT NULL,
            at BIGINT NOT NULL,
            turn BIGINT NOT NULL,
            PRIMARY KEY (project, volume, member)
        )
        """,
    ]

    /// The project is empty in a gap of all projects.
    fileprivate static let gapColumns = "shard, project, last_record, first_record, reason, at, first_at, last_at"
    fileprivate static let columns = [
        "shard", "project", "next_record", "last_record", "position", "since", "parent_shard", "parent_record",
    ]
    fileprivate static let selection = "SELECT \(columns.joined(separator: ", ")) FROM history_backlogs"
}

extension SQLHistory {
    package func backlogs() async throws(FeedError) -> [FeedBacklog] {
        try await select(BacklogSchema.selection, as: FeedBacklog.init(row:))
    }

    package func backlogNotes(of shard: ShardID) async throws(FeedError) -> [BacklogNote] {
        try await select(
            "SELECT record, number, name, project, definition FROM history_backlog_notes WHERE shard = $1"
                + " ORDER BY record, number", [.shard(shard)], as: BacklogNote.init(row:))
    }
}

extension SQLConnection {
    func hasBacklogs(expectedBy part: FeedPart) throws(SQLError) -> Bool {
        guard let update = part.backlogs else { return true }
        let rows = try run(BacklogSchema.selection + " WHERE shard = $1", .shard(part.shard))
        return Set(try rows.decode(FeedBacklog.init(row:))) == update.expected
    }

    func storeBacklogs(of part: FeedPart, at now: Timestamp) throws(SQLError) {
        for gap in part.scoreGaps { try addScoreGap(gap, of: part.shard, at: now) }
        guard let update = part.backlogs else { return }
        let shard = SQLValue.shard(part.shard)
        try run("DELETE FROM history_backlogs WHERE shard = $1", shard)
        try run(each: update.current.map(\.values)) {
            "INSERT INTO history_backlogs (\(BacklogSchema.columns.joined(separator: ", "))) VALUES \($0)"
        }
        // After a restore, the numbers of records repeat.
        let needed = part.gap == nil ? update.current.map(\.next).min() : nil
        try run(
            "DELETE FROM history_backlog_notes WHERE shard = $1 AND record < $2", shard,
            needed.map(SQLValue.bits) ?? .integer(.max))
        try run(each: update.newNotes.map { [shard] + $0.values }) {
            "INSERT INTO history_backlog_notes (shard, record, number, name, project, definition) VALUES \($0)"
                + " ON CONFLICT DO NOTHING"
        }
    }

    /// Those of whole records, then those of single projects' scores.
    func gaps() throws(SQLError) -> [ShardGap] {
        let whole = try run(
            "SELECT shard, '', last_record, first_record, reason, at, NULL, NULL FROM history_gaps ORDER BY turn, shard"
        )
        let partial = try run("SELECT \(BacklogSchema.gapColumns) FROM history_score_gaps ORDER BY at, 1, 2, 4")
        return try (whole + partial).decode(ShardGap.init(row:))
    }

    /// Removes the first records from a gap. Returns no row if the gap has changed.
    func shortenScoreGap(_ gap: ShardGap, through record: UInt64) throws(SQLError) -> [SQLRow] {
        let found = try run(
            "DELETE FROM history_score_gaps WHERE shard = $1 AND project = $2 AND last_record = $3"
                + " AND first_record = $4 RETURNING shard", gap.gap.key(in: gap.shard))
        if !found.isEmpty, let rest = gap.rest(after: record) { try addScoreGap(rest.gap, of: gap.shard, at: gap.at) }
        return found
    }

    /// Merges the gap with one that ends right before it. Unreadable records, which may be scattered, merge for an hour.
    private func addScoreGap(_ gap: FeedGap, of shard: ShardID, at now: Timestamp) throws(SQLError) {
        var gap = gap
        for var row in try run(
            "DELETE FROM history_score_gaps WHERE shard = $1 AND project = $2 AND reason = $3"
                + " AND (last_record = $4 OR at > $5) RETURNING \(BacklogSchema.gapColumns)",
            .shard(shard), .text(gap.project ?? ""), .text(gap.reason.rawValue), .bits(gap.records.lowerBound &- 1),
            .integer(gap.reason == .unreadable ? now.milliseconds - 3_600_000 : .max))
        {
            gap.merge(try ShardGap(row: &row).gap)
        }
        var values: [SQLValue] = gap.key(in: shard) + [.text(gap.reason.rawValue), .integer(now.milliseconds)]
        values += [gap.period?.lowerBound, gap.period?.upperBound].map { SQLValue($0?.milliseconds) }
        try run(
            "INSERT INTO history_score_gaps (\(BacklogSchema.gapColumns))"
                + " VALUES ($1, $2, $3, $4, $5, $6, $7, $8) ON CONFLICT DO NOTHING", values)
    }
}

extension ShardGap {
    fileprivate init(row: inout SQLRow) throws(SQLError) {
        let (shard, project) = (ShardID(UInt16(truncatingIfNeeded: try row.integer())), try row.text())
        let (last, first) = (try row.bits(), try row.bits())
        let reason = FeedGap.Reason(rawValue: try row.text()) ?? .cut
        let gap = FeedGap(records: first...max(first, last), reason: reason, project: project.isEmpty ? nil : project)
        self.init(shard: shard, gap: gap, at: Timestamp(milliseconds: try row.integer()))
        if let start = try row.optionalInteger(), let end = try row.optionalInteger() {
            self.gap.period = Timestamp(milliseconds: start)...Timestamp(milliseconds: max(start, end))
        }
    }
}

extension FeedGap {
    fileprivate func key(in shard: ShardID) -> [SQLValue] {
        [.shard(shard), .text(project ?? ""), .bits(records.upperBound), .bits(records.lowerBound)]
    }
}

extension FeedBacklog {
    fileprivate init(row: inout SQLRow) throws(SQLError) {
        let (shard, project) = (ShardID(UInt16(truncatingIfNeeded: try row.integer())), try row.text())
        let (next, last, position) = (try row.bits(), try row.bits(), LogPosition(try row.bits()))
        self.init(of: project, in: shard, next: next, at: position, since: Timestamp(milliseconds: try row.integer()))
        self.last = last
        if let number = try row.optionalInteger() {
            parent = Parent(shard: ShardID(UInt16(truncatingIfNeeded: number)), record: try row.bits())
        }
    }

    fileprivate var values: [SQLValue] {
        let own: [SQLValue] = [
            .shard(shard), .text(project), .bits(next), .bits(last), .bits(position.value),
            .integer(since.milliseconds),
        ]
        guard let parent else { return own + [.null, .null] }
        return own + [.shard(parent.shard), .bits(parent.record)]
    }
}

extension BacklogNote {
    fileprivate init(row: inout SQLRow) throws(SQLError) {
        let (record, number, name) = (try row.bits(), try row.integer(), try row.text())
        guard let project = try row.optionalText() else {
            self.init(.erasure(digest: name, operation: Int(number)), in: record)
            return
        }
        let key = LeaderboardKey(project: project, id: name)
        guard let bytes = [UInt8](hexadecimal: try row.text().utf8),
            let board = try? FeedBoard(key: key, encodedDefinition: bytes)
        else { throw .failed("a former definition of \(key) in the history is damaged") }
        self.init(.formerBoard(UInt32(truncatingIfNeeded: number), board), in: record)
    }

    fileprivate var values: [SQLValue] {
        switch change {
        case .erasure(let digest, let operation): [.bits(record), .number(operation), .text(digest), .null, .null]
        case .formerBoard(let number, let board):
            [
                .bits(record), .integer(Int64(number)), .text(board.key.id), .text(board.key.project),
                .text(board.encodedDefinition.hexadecimal),
            ]
        }
    }
}

extension SQLValue {
    static func shard(_ id: ShardID) -> SQLValue { .integer(Int64(id.number)) }
    static func bits(_ number: UInt64) -> SQLValue { .integer(Int64(bitPattern: number)) }
}

extension SQLRow {
    mutating func bits() throws(SQLError) -> UInt64 { UInt64(bitPattern: try integer()) }

    /// A case of an enum, by its raw value.
    mutating func knownCase<Value: RawRepresentable<String>>() throws(SQLError) -> Value {
        guard let value = Value(rawValue: try text()) else { throw .newerHistory }
        return value
    }
}

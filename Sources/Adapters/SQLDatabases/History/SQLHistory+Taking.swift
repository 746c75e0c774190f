internal import Cryptography
package import EventHistories
package import Events
package import Leaderboards
package import ShardModel

extension SQLHistory {
    package func take(
        _ parts: [FeedPart], upTo end: LogPosition?, at now: Timestamp
    ) async throws(FeedError) -> Set<ShardID> {
        try await take(parts, upTo: end, at: now, packs: true)
    }

    func take(_ parts: [FeedPart], upTo end: LogPosition?, at now: Timestamp, packs: Bool) async throws(FeedError)
        -> Set<ShardID>
    {
        let volumes = VolumeChoice(at: now, location.volumes, keepingDays: keptDays)
        let isSQLite = database is SQLiteDatabase
        let transaction = FeedTransaction(parts, upTo: end, volumes, clock, packs: packs, compresses: isSQLite)
        return try await take(transaction, at: now)
    }

    /// Encodes parts for a restore, which is the only writer. They take about `byteCount` of memory while they wait.
    ///
    /// Precondition: they don't have both events and erasures.
    package func prepare(_ parts: [FeedPart], at now: Timestamp)
        -> (byteCount: Int, store: @Sendable () async throws -> Void)
    {
        let volumes = VolumeChoice(at: now, location.volumes, keepingDays: keptDays)
        let isSQLite = database is SQLiteDatabase
        var transaction = FeedTransaction(parts, upTo: nil, volumes, clock, packs: true, compresses: isSQLite)
        transaction.releaseEvents()
        let store: @Sendable () async throws -> Void = { [transaction, count = parts.count] in
            let taken = try await self.take(transaction, at: now)
            guard taken.count == count else { throw FeedError.failed("another process is writing to it") }
        }
        return (transaction.byteCount, store)
    }

    private func take(_ transaction: FeedTransaction, at now: Timestamp) async throws(FeedError) -> Set<ShardID> {
        let outcome = try await commit(transaction)
        await dropExpiredVolumes(at: now, isVolumeNew: outcome.isVolumeNew)
        return outcome.taken
    }

    private func commit(_ transaction: FeedTransaction) async throws(FeedError) -> FeedTransaction.Outcome {
        let mayBeConcurrent = database is PostgresDatabase && transaction.mayBeConcurrent
        if mayBeConcurrent, let outcome = try await write(transaction.runConcurrently) { return outcome }
        return try await write(transaction.runExclusively)
    }
}

extension SQLHistory: GapFilling {
    package func fill(
        _ gap: ShardGap, through record: UInt64, with events: [FeedEvent], _ plays: PlayTally,
        erasing erased: [ErasedUser],
        at now: Timestamp
    ) async throws(FeedError) -> Bool {
        let volumes = VolumeChoice(at: now, location.volumes, keepingDays: keptDays)
        let place: [SQLValue] = [.integer(Int64(gap.shard.number))] + gap.gap.values
        return try await write { (connection) throws(SQLError) in
            let turn = try connection.beginTurn(atLeast: self.clock.turn)
            // Parameters are numbered in the order in which they occur.
            let found: [SQLRow]
            if gap.gap.project != nil {
                found = try connection.shortenScoreGap(gap, through: record)
            } else if let rest = gap.rest(after: record) {
                found = try connection.run(
                    "UPDATE history_gaps SET first_record = $1"
                        + " WHERE shard = $2 AND first_record = $3 AND last_record = $4 RETURNING shard",
                    [rest.gap.values[0]] + place)
            } else {
                found = try connection.run(
                    "DELETE FROM history_gaps WHERE shard = $1 AND first_record = $2 AND last_record = $3"
                        + " RETURNING shard", place)
            }
            if found.isEmpty { return false }
            try connection.count(plays, at: now, keepingHoursSince: volumes.oldest)
            try connection.erase(Set(erased), in: turn)
            var part = FeedPart(shard: gap.shard, after: nil, place: .start)
            part.events = events
            let batch = EventBatch([part], packs: true, compresses: !connection.isPostgres)
            _ = try batch.insert(in: turn, volumes, connection)
            return true
        }
    }
}

extension FeedGap {
    /// First and last record.
    fileprivate var values: [SQLValue] { [.bits(records.lowerBound), .bits(records.upperBound)] }
}

extension Timestamp {
    /// Hours since 1970.
    var hour: Int64 { milliseconds / 3_600_000 }
}

extension SQLConnection {
    /// Moves a shard's place to that of the part. False if it isn't where the part begins.
    func move(_ part: FeedPart) throws(SQLError) -> Bool {
        let shard = SQLValue.integer(Int64(part.shard.number))
        guard let after = part.after else {
            return try !run(
                "INSERT INTO history_places (shard, record, hash_low, hash_high, epoch, position)"
                    + " VALUES ($1, $2, $3, $4, $5, $6) ON CONFLICT (shard) DO NOTHING RETURNING shard",
                [shard] + part.place.values
            ).isEmpty
        }
        return try !run(
            "UPDATE history_places SET record = $1, hash_low = $2, hash_high = $3, epoch = $4, position = $5"
                + " WHERE shard = $6 AND record = $7 AND hash_low = $8 AND hash_high = $9 RETURNING shard",
            part.place.values + [shard] + after.values.prefix(3)
        ).isEmpty
    }

    func change(_ change: FeedBoards.Change, of shard: ShardID) throws(SQLError) {
        let place: [SQLValue] = [.integer(Int64(shard.number)), .integer(Int64(change.number))]
        guard let board = change.board else {
            try run("DELETE FROM history_boards WHERE shard = $1 AND number = $2", place)
            return
        }
        try run(
            "INSERT INTO history_boards (shard, number, project, leaderboard, definition) VALUES ($1, $2, $3, $4, $5)"
                + " ON CONFLICT (shard, number) DO UPDATE SET project = excluded.project,"
                + " leaderboard = excluded.leaderboard, definition = excluded.definition",
            place + [.text(board.key.project), .text(board.key.id), .text(board.encodedDefinition.hexadecimal)])
    }

    func note(_ gap: FeedGap, of shard: ShardID, _ turn: Int64, _ now: Timestamp) throws(SQLError) {
        try run(
            "INSERT INTO history_gaps (shard, first_record, last_record, reason, at, turn)"
                + " VALUES ($1, $2, $3, $4, $5, $6)",
            [.shard(shard)] + gap.values + [.text(gap.reason.rawValue), .integer(now.milliseconds), .integer(turn)])
    }

    /// Removes the stored events of people, and their names from others.
    ///
    /// Every shard logs an erasure. One that lags must spare what happened after the player came back.
    ///
    /// - Parameter parts: those whose events are about to be stored
    func erase(_ users: Set<ErasedUser>, in turn: Int64, before parts: [FeedPart] = []) throws(SQLError) {
        if users.isEmpty { return }
        for user in users {
            try run(
                "DELETE FROM history_reviews WHERE project = $1 AND member = $2 AND at <= $3", .text(user.project),
                .text(EventDocument.text(of: user.name)), user.timeLimit)
            try forgetInReplays(EventDocument.text(of: user.name), of: user.project, erasedAt: user.at)
        }
        var later = LaterEvents(of: users, in: parts)
        var budget = ProjectScores.erasureBudget
        for var row in try run("SELECT number FROM history_volumes") {
            let volume = try row.integer()
            for user in users {
                for owner in [user.project, EventQuery.reserve(of: user.project)] {
                    try removeEvents(
                        of: owner, in: volume, where: "member = $2 AND at <= $3",
                        [.text(EventDocument.text(of: user.name)), user.timeLimit])
                }
                try forget(user, in: volume)
            }
            try removeScores(of: users, in: volume, turn, sparing: &later, &budget)
            for user in users {
                let statement = "SELECT id, type FROM history_events_\(volume) WHERE project = $1 AND member = $2"
                for var row in try run(statement, .text(user.project), .text(EventDocument.text(of: user.name))) {
                    later.ids.insert(try row.text())
                    if EventType(rawValue: Character(try row.text()))?.isScore == true { later.scorers.insert(user) }
                }
            }
        }
        try forgetPlayers(users, returned: later.scorers)
        for user in users { try forgetDeliveries(about: user, except: later.ids) }
    }

    private func removeScores(
        of users: Set<ErasedUser>, in volume: Int64, _ turn: Int64, sparing later: inout LaterEvents,
        _ budget: inout Int
    )
        throws(SQLError)
    {
        for (project, own) in Dictionary(grouping: users, by: \.project) {
            let names = own.map { EventDocument.text(of: $0.name) }
            let times: [Int64] = own.map { $0.at?.milliseconds ?? .max }
            let erasedAt = Dictionary(zip(names.map { PackedMember($0) }, times), uniquingKeysWith: max)
            var scorers: Set<PackedMember> = []
            for project in [project, EventQuery.reserve(of: project)] {
                for score in try scores(of: project, in: volume)?.erase(erasedAt, in: turn, budget: &budget) ?? [] {
                    later.ids.insert(score.event.id)
                    scorers.insert(PackedMember(score.event.user ?? ""))
                }
            }
            for (user, name) in zip(own, names) where scorers.contains(PackedMember(name)) {
                later.scorers.insert(user)
            }
        }
    }

    /// Removes a person from the first places of ended seasons, and from their successors' events.
    private func forget(_ user: ErasedUser, in volume: Int64) throws(SQLError) {
        let name = EventDocument.text(of: user.name)
        func mentions(among kind: String) throws(SQLError) -> [SQLRow] {
            try run(
                "SELECT turn, number, details FROM history_events_\(volume)"
                    + " WHERE project = $1 AND \(kind) AND \(HistorySchema.isNews)"
                    + " AND details LIKE $2 ESCAPE '\\' AND at <= $3",
                .text(user.project), .text(user.mentionPattern), user.timeLimit)
        }
        let rows = try mentions(among: HistorySchema.isEnding) + mentions(among: HistorySchema.isResult)
        let leads = try run(
            "SELECT turn, number, details FROM history_events_\(volume)"
                + " WHERE project = $1 AND \(HistorySchema.isLead) AND \(HistorySchema.isNews)"
                + " AND \(HistorySchema.tail(of: "details")) = \(HistorySchema.tail(of: "CAST($2 AS TEXT)")) AND at <= $3",
            .text(user.project), .text(EventDocument.ending(withFormerLeader: name)), user.timeLimit)
        for var row in rows + leads {
            let place: [SQLValue] = [.integer(try row.integer()), .integer(try row.integer())]
            guard let details = EventDocument.details(try row.text(), without: name) else { continue }
            try run(
                "UPDATE history_events_\(volume) SET details = $1 WHERE project = $2 AND turn = $3 AND number = $4",
                [.text(details), .text(user.project)] + place)
        }
    }

    /// What was sent about a person may be repeated in the answer of an endpoint.
    /// A notice has no place, and is queued with the time of its cause.
    private func forgetDeliveries(about user: ErasedUser, except events: Set<String>) throws(SQLError) {
        let found = try run(
            "SELECT endpoint, event FROM history_deliveries"
                + " WHERE project = $1 AND (member = $2 OR details LIKE $3 ESCAPE '\\')"
                + " AND (turn IS NOT NULL OR queued_at <= $4)",
            .text(user.project), .text(EventDocument.text(of: user.name)), .text(user.mentionPattern), user.timeLimit)
        for var row in found {
            let (endpoint, event) = (try row.text(), try row.text())
            for table in ["history_deliveries", "history_attempts"] where !events.contains(event) {
                try run(
                    "DELETE FROM \(table) WHERE project = $1 AND endpoint = $2 AND event = $3",
                    .text(user.project), .text(endpoint), .text(event))
            }
        }
    }
}

/// What erased players have done since they came back.
private struct LaterEvents {
    var ids: Set<String> = []
    var scorers: Set<ErasedUser> = []

    init(of users: Set<ErasedUser>, in parts: [FeedPart]) {
        let byName = Dictionary(grouping: users, by: \.name)
        for part in parts {
            for event in part.events where event.type.isScore {
                for user in byName[event.user ?? []] ?? [] where user.project == event.key.project {
                    if let erasedAt = user.at, event.at > erasedAt { scorers.insert(user) }
                }
            }
        }
    }
}

extension ErasedUser {
    fileprivate var timeLimit: SQLValue { .integer(at?.milliseconds ?? .max) }

    /// What LIKE finds in details that mention the person.
    fileprivate var mentionPattern: String {
        let mention = EventDocument.mention(of: EventDocument.text(of: name))
        return "%" + mention.map { "%_\\".contains($0) ? "\\\($0)" : "\($0)" }.joined() + "%"
    }
}

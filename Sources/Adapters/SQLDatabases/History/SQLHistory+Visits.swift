internal import Events
internal import Leaderboards
internal import ShardModel

/// The queued visits of one range of `history_players` (docs/internals/events.md).
///
/// Counting a visit at once reads and writes a random page of that table. A bucket collects thousands, which then share
/// the pages of its range. In SQLite all projects share 16 buckets. In Postgres each has its own, under its lock.
///
/// Invariant: every row of `history_visits` has a bucket with `number < count` and `firstDay <= day`.
private struct VisitBucket {
    /// A transaction with fewer visits counts them at once.
    static let queuedCountMin = 64
    static let fullCount = 16_384
    /// A restore leaves this many to the node, which counts them while it serves.
    static let restoredCountMax = 16 * fullCount
    static let ageMax = Duration.seconds(300)
    /// With more digests, SQLite would give each row an overflow page.
    static let rowCountMax = 48
    static let table = MergedTable(
        "history_visit_buckets", key: ["bucket"], ["visits": .replaced, "first_day": .replaced, "since": .replaced])

    var count = 0
    var firstDay = Int.max
    let since: Timestamp

    func isDue(at now: Timestamp) -> Bool { count >= Self.fullCount || since.advanced(by: Self.ageMax) <= now }
}

// Precondition, except for `removeActivity` and `queuedBuckets`: the transaction has the projects' locks.
extension SQLConnection {
    /// Counts or queues visits, and counts buckets that are due: those of other projects only in an exclusive turn.
    func add(_ visits: Visits, at now: Timestamp, mayQueue: Bool, isExclusive: Bool) throws(SQLError) {
        guard let lastDay = visits.groups.keys.map(\.day).max() else { return }
        var queues: [Int: Visits] = [:]
        for (group, players) in visits.groups {
            queues[firstBucket(of: group.project), default: Visits()].groups[group] = players
        }
        var buckets = try visitBuckets(from: isExclusive ? nil : Array(queues.keys))
        // Buckets fill up together. Counting twice as much as arrives bounds both the queue and the transaction.
        var allowance = 2 * visits.count
        for (number, bucket) in buckets.sorted(by: { $0.value.count > $1.value.count }) {
            let isUrgent = lastDay - bucket.firstDay > PlayerDays.reach
            guard isUrgent || (allowance > 0 && bucket.isDue(at: now)) else { continue }
            if !isUrgent, bucket.count < VisitBucket.restoredCountMax, try restoreMark() == -1 { continue }
            try count(queued: try run(Self.dequeue(""), .number(number)))
            try run("DELETE FROM history_visit_buckets WHERE bucket = $1", .number(number))
            buckets[number] = nil
            allowance -= bucket.count
        }
        var few = Visits()
        for (first, own) in queues {
            if mayQueue, own.count >= VisitBucket.queuedCountMin {
                try enqueue(own, into: buckets, from: first, at: now)
            } else {
                few.groups.merge(own.groups) { $1 }
            }
        }
        try count(few)
    }

    /// Postgres has some for a few minutes after a restore from SQLite.
    func hasSharedVisitBuckets() throws(SQLError) -> Bool { try !visitBuckets(from: [0]).isEmpty }

    private func firstBucket(of project: String) -> Int {
        isPostgres ? ProjectLock.id(of: project) * PlayerDigest.bucketCount : 0
    }

    /// The buckets with visits of a project.
    func queuedBuckets(of project: String) throws(SQLError) -> [Int] {
        try run("SELECT DISTINCT bucket FROM history_visits WHERE project = $1", .text(project)).decode {
            row throws(SQLError) in try row.number()
        }
    }

    func countQueued(of project: String, in bucket: Int) throws(SQLError) {
        try count(queued: try run(Self.dequeue(" AND project = $2"), .number(bucket), .text(project)))
    }

    /// Removes the digests of erased players. Their visits stay in the sums.
    ///
    /// - Parameter returned: those who have scored since their erasure. They keep the days that are certainly later.
    func forgetPlayers(_ users: some Sequence<ErasedUser>, returned: Set<ErasedUser>) throws(SQLError) {
        for (project, users) in Dictionary(grouping: users, by: \.project) {
            let players = users.map { PlayerDigest(of: $0.name, in: project) }
            // A restored history may have the other database's buckets.
            for first in [0, ProjectLock.id(of: project) * PlayerDigest.bucketCount] {
                for bucket in Set(players.map(\.bucket)) { try countQueued(of: project, in: first + bucket) }
            }
            let known = try days(of: players)
            // Several shards may have logged one person's erasure, or the person was erased twice.
            for (player, erasures) in Dictionary(grouping: users, by: { PlayerDigest(of: $0.name, in: project) }) {
                // A local day is at most one after UTC's.
                let day = (erasures.compactMap(\.at).max()?.day ?? Int(Int32.max)) + 1
                guard let days = known[player]?.forgetting(through: day) else { continue }
                guard days.last > day || returned.isSuperset(of: erasures) else {
                    try remove([player])
                    continue
                }
                try run(
                    "UPDATE history_players SET first_day = $1, days = $2 WHERE player = $3", .number(days.first),
                    .integer(Int64(bitPattern: days.bits)), .text(player.text))
            }
        }
    }

    /// Removes the digests of some players of a deleted project, and its queued visits, which would bring them back.
    func removeActivity(of users: [[UInt8]], in project: String) throws(SQLError) {
        if users.isEmpty { return }
        try run("DELETE FROM history_visits WHERE project = $1", .text(project))
        try remove(users.map { PlayerDigest(of: $0, in: project) })
    }

    func remove(_ players: [PlayerDigest]) throws(SQLError) {
        try run(each: players.map { [.text($0.text)] }) { "DELETE FROM history_players WHERE player IN (\($0))" }
    }

    /// - Parameter firsts: the first bucket of each wanted project; nil for all
    private func visitBuckets(from firsts: [Int]?) throws(SQLError) -> [Int: VisitBucket] {
        let selection = "SELECT bucket, visits, first_day, since FROM history_visit_buckets"
        let rows: [SQLRow] =
            if let firsts {
                try run(each: firsts.map { [.number($0)] }) {
                    "\(selection) JOIN (VALUES \($0)) AS firsts ON bucket BETWEEN CAST(column1 AS BIGINT)"
                        + " AND CAST(column1 AS BIGINT) + \(PlayerDigest.bucketCount - 1)"
                }
            } else { try run(selection) }
        return try rows.dictionary { row throws(SQLError) in
            let number = try row.number()
            let bucket = try VisitBucket(
                count: row.number(), firstDay: row.number(), since: Timestamp(milliseconds: row.integer()))
            return (number, bucket)
        }
    }

    private func enqueue(_ visits: Visits, into stored: [Int: VisitBucket], from first: Int, at now: Timestamp)
        throws(SQLError)
    {
        var (buckets, rows) = ([Int: VisitBucket](), [[SQLValue]]())
        for (group, players) in visits.groups {
            var sorted = [[PlayerDigest]](repeating: [], count: PlayerDigest.bucketCount)
            for player in players { sorted[player.bucket].append(player) }
            for (number, players) in zip(first..., sorted) where !players.isEmpty {
                var bucket = buckets[number] ?? stored[number] ?? VisitBucket(since: now)
                for start in stride(from: 0, to: players.count, by: VisitBucket.rowCountMax) {
                    rows.append([
                        .number(number), .number(bucket.count + start), .text(group.project), .number(group.day),
                        .text(PlayerDigest.joined(players[start...].prefix(VisitBucket.rowCountMax))),
                    ])
                }
                bucket.count += players.count
                bucket.firstDay = min(bucket.firstDay, group.day)
                buckets[number] = bucket
            }
        }
        try insert(rows, into: "history_visits", ["bucket", "number", "project", "day", "players"])
        try VisitBucket.table.merge(
            buckets.map { [.number($0), .number($1.count), .number($1.firstDay), .integer($1.since.milliseconds)] },
            self)
    }

    private static func dequeue(_ condition: String) -> String {
        "DELETE FROM history_visits WHERE bucket = $1\(condition) RETURNING project, day, players"
    }

    private func count(queued rows: [SQLRow]) throws(SQLError) {
        var visits = Visits()
        for var row in rows {
            let group = Visits.Group(project: try row.text(), day: try row.number())
            visits.groups[group, default: []] += PlayerDigest.split(try row.text())
        }
        try count(visits)
    }
}

internal import EventHistories
internal import Leaderboards
private import Synchronization

/// Into which volume new events go, and what is old.
struct VolumeChoice {
    let period: Int64
    let now: Timestamp
    /// The start of the retention period.
    let oldest: Timestamp

    init(at now: Timestamp, _ period: VolumePeriod, keepingDays days: Int) {
        self.now = now
        self.period = period.number(at: now)
        oldest = now.advanced(by: .seconds(-86_400 * days))
    }
}

/// Decides when to look for expired volumes: after a start or a new volume, until none is left.
final class VolumeExpiry: Sendable {
    fileprivate struct State {
        var dueAt: Timestamp? = Timestamp(milliseconds: 0)
        var report: @Sendable (String) -> Void = { _ in }
    }

    fileprivate let state = Mutex(State())
}

extension SQLHistory {
    /// Sets the receiver of the reason why expired events can't be dropped. It is called at most once a minute.
    package func onExpiryFailure(_ report: @escaping @Sendable (_ reason: String) -> Void) {
        expiry.state.withLock { $0.report = report }
    }

    /// Runs in transactions of its own, so that a dump or a view that holds an old table doesn't stop new events.
    ///
    /// Volumes go strictly in order: replays take a leaderboard's first event as proof that the later ones are there.
    func dropExpiredVolumes(at now: Timestamp, isVolumeNew: Bool) async {
        let isDue = expiry.state.withLock { state in
            if isVolumeNew { state.dueAt = now }
            guard let dueAt = state.dueAt, dueAt <= now else { return false }
            state.dueAt = nil
            return true
        }
        guard isDue else { return }
        let days = keptDays
        do throws(FeedError) {
            let expired = try await read { (connection) throws(SQLError) in try connection.volumes(olderThan: days) }
            for volume in expired {
                let isGone = try await write { (connection) throws(SQLError) in try connection.drop(volume) }
                if !isGone { return expiry.state.withLock { $0.dueAt = now } }
            }
        } catch {
            let report = expiry.state.withLock { state in
                state.dueAt = now.advanced(by: .seconds(60))
                return state.report
            }
            report(error.reason)
        }
    }
}

extension SQLConnection {
    /// The number of the volume for new events. Begins another one in a new period.
    func volume(_ volumes: VolumeChoice, _ turn: Int64) throws(SQLError) -> (number: Int64, isNew: Bool) {
        var last = try run("SELECT number, period FROM history_volumes ORDER BY number DESC LIMIT 1").first
        let lastNumber = try last?.integer() ?? 0
        // A clock that went back begins no new volume.
        if let period = try last?.integer(), period >= volumes.period { return (lastNumber, false) }
        let number = lastNumber + 1
        for statement in HistorySchema.volume(number) { try define(statement) }
        try run(
            "INSERT INTO history_volumes (number, period, first_turn, begun_at) VALUES ($1, $2, $3, $4)",
            .integer(number), .integer(volumes.period), .integer(turn), .integer(volumes.now.milliseconds))
        return (number, true)
    }

    func addBlockTables(to volume: Int64) throws(SQLError) {
        if try isPacked(volume) { return }
        for statement in HistorySchema.blockTables(volume) { try define(statement) }
        try run("INSERT INTO history_packed_volumes (number) VALUES ($1)", .integer(volume))
    }

    /// The volumes that had ended more than `days` before the last one began, in order.
    fileprivate func volumes(olderThan days: Int) throws(SQLError) -> [Int64] {
        let volumes: [(number: Int64, begunAt: Int64)] = try run(
            "SELECT number, begun_at FROM history_volumes ORDER BY number"
        ).decode { row throws(SQLError) in (try row.integer(), try row.integer()) }
        guard let last = volumes.last else { return [] }
        let oldest = last.begunAt - Int64(days) * 86_400_000
        return volumes.prefix(volumes.lastIndex { $0.begunAt < oldest } ?? 0).map(\.number)
    }

    /// Returns false if it needs another transaction.
    fileprivate func drop(_ volume: Int64) throws(SQLError) -> Bool {
        try beginTurn()
        // Readers of the table queue behind a waiting DROP.
        if isPostgres { try define("SET LOCAL lock_timeout = 100") }
        var tables = [(name: "events", step: 5000)]
        if try isPacked(volume) { tables += [("blocks", 200), ("tails", 1000), ("index", 2000)] }
        // SQLite overwrites every page that it frees, which would block its only writer for minutes.
        for (name, step) in tables where !isPostgres {
            let table = "history_\(name)_\(volume)"
            let removed = try run(
                "DELETE FROM \(table) WHERE rowid IN (SELECT rowid FROM \(table) ORDER BY rowid LIMIT \(step))"
                    + " RETURNING 1")
            if removed.count == step { return false }
        }
        // Another node may have been faster.
        for (name, _) in tables { try define("DROP TABLE IF EXISTS history_\(name)_\(volume)") }
        try run("DELETE FROM history_sizes WHERE volume BETWEEN 1 AND $1", .integer(volume))
        try run("DELETE FROM history_packed_volumes WHERE number = $1", .integer(volume))
        try run("DELETE FROM history_volumes WHERE number = $1", .integer(volume))
        return true
    }
}

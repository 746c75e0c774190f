internal import ControlPlane
internal import Cryptography
package import EventHistories
package import Leaderboards
package import ShardModel
internal import Synchronization

/// What happened, in a database: SQLite on a standalone node, or Postgres.
///
/// The place up to which the log was read is in the transaction of the events that came of it. So after a crash on
/// either side no event is missing, and none is there twice.
package final class SQLHistory: FeedReader {
    let database: any SQLDatabase
    let location: HistoryLocation
    let clock: TurnClock
    let sharing = HistorySharing()
    let expiry = VolumeExpiry()
    /// Volumes whose newest event is older are removed.
    let keptDays: Int
    /// Nil for commands, which use whichever database they are given.
    let identity: HistoryGuard?
    private let isMigrated = Atomic(false)

    private init(
        _ location: HistoryLocation, _ clock: TurnClock, keepingDays days: Int, _ identity: HistoryGuard?,
        mayBeDown: Bool = false
    ) async throws(FeedError) {
        self.identity = identity
        do throws(SQLError) { database = try await location.open() } catch { throw error.forReaders }
        (self.location, self.clock) = (location, clock)
        keptDays = days
        do throws(SQLError) {
            try await migratedDatabase().read { _ in }
        } catch {
            if mayBeDown, case .unavailable = error.forReaders { return }
            if error == HistoryGuard.restoring { return }
            await database.close()
            throw error.forReaders
        }
    }

    /// A database that was down at the start is migrated on first use.
    func migratedDatabase() async throws(SQLError) -> any SQLDatabase {
        if let identity { return GuardedDatabase(database, by: identity) }
        if isMigrated.load(ordering: .acquiring) { return database }
        try await Self.migrate(database)
        isMigrated.store(true, ordering: .releasing)
        return database
    }

    static func migrate(_ database: any SQLDatabase) async throws(SQLError) {
        try await HistorySchema.migrator.migrate(database)
        try await HistorySchema.visitMigrator.migrate(database)
        try await BacklogSchema.migrator.migrate(database)
        try await OutletSchema.migrator.migrate(database)
        try await SizeSchema.migrator.migrate(database)
        let isPostgres = (database as? GuardedDatabase)?.isPostgres ?? (database is PostgresDatabase)
        if isPostgres { try await TurnSchema.migrator.migrate(database) }
        if isPostgres { try await HistorySchema.levelMigrator.migrate(database) }
    }

    /// A file, created if missing.
    ///
    /// - Parameter isLoading: whether a restore fills the file, and nobody else has it open
    package static func sqlite(
        path: String, keepingDays days: Int = 90, clock: TurnClock = .stopped, isLoading: Bool = false,
        guardedBy identity: HistoryGuard? = nil
    ) async throws(FeedError) -> SQLHistory {
        try await SQLHistory(.sqlite(path: path, isLoading: isLoading), clock, keepingDays: days, identity)
    }

    package static func postgres(
        _ configuration: PostgresConfiguration, keepingDays days: Int = 90, clock: TurnClock = .stopped,
        mayBeDown: Bool = false, guardedBy identity: HistoryGuard? = nil
    ) async throws(FeedError) -> SQLHistory {
        try await SQLHistory(.postgres(configuration), clock, keepingDays: days, identity, mayBeDown: mayBeDown)
    }

    package func close() async { await database.close() }

    // MARK: Places

    package func places() async throws(FeedError) -> FeedPlaces {
        try await read { (connection) throws(SQLError) in
            try connection.refuseUnfinishedRestore()
            return try connection.places()
        }
    }

    package func board(_ number: UInt32, of shard: ShardID) async throws(FeedError) -> FeedBoard? {
        let statement = "SELECT project, leaderboard, definition FROM history_boards WHERE shard = $1 AND number = $2"
        return try await select(statement, [.shard(shard), .number(Int(number))]) { row throws(SQLError) -> FeedBoard in
            let key = LeaderboardKey(project: try row.text(), id: try row.text())
            guard let board = FeedBoard(key: key, hexadecimalDefinition: try row.text())
            else { throw .failed("the definition of \(key) in the history is damaged") }
            return board
        }.first
    }

    package func boards(_ numbers: ClosedRange<UInt32>, of shard: ShardID) async throws(FeedError) -> [UInt32:
        FeedBoard]
    {
        try await read { (connection) throws(SQLError) in
            let rows = try connection.run(
                "SELECT number, project, leaderboard, definition FROM history_boards"
                    + " WHERE shard = $1 AND number BETWEEN $2 AND $3",
                [.shard(shard), .number(Int(numbers.lowerBound)), .number(Int(numbers.upperBound))])
            var (boards, decoded) = ([UInt32: FeedBoard](), [String: FeedBoard]())
            for var row in rows {
                let number = UInt32(truncatingIfNeeded: try row.integer())
                let key = LeaderboardKey(project: try row.text(), id: try row.text())
                let definition = try row.text()
                var board = decoded[definition] ?? FeedBoard(key: key, hexadecimalDefinition: definition)
                board?.key = key
                (boards[number], decoded[definition]) = (board, board)
            }
            return boards
        }
    }

    func read<Value: Sendable>(
        _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(FeedError) -> Value {
        do throws(SQLError) { return try await migratedDatabase().read(body) } catch { throw error.forReaders }
    }

    func write<Value: Sendable>(
        _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(FeedError) -> Value {
        do throws(SQLError) {
            let value = try await migratedDatabase().write(body)
            sharing.announceChange()
            return value
        } catch { throw error.forReaders }
    }
}

extension FeedBoard {
    /// Nil if the definition is damaged.
    fileprivate init?(key: LeaderboardKey, hexadecimalDefinition text: String) {
        guard let bytes = [UInt8](hexadecimal: text.utf8),
            let board = try? FeedBoard(key: key, encodedDefinition: bytes)
        else { return nil }
        self = board
    }
}

extension SQLConnection {
    func places() throws(SQLError) -> FeedPlaces {
        let end = try integer("SELECT log_end FROM history_turn WHERE id = 1")
        let rows = try run("SELECT shard, record, hash_low, hash_high, epoch, position FROM history_places")
        let shards = try rows.dictionary { row throws(SQLError) in
            try (ShardID(UInt16(truncatingIfNeeded: row.integer())), ShardPoint(from: &row))
        }
        return FeedPlaces(shards: shards, end: end.map { LogPosition(UInt64(bitPattern: $0)) })
    }
}

/// Where a history's database is.
enum HistoryLocation: Sendable {
    case sqlite(path: String, isLoading: Bool)
    case postgres(PostgresConfiguration)

    var volumes: VolumePeriod { if case .sqlite = self { .month } else { .day } }

    func open() async throws(SQLError) -> any SQLDatabase {
        switch self {
        case .sqlite(let path, isLoading: true): return try await SQLiteDatabase.open(path: path, for: .loading)
        case .sqlite(let path, _): return try await SQLiteDatabase.open(path: path, name: "history", isBackground: true)
        case .postgres(let configuration): return PostgresDatabase(configuration)
        }
    }
}

/// How long a volume takes events.
enum VolumePeriod: Sendable {
    case month, day

    /// Rises with each period.
    func number(at time: Timestamp) -> Int64 {
        let date = CivilTime(time).date
        return switch self {
        case .month: Int64(date.year * 12 + date.month)
        case .day: Int64(date.dayNumber)
        }
    }
}

extension SQLError {
    static let newerHistory = SQLError.failed("the history was written by a newer version")

    var forReaders: FeedError {
        switch self {
        case .lost(let reason), .unavailable(let reason): .unavailable(reason)
        case .collision: .unavailable("too many conflicting transactions")
        case .exists, .ownerMissing, .refused: .failed("a row of the history is there already")
        case .failed(let reason): .failed(reason)
        }
    }
}

extension ShardPoint {
    fileprivate init(from row: inout SQLRow) throws(SQLError) {
        let number = try row.bits()
        let hash = try ChainHash(low: row.bits(), high: row.bits())
        let epoch = try row.bits()
        self.init(position: LogPosition(try row.bits()), number: number, hash: hash, epoch: epoch)
    }

    /// In the order of the columns.
    var values: [SQLValue] { [number, hash.low, hash.high, epoch, position.value].map(SQLValue.bits) }
}

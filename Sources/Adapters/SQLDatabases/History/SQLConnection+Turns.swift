internal import Cryptography
internal import Leaderboards

enum ProjectLock {
    /// A positive hash of the name, which is stored. Projects with the same one merely wait for each other.
    static func id(of project: String) -> Int {
        SHA256.digest(of: Array(project.utf8)).bytes.prefix(6).reduce(0) { $0 << 8 | Int($1) } + 1
    }
}

// A transaction that stores events has a *turn*, the first half of their cursors. An *exclusive* one waits for all other
// writers. A *concurrent* one, which only Postgres has, locks its shards and then its projects
// (docs/internals/events.md).
//
// Invariant: a turn is greater than every turn that was committed before the writer had its locks. So the turns of one
// project commit in order, and no cursor passes an event that isn't visible yet.
extension SQLConnection {
    /// Begins an exclusive turn, which implies the locks of all projects.
    @discardableResult
    func beginTurn(atLeast bound: Int64 = 0) throws(SQLError) -> Int64 {
        let statement =
            "UPDATE history_turn SET value = CASE WHEN value < $1 THEN $1 ELSE value + 1 END WHERE id = 1 RETURNING value"
        guard let turn = try integer(statement, .integer(bound))
        else { throw .failed("the history has no counter of its transactions") }
        return turn
    }

    /// The first step of a concurrent writer. The lock conflicts with the `UPDATE` of `beginTurn`, but not with itself.
    func lock(shards: [ShardID]) throws(SQLError) {
        try define("LOCK TABLE history_turn IN SHARE MODE")
        try lock(shards.map { Int($0.number) }, in: "history_shard_turns")
    }

    /// Precondition: the transaction has locked the shard.
    func beginTurn(of projects: Set<String>, in shard: ShardID, atLeast bound: Int64) throws(SQLError) -> Int64 {
        try lock(projects.map(ProjectLock.id(of:)), in: "history_project_locks")
        let statement =
            "UPDATE history_shard_turns SET turn = GREATEST($1, \(lastTurnExpression) + 1) WHERE id = $2 RETURNING turn"
        guard let turn = try integer(statement, .integer(bound), .integer(Int64(shard.number)))
        else { throw .failed("the history has no counter for shard \(shard)") }
        return turn
    }

    /// For a transaction that changes one project's blocks or analytics, and adds no event.
    func lock(project: String) throws(SQLError) {
        if isPostgres {
            try lock(shards: [])
            try lock([ProjectLock.id(of: project)], in: "history_project_locks")
        } else {
            try beginTurn()
        }
    }

    /// The greatest committed turn. Other projects may still commit lower ones.
    func lastTurn() throws(SQLError) -> Int64 { try integer("SELECT \(lastTurnExpression)") ?? 0 }

    /// A turn that divides the events of all projects: this read sees exactly those up to it.
    ///
    /// Precondition: the transaction hasn't read yet, so that Postgres takes its snapshot while no writer is concurrent.
    func settledTurn() throws(SQLError) -> Int64 {
        guard isPostgres else { return try lastTurn() }
        try define("SAVEPOINT settling")
        try define("LOCK TABLE history_turn IN ROW EXCLUSIVE MODE")
        let turn = try lastTurn()
        // Releases the lock and keeps the snapshot.
        try define("ROLLBACK TO SAVEPOINT settling")
        return turn
    }

    var lastTurnExpression: String {
        let exclusive = "(SELECT value FROM history_turn WHERE id = 1)"
        return isPostgres ? "GREATEST(\(exclusive), (SELECT MAX(turn) FROM history_shard_turns))" : exclusive
    }

    /// In order, to avoid deadlocks. Postgres locks a conflicting row even if the condition prevents its update.
    private func lock(_ ids: [Int], in table: String) throws(SQLError) {
        try run(each: Set(ids).sorted().map { [.number($0)] }) {
            "INSERT INTO \(table) (id) VALUES \($0) ON CONFLICT (id) DO UPDATE SET id = excluded.id WHERE FALSE"
        }
    }
}

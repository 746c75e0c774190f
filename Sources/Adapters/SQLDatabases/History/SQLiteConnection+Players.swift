internal import CSQLite
internal import Events

// Nearly every score reads a row of `history_players`. SQLite has no round trips to save, so players are bound and read
// without `SQLValue`.
extension SQLiteConnection {
    /// A search from the root takes as long as this many steps to the next row.
    private static let stepsPerSearch = 5
    private static let runLength = 64
    /// With OR FAIL, a statement needs no journal of its own.
    private static let runInsertion =
        "INSERT OR FAIL INTO history_players (first_day, last_day, days, owner, player) VALUES "
        + (0..<runLength).map { "(?2, ?3, ?4, ?5, ?\($0 + 6))" }.joined(separator: ", ")

    /// Scans where the players lie close together, and searches elsewhere. Precondition: they are sorted.
    func read(_ players: [PlayerDigest]) throws(SQLError) -> [PlayerDays?] {
        let statement = try unsafe preparedStatement(
            "SELECT first_day, last_day, days, player FROM history_players WHERE player >= $1 ORDER BY player")
        defer { unsafe sqlite3_reset(statement) }
        var found = [PlayerDays?](repeating: nil, count: players.count)
        // Each search that is saved pays for further steps.
        var (current, stepsLeft): (PlayerDigest?, Int) = (nil, players.count / 16)
        for (index, player) in players.enumerated() {
            while let row = current, row < player, stepsLeft > 0 {
                guard try hasRow(unsafe sqlite3_step(statement)) else { return found }
                (current, stepsLeft) = (try unsafe self.player(in: statement), stepsLeft - 1)
            }
            if let current, !(current < player) {
                stepsLeft += Self.stepsPerSearch
            } else {
                unsafe sqlite3_reset(statement)
                guard try unsafe step(statement, for: player) else { return found }
                current = try unsafe self.player(in: statement)
            }
            guard current == player else { continue }
            found[index] = unsafe PlayerDays(
                first: Int(sqlite3_column_int64(statement, 0)), last: Int(sqlite3_column_int64(statement, 1)),
                bits: UInt64(bitPattern: sqlite3_column_int64(statement, 2)))
        }
        return found
    }

    /// A run of new players with the same days, as an import has them, shares a statement.
    ///
    /// - Parameter owners: by group
    func write(_ changes: [SortedVisits.Change], owners: [Int]) throws(SQLError) {
        let merge = MergedTable.players.statement(for: "($1, $2, $3, $4, $5)")
        var prepared: (isRun: Bool, statement: OpaquePointer)?
        for start in stride(from: 0, to: changes.count, by: Self.runLength) {
            let (first, run) = (changes[start], changes[start...].prefix(Self.runLength))
            let isRun = run.count { $0.isNew && $0.group == first.group && $0.days == first.days } == Self.runLength
            if unsafe prepared?.isRun != isRun {
                unsafe prepared = (isRun, try preparedStatement(isRun ? Self.runInsertion : merge))
            }
            let statement = unsafe prepared!.statement
            for change in isRun ? run.prefix(1) : run {
                defer { unsafe sqlite3_reset(statement) }
                guard unsafe sqlite3_bind_int64(statement, 2, Int64(change.days.first)) == SQLITE_OK,
                    unsafe sqlite3_bind_int64(statement, 3, Int64(change.days.last)) == SQLITE_OK,
                    unsafe sqlite3_bind_int64(statement, 4, Int64(bitPattern: change.days.bits)) == SQLITE_OK,
                    unsafe sqlite3_bind_int64(statement, 5, Int64(owners[change.group])) == SQLITE_OK
                else { throw error() }
                _ = try unsafe isRun ? step(statement, for: run.map(\.player)) : step(statement, for: change.player)
            }
        }
    }

    private func player(in statement: OpaquePointer) throws(SQLError) -> PlayerDigest {
        // As text, SQLite would copy it to add a terminator.
        let letters = unsafe UnsafeRawBufferPointer(
            start: sqlite3_column_blob(statement, 3), count: Int(sqlite3_column_bytes(statement, 3)))
        guard let player = unsafe PlayerDigest(letters: letters) else {
            throw .failed("a player in the history is damaged")
        }
        return player
    }

    /// Binds the players in place. Each step binds all of them anew.
    private func step(_ statement: OpaquePointer, for players: [PlayerDigest]) throws(SQLError) -> Bool {
        let texts = PlayerDigest.joined(players[...])
        let length = texts.utf8.count / players.count
        let code = unsafe texts.withCString { start in
            for index in players.indices {
                let code = unsafe sqlite3_bind_text(
                    statement, Int32(index + 6), start + index * length, Int32(length), nil)
                if code != SQLITE_OK { return code }
            }
            return unsafe sqlite3_step(statement)
        }
        return try hasRow(code)
    }

    /// Returns whether there is a row.
    private func step(_ statement: OpaquePointer, for player: PlayerDigest) throws(SQLError) -> Bool {
        let code = unsafe player.withText { text in
            unsafe sqlite_bind_copied_text(
                statement, 1, text.baseAddress?.assumingMemoryBound(to: CChar.self), Int32(text.count))
        }
        return try hasRow(unsafe code == SQLITE_OK ? sqlite3_step(statement) : code)
    }

    private func hasRow(_ code: Int32) throws(SQLError) -> Bool {
        switch code {
        case SQLITE_ROW: return true
        case SQLITE_DONE: return false
        default: throw error()
        }
    }
}

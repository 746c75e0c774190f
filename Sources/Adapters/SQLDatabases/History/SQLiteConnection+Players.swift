internal import CSQLite
internal import Events

// Nearly every score reads a row of `history_players`. SQLite has no round trips to save, so each player is one step of a
// statement, without strings or arrays.
extension SQLiteConnection {
    func read(_ players: [PlayerDigest]) throws(SQLError) -> [PlayerDigest: PlayerDays] {
        let statement = try unsafe preparedStatement(
            "SELECT first_day, last_day, days FROM history_players WHERE player = $1")
        var found = [PlayerDigest: PlayerDays](minimumCapacity: players.count)
        for player in players {
            defer { unsafe sqlite3_reset(statement) }
            guard try unsafe step(statement, for: player) else { continue }
            found[player] = unsafe PlayerDays(
                first: Int(sqlite3_column_int64(statement, 0)), last: Int(sqlite3_column_int64(statement, 1)),
                bits: UInt64(bitPattern: sqlite3_column_int64(statement, 2)))
        }
        return found
    }

    func write(_ players: [(PlayerDigest, PlayerDays, owner: Int)]) throws(SQLError) {
        let statement = try unsafe preparedStatement(MergedTable.players.statement(for: "($1, $2, $3, $4, $5)"))
        for (player, days, owner) in players {
            defer { unsafe sqlite3_reset(statement) }
            guard unsafe sqlite3_bind_int64(statement, 2, Int64(days.first)) == SQLITE_OK,
                unsafe sqlite3_bind_int64(statement, 3, Int64(days.last)) == SQLITE_OK,
                unsafe sqlite3_bind_int64(statement, 4, Int64(bitPattern: days.bits)) == SQLITE_OK,
                unsafe sqlite3_bind_int64(statement, 5, Int64(owner)) == SQLITE_OK
            else { throw error() }
            _ = try unsafe step(statement, for: player)
        }
    }

    /// Returns whether there is a row.
    private func step(_ statement: OpaquePointer, for player: PlayerDigest) throws(SQLError) -> Bool {
        let code = unsafe player.withText { text in
            unsafe sqlite_bind_copied_text(
                statement, 1, text.baseAddress?.assumingMemoryBound(to: CChar.self), Int32(text.count))
        }
        switch unsafe code == SQLITE_OK ? sqlite3_step(statement) : code {
        case SQLITE_ROW: return true
        case SQLITE_DONE: return false
        default: throw error()
        }
    }
}

internal import CPostgres

/// Owns the server's result of one statement.
@safe struct PostgresResult: ~Copyable {
    private let result: OpaquePointer

    init(owning result: OpaquePointer) { unsafe self.result = result }

    deinit { unsafe PQclear(result) }

    /// All values are text, as the server wrote them.
    var rows: [SQLRow] {
        let (rowCount, columnCount) = unsafe (PQntuples(result), PQnfields(result))
        return (0..<rowCount).map { row in
            SQLRow((0..<columnCount).map { column in value(row, column) })
        }
    }

    private func value(_ row: Int32, _ column: Int32) -> SQLValue {
        guard unsafe PQgetisnull(result, row, column) == 0, let bytes = unsafe PQgetvalue(result, row, column) else {
            return .null
        }
        let text = unsafe UnsafeRawBufferPointer(start: bytes, count: Int(PQgetlength(result, row, column)))
        return unsafe .text(String(decoding: text, as: UTF8.self))
    }

    /// Whether the server waits for the rows of a `COPY`.
    var takesCopy: Bool { unsafe PQresultStatus(result) == PGRES_COPY_IN }

    /// Such as `COMMIT`.
    var command: String { unsafe String(cString: PQcmdStatus(result)) }

    /// The error, sorted by what the caller can do.
    var error: SQLError? {
        switch unsafe PQresultStatus(result) {
        case PGRES_COMMAND_OK, PGRES_TUPLES_OK: nil
        default: Self.error(state: field("C"), message: field("M"))
        }
    }

    /// Not used for the details, since they may contain stored values.
    private func field(_ code: Unicode.Scalar) -> String {
        guard let text = unsafe PQresultErrorField(result, Int32(code.value)) else { return "" }
        return unsafe String(cString: text)
    }

    static func error(state: String, message: String) -> SQLError {
        let reason = "Postgres: \(message) (\(state))"
        switch state {
        case "23505": return .exists
        case "23503": return .ownerMissing
        case "40001", "40P01": return .collision
        // Terminated by an administrator or by another connection's crash, still starting, or no longer the primary.
        case "57P01", "57P02", "57P03", "57P05", "25006", "": return .lost(reason)
        // Statement timeout, lock not available.
        case "57014", "55P03": return .unavailable(reason)
        default: break
        }
        switch state.prefix(2) {
        case "08": return .lost(reason)
        // Out of memory, disk space or connections.
        case "53": return .unavailable(reason)
        default: return .failed(reason)
        }
    }
}

internal import CSQLite

/// An open database file. Used only on the thread of its session.
@safe final class SQLiteConnection: SQLConnection {
    /// Each volume of the history has statements of its own, so new ones never stop coming.
    private static let preparedCountMax = 2048
    /// For its statistics, SQLite would take one lock of the whole process around every allocation.
    private static let librarySetup: Void = sqlite_disable_memory_statistics()

    private let handle: OpaquePointer
    /// Prepared statements, by their text.
    private var prepared: [String: OpaquePointer] = unsafe [:]

    /// - Parameter patienceSeconds: how long a statement waits for another process
    init(path: String, patienceSeconds: Double) throws(SQLError) {
        _ = Self.librarySetup
        var opened: OpaquePointer?
        let code = unsafe sqlite3_open_v2(path, &opened, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, nil)
        guard let handle = unsafe opened else { throw .unavailable("no memory for a database") }
        unsafe self.handle = handle
        guard code == SQLITE_OK else { throw error() }
        unsafe sqlite3_extended_result_codes(handle, 1)
        unsafe sqlite3_busy_timeout(handle, Int32(patienceSeconds * 1000))
    }

    deinit {
        unsafe prepared.values.forEach { unsafe sqlite3_finalize($0) }
        unsafe sqlite3_close_v2(handle)
    }

    func run(_ statement: String, _ values: [SQLValue]) throws(SQLError) -> [SQLRow] {
        try values.refuseZeroBytes()
        let prepared = try unsafe preparedStatement(statement)
        defer {
            unsafe sqlite3_reset(prepared)
            unsafe sqlite3_clear_bindings(prepared)
        }
        guard unsafe Int(sqlite3_bind_parameter_count(prepared)) == values.count else {
            throw .failed("SQLite: a statement has another number of parameters than there are values")
        }
        // SQLite numbers parameters by their first appearance, whatever their names.
        for (index, value) in values.enumerated() { try unsafe bind(value, at: Int32(index + 1), of: prepared) }
        var rows: [SQLRow] = []
        while true {
            switch unsafe sqlite3_step(prepared) {
            case SQLITE_ROW:
                let columnCount = unsafe sqlite3_column_count(prepared)
                rows.append(SQLRow((0..<columnCount).map { unsafe value($0, of: prepared) }))
            case SQLITE_DONE: return rows
            default: throw error()
            }
        }
    }

    /// Inserts the rows of a snapshot. Binding them in place saves several allocations for each.
    func insert(from reader: FrameReader, into table: String, _ columns: [String]) throws(SQLError) {
        var (reader, values) = (reader, [FrameReader.Value]())
        while !reader.isAtEnd {
            guard try reader.beginRow() == columns.count else { throw HistoryFrame.damaged }
            for _ in columns.indices { values.append(try reader.value()) }
        }
        var rest = values[...]
        let row = "(" + columns.map { _ in "?" }.joined(separator: ",") + ")"
        for rowCount in [100, 1] where rest.count >= rowCount * columns.count {
            let places = Array(repeating: row, count: rowCount).joined(separator: ",")
            // With OR FAIL, a statement needs no journal of its own. An error rolls back the transaction anyway.
            let statement = try unsafe preparedStatement(
                "INSERT OR FAIL INTO \(table) (\(columns.joined(separator: ","))) VALUES \(places)")
            while rest.count >= rowCount * columns.count {
                try unsafe run(statement, rest.prefix(rowCount * columns.count), in: reader.bytes)
                rest = rest.dropFirst(rowCount * columns.count)
            }
        }
    }

    private func run(_ statement: OpaquePointer, _ values: ArraySlice<FrameReader.Value>, in bytes: [UInt8])
        throws(SQLError)
    {
        let failure = unsafe bytes.withUnsafeBytes { (bytes) -> SQLError? in
            defer {
                unsafe sqlite3_reset(statement)
                unsafe sqlite3_clear_bindings(statement)
            }
            let start = unsafe bytes.baseAddress!.assumingMemoryBound(to: CChar.self)
            for (place, value) in zip(Int32(1)..., values) {
                let code =
                    switch value {
                    case .null: SQLITE_OK
                    case .integer(let number): unsafe sqlite3_bind_int64(statement, place, number)
                    case .text(let range):
                        unsafe sqlite3_bind_text(statement, place, start + range.lowerBound, Int32(range.count), nil)
                    case .bytes(let range):
                        unsafe sqlite3_bind_blob(statement, place, start + range.lowerBound, Int32(range.count), nil)
                    }
                guard code == SQLITE_OK else { return error() }
            }
            return unsafe sqlite3_step(statement) == SQLITE_DONE ? nil : error()
        }
        if let failure { throw failure }
    }

    func define(_ statement: String) throws(SQLError) {
        guard unsafe sqlite3_exec(handle, statement, nil, nil, nil) == SQLITE_OK else { throw error() }
    }

    /// - Parameter begin: `BEGIN IMMEDIATE` waits for other writers at once, before anything is read
    func transaction<Value>(
        _ begin: String, _ body: (any SQLConnection) throws(SQLError) -> Value
    ) throws(SQLError) -> Value {
        try define(begin)
        do throws(SQLError) {
            let value = try body(self)
            try define("COMMIT")
            return value
        } catch {
            // After some errors SQLite has done it already.
            if unsafe sqlite3_get_autocommit(handle) == 0 { unsafe sqlite3_exec(handle, "ROLLBACK", nil, nil, nil) }
            throw error
        }
    }

    /// The result is valid until the next call.
    func preparedStatement(_ text: String) throws(SQLError) -> OpaquePointer {
        if let statement = unsafe prepared[text] { return unsafe statement }
        if unsafe prepared.count >= Self.preparedCountMax {
            unsafe prepared.values.forEach { unsafe sqlite3_finalize($0) }
            unsafe prepared.removeAll()
        }
        var made: OpaquePointer?
        let flags = UInt32(SQLITE_PREPARE_PERSISTENT)
        guard unsafe sqlite3_prepare_v3(handle, text, -1, flags, &made, nil) == SQLITE_OK, let made = unsafe made else {
            throw error()
        }
        unsafe prepared[text] = made
        return unsafe made
    }

    private func bind(_ value: SQLValue, at place: Int32, of statement: OpaquePointer) throws(SQLError) {
        let code =
            switch value {
            case .null: unsafe sqlite3_bind_null(statement, place)
            case .integer(let number): unsafe sqlite3_bind_int64(statement, place, number)
            case .text(let text): unsafe sqlite_bind_copied_text(statement, place, text, Int32(text.utf8.count))
            case .bytes(let bytes): unsafe sqlite_bind_copied_blob(statement, place, bytes, Int32(bytes.count))
            }
        guard code == SQLITE_OK else { throw error() }
    }

    private func value(_ column: Int32, of statement: OpaquePointer) -> SQLValue {
        switch unsafe sqlite3_column_type(statement, column) {
        case SQLITE_INTEGER: return .integer(unsafe sqlite3_column_int64(statement, column))
        case SQLITE_NULL: return .null
        case SQLITE_BLOB:
            let start = unsafe sqlite3_column_blob(statement, column)
            let count = unsafe Int(sqlite3_column_bytes(statement, column))
            return .bytes(unsafe Array(UnsafeRawBufferPointer(start: start, count: count)))
        default:
            // There are no columns of other kinds than text, and SQLite can show all as such.
            let start = unsafe sqlite3_column_text(statement, column)
            let count = unsafe Int(sqlite3_column_bytes(statement, column))
            return .text(unsafe String(decoding: UnsafeBufferPointer(start: start, count: count), as: UTF8.self))
        }
    }

    /// The last error, sorted by what the caller can do. SQLite's messages name tables and columns, but no values.
    func error() -> SQLError {
        let code = unsafe sqlite3_extended_errcode(handle)
        let message = unsafe "SQLite: \(String(cString: sqlite3_errmsg(handle))) (\(code))"
        switch code {
        case sqlite_is_duplicate, sqlite_is_duplicate_key: return .exists
        case sqlite_lacks_owner: return .ownerMissing
        default: break
        }
        switch code & 0xFF {
        // The file is locked by another process, or the disk is full.
        case SQLITE_BUSY, SQLITE_LOCKED, SQLITE_PROTOCOL, SQLITE_FULL, SQLITE_INTERRUPT, SQLITE_NOMEM:
            return .unavailable(message)
        default: return .failed(message)
        }
    }
}

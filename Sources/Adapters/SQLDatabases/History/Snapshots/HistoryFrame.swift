internal import NIOCore

// A history's snapshot and its changes are sequences of frames, the same for SQLite and Postgres:
//
//   u8 kind, u32 length, payload
//
// The payload of a record is in the layout of LogRecord+Codec. Any other is a list of rows, each a u8 count and values:
//
//   0 null;  1, i64;  2, u32 length, UTF-8;  3, u32 length, bytes;  4, u16;  5, u8 length, UTF-8
//
// Numbers are big-endian. The backup's manifest has the file's hash.
package struct HistoryFrame: Sendable {
    package enum Kind: UInt8, Sendable {
        /// A log record whose events the snapshot may lack. These come first.
        case record = 1
        /// One row: the time and the turn.
        case snapshot = 2
        /// One row: the time, the turn, and the turn that they continue. That is null if the database was replaced.
        case changes = 3
        /// A row with the names of a table and its columns, then rows that replace those with the same key.
        case rows = 4
        /// The same, to delete the rows that have these values. Null matches any value.
        case removal = 5
        /// Ends a snapshot or changes.
        case end = 6
    }

    package static let headerByteCount = 5

    package let kind: Kind
    package let payload: [UInt8]

    package init(_ kind: Kind, payload: [UInt8]) { (self.kind, self.payload) = (kind, payload) }

    /// Nil if the kind is unknown. Precondition: there are `headerByteCount` bytes.
    package static func parse(header: [UInt8]) -> (kind: Kind, byteCount: Int)? {
        guard let kind = Kind(rawValue: header[0]) else { return nil }
        return (kind, header.dropFirst().reduce(0) { $0 << 8 | Int($1) })
    }

    package var encoded: [UInt8] {
        let length: [UInt8] = [24, 16, 8, 0].map { (shift: Int) in UInt8(truncatingIfNeeded: payload.count >> shift) }
        return [kind.rawValue] + length + payload
    }
}

extension HistoryFrame {
    static let damaged = SQLError.failed("the backup of the history is damaged, or from a newer version of Laurel")
    static let end = HistoryFrame(.end, payload: [])

    init(_ kind: Kind, rows: [[SQLValue]]) {
        var buffer = ByteBuffer()
        for row in rows {
            buffer.writeInteger(UInt8(row.count))
            for value in row {
                switch value {
                case .null: buffer.writeInteger(UInt8(0))
                case .integer(let number) where UInt16(exactly: number) != nil:
                    buffer.writeMultipleIntegers(UInt8(4), UInt16(number))
                case .text(let text) where text.utf8.count <= UInt8.max:
                    buffer.writeMultipleIntegers(UInt8(5), UInt8(text.utf8.count))
                    buffer.writeString(text)
                case .integer(let number): buffer.writeMultipleIntegers(UInt8(1), number)
                case .text(let text):
                    buffer.writeMultipleIntegers(UInt8(2), UInt32(text.utf8.count))
                    buffer.writeString(text)
                case .bytes(let bytes):
                    buffer.writeMultipleIntegers(UInt8(3), UInt32(bytes.count))
                    buffer.writeBytes(bytes)
                }
            }
        }
        self.init(kind, payload: Array(buffer: buffer))
    }

    /// - Parameter rows: at least one, with the values of the table's first columns
    init(_ kind: Kind, _ table: HistoryTable, _ rows: [[SQLValue]]) {
        let names: [String] = [table.name] + table.columns.prefix(rows[0].count)
        self.init(kind, rows: [names.map(SQLValue.text)] + rows)
    }

    func rows() throws(SQLError) -> [[SQLValue]] {
        var (reader, rows) = (FrameReader(self), [[SQLValue]]())
        while !reader.isAtEnd { rows.append(try reader.row()) }
        return rows
    }

    /// The first row of a frame of rows or a removal. Its names are checked, so they are safe in statements.
    func heading() throws(SQLError) -> (table: HistoryTable, columns: [String], rest: FrameReader) {
        var reader = FrameReader(self)
        var names = SQLRow(try reader.row())
        guard let table = HistoryTable(named: try names.text()) else { throw Self.damaged }
        let columns = try (1..<names.count).map { _ throws(SQLError) in try names.text() }
        // Later versions only append columns.
        guard table.columns.starts(with: columns), kind == .removal || columns.count >= table.keyCount
        else { throw Self.damaged }
        return (table, columns, reader)
    }

    func tableRows() throws(SQLError) -> (table: HistoryTable, columns: [String], rows: [[SQLValue]]) {
        let (table, columns, _) = try heading()
        let body = Array(try rows().dropFirst())
        guard body.allSatisfy({ $0.count == columns.count }) else { throw Self.damaged }
        return (table, columns, body)
    }
}

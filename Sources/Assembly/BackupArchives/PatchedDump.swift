import BackupStorage
import ControlPlane
import Foundation

/// A dump of the control database to which changed rows are applied.
struct PatchedDump {
    private struct Mark: Codable {
        var table: String?
        var columns: [String]?
        var rows: Int?
    }

    private struct Row {
        /// An upgrade can add columns between the dump and a change.
        var columns: [String]
        var line: ArraySlice<UInt8>
    }

    private struct Table {
        var name: String
        var columns: [String]
        var rows: [Row] = []
        /// Indices of `rows` by key. Filled at the first change.
        var places: [[Cell?]: Int] = [:]
    }

    private struct Cell: Hashable, Decodable {
        let bytes: [UInt8]

        init(from decoder: any Decoder) throws {
            let value = try decoder.singleValueContainer()
            do { bytes = Array(try value.decode(String.self).utf8) } catch DecodingError.typeMismatch {
                bytes = Array(String(try value.decode(Int64.self)).utf8)
            }
        }
    }

    private let firstLine: ArraySlice<UInt8>
    /// In the order of the dump, which respects foreign keys.
    private var tables: [Table] = []
    private let decoder = JSONDecoder()

    init(_ dump: [UInt8]) throws {
        let lines = dump.split(separator: 0x0A)
        firstLine = lines.first ?? []
        for line in lines.dropFirst() {
            if line.first == UInt8(ascii: "["), let columns = tables.last?.columns {
                tables[tables.count - 1].rows.append(Row(columns: columns, line: line))
                continue
            }
            let mark = try decoder.decode(Mark.self, from: Data(line))
            if let name = mark.table { tables.append(Table(name: name, columns: mark.columns ?? [])) }
        }
    }

    mutating func apply(_ change: ChangedRows) throws {
        let index = tables.firstIndex { $0.name == change.table } ?? tables.count
        if index == tables.count { tables.append(Table(name: change.table, columns: change.columns)) }
        if tables[index].places.isEmpty {
            for (place, row) in tables[index].rows.enumerated() {
                let key = try cells(change.key, of: row)
                tables[index].places[key] = place
            }
        }
        for line in change.rows {
            let row = Row(columns: change.columns, line: ArraySlice(line.utf8))
            let key = try cells(change.key, of: row)
            if let place = tables[index].places[key] {
                tables[index].rows[place] = row
            } else {
                tables[index].places[key] = tables[index].rows.count
                tables[index].rows.append(row)
            }
        }
    }

    func encoded() throws -> [UInt8] {
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        var bytes: [UInt8] = []
        func add(_ line: some Sequence<UInt8>) {
            bytes.append(contentsOf: line)
            bytes.append(0x0A)
        }
        add(firstLine)
        for table in tables {
            var columns = table.columns
            add(try encoder.encode(Mark(table: table.name, columns: columns)))
            for row in table.rows {
                if row.columns != columns { add(try encoder.encode(Mark(table: table.name, columns: row.columns))) }
                columns = row.columns
                add(row.line)
            }
        }
        add(try encoder.encode(Mark(rows: tables.reduce(0) { $0 + $1.rows.count })))
        return bytes
    }

    private func cells(_ names: [String], of row: Row) throws -> [Cell?] {
        let cells = try decoder.decode([Cell?].self, from: Data(row.line))
        guard cells.count == row.columns.count else { throw BackupError.damaged("a control row lacks columns") }
        return names.map { name in row.columns.firstIndex(of: name).flatMap { cells[$0] } }
    }
}

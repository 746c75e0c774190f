import HTTPConventions
import JSON
import Leaderboards
import NIOCore
import Sheets

/// An upload in `text/csv`: a row with the names of the columns, followed by a submission in each row.
///
/// Each row becomes an equivalent JSON object, so that the rules for names, numbers and times are in one place. An
/// ambiguous value is refused, with a way to say what it means.
struct Table: Sendable {
    enum Column: Equatable {
        case leaderboard, user, score, at, metadata
        case dimension(String)
        /// In the dashboard's download: a user with an apostrophe before a formula, and what Laurel derives.
        case player, derived
    }

    /// The leaderboard of rows that don't name one.
    var leaderboard: String?
    /// The decimal mark, if the client named it.
    var decimalMark: DecimalMark?
    private var separator = UInt8(ascii: ",")
    /// Nil until the row with the names was read.
    private(set) var columns: [Column]?
    /// The error of every row, because of an unknown column.
    private var fault: JSONError?
    /// Rows before the names: a title, a date, `sep=;`.
    private var titleCount = 0
    private static let titleCountMax = 20

    init(leaderboard: String? = nil, decimalMark: DecimalMark? = nil) {
        (self.leaderboard, self.decimalMark) = (leaderboard, decimalMark)
    }

    /// A row as a JSON object; nil if it isn't a submission.
    mutating func json(_ row: UnsafeRawBufferPointer) throws(JSONError) -> [UInt8]? {
        if let fault { throw fault }
        guard let columns else {
            do throws(JSONError) {
                try findColumns(row)
            } catch {
                fault = error
                throw error
            }
            return nil
        }
        let cells = Cells(row, separator: separator).cells
        if cells.allSatisfy(\.text.isEmpty) { return nil }
        guard cells.dropFirst(columns.count).allSatisfy(\.text.isEmpty) else {
            throw JSONError(
                .invalidValue,
                "The row has \(cells.count) cells, but there are \(columns.count) columns. A text that contains the "
                    + "separator needs quotes."
            )
        }
        return try object(columns, cells)
    }

    /// Whether there was no row with the names of the columns.
    var lacksNames: Bool { columns == nil && fault == nil }

    static let missingNames = JSONError(
        .missingField,
        "No row has the names of the columns. user and score are required; leaderboard, at, metadata and "
            + "dimensions.country are optional."
    )

    private mutating func findColumns(_ row: UnsafeRawBufferPointer) throws(JSONError) {
        for separator in Cells.separators {
            let names = Cells(row, separator: separator).cells.map { String(decoding: $0.text, as: UTF8.self) }
            let words = names.map { $0.lowercased() }
            if let columns = Self.columns(ofDownload: words) {
                (self.columns, self.separator) = (columns, separator)
                return
            }
            guard words.contains("user"), words.contains("score") else { continue }
            var columns: [Column] = []
            for name in names { columns.append(try column(name, after: columns)) }
            while columns.last == .dimension("") { columns.removeLast() }
            (self.columns, self.separator) = (columns, separator)
            return
        }
        titleCount += 1
        if titleCount > Self.titleCountMax { throw Self.missingNames }
    }

    /// Nil unless these are the headings of a ranking that the dashboard wrote.
    private static func columns(ofDownload names: [String]) -> [Column]? {
        guard names.starts(with: ["place", "player"]), let time = names.firstIndex(of: "last score"),
            names[(time + 1)...].allSatisfy(["name", "display"].contains)
        else { return nil }
        return names.indices.map { $0 == 1 ? .player : $0 == time ? .at : (2..<time).contains($0) ? .score : .derived }
    }

    private func column(_ name: String, after others: [Column]) throws(JSONError) -> Column {
        let column: Column
        switch name.lowercased() {
        case "leaderboard": column = .leaderboard
        case "user": column = .user
        case "score": return .score
        case "at": column = .at
        case "metadata": column = .metadata
        // There may be separators after the last column.
        case "": return .dimension("")
        default:
            guard name.lowercased().hasPrefix("dimensions.") else {
                throw JSONError(
                    .unknownField, at: name,
                    "There is no column of this name. The columns are leaderboard, user, score, at, metadata, and "
                        + "dimensions.country and the like."
                )
            }
            let dimension = name.dropFirst("dimensions.".count)
            // In a row such as USER,SCORE,DIMENSIONS.COUNTRY the capitals are the spreadsheet's.
            column = .dimension(name.hasPrefix("dimensions.") ? String(dimension) : dimension.lowercased())
        }
        if others.contains(column) { throw JSONError(.duplicateField, at: name, "The column occurs twice.") }
        return column
    }
}

extension Table {
    private func object(_ columns: [Column], _ cells: [Cells.Cell]) throws(JSONError) -> [UInt8] {
        var members: [JSONValue.Member] = []
        var scores: [JSONValue] = []
        var dimensions: [JSONValue.Member] = []
        var metadata: [UInt8]?
        for (column, cell) in zip(columns, cells) where !cell.text.isEmpty {
            let text = String(decoding: cell.text, as: UTF8.self)
            guard cell.text.withUnsafeBytes(isUTF8) else { throw notUTF8(cell.text) }
            switch column {
            case .leaderboard: members.append(JSONValue.Member("leaderboard", .string(text)))
            case .user: members.append(JSONValue.Member("user", .string(text)))
            case .player: members.append(JSONValue.Member("user", .string(TableCell.original(text))))
            case .derived: break
            case .at: members.append(JSONValue.Member("at", .string(text)))
            case .score: scores.append(.string(try number(text)))
            case .metadata: metadata = try checkedJSON(cell.text)
            case .dimension(let name): dimensions.append(JSONValue.Member(name, .string(text)))
            }
        }
        if let leaderboard, !members.contains(where: { $0.name == "leaderboard" }) {
            members.append(JSONValue.Member("leaderboard", .string(leaderboard)))
        }
        if scores.count == 1 { members.append(JSONValue.Member("score", scores[0])) }
        if scores.count > 1 { members.append(JSONValue.Member("scores", .array(scores))) }
        if !dimensions.isEmpty { members.append(JSONValue.Member("dimensions", .object(dimensions))) }
        var writer = JSONWriter()
        writer.object {
            for member in members {
                $0.name(escaping: member.name)
                $0.value(member.value)
            }
            if let metadata {
                $0.name("metadata")
                $0.json(metadata)
            }
        }
        return Array(writer.buffer.readableBytesView)
    }

    private func number(_ text: String) throws(JSONError) -> String {
        // If commas separate the cells, numbers have points.
        let mark = decimalMark ?? (separator == UInt8(ascii: ",") && !text.contains(",") ? .point : nil)
        return try plainNumber(text, mark)
    }

    private func checkedJSON(_ text: [UInt8]) throws(JSONError) -> [UInt8] {
        let problem = text.withUnsafeBytes { bytes -> JSONError? in
            do throws(JSONError) {
                var scanner = JSONScanner(bytes)
                try scanner.skipValue()
                try scanner.finish()
                return nil
            } catch {
                return error
            }
        }
        if let problem { throw problem.within("metadata") }
        return text
    }

    private func notUTF8(_ text: [UInt8]) -> JSONError {
        JSONError(
            .invalidUTF8,
            "\(text.withUnsafeBytes(quotation)) is not UTF-8. If the file was saved in a code page such as "
                + "Windows-1252, save it as UTF-8."
        )
    }
}

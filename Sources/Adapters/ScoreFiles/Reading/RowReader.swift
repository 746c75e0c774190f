import JSON
import Leaderboards
import ScoreImports
import Sheets

/// Turns rows into submissions. A value that could mean two things is read as the file's other values show, or refused.
struct RowReader {
    let map: ColumnMap
    private(set) var marks: [DecimalMark] = [.point, .comma]
    private(set) var orders = DateOrder.allCases
    private var prefersPoints = false
    private let times: WrittenTime
    private let rounded = /\d([.,]\d+)?E\+\d\d/

    private static let markAdvice = ImportProblem(
        "Add --decimal point or --decimal comma.", inDashboard: "Choose the decimal mark.")
    private static let orderAdvice = ImportProblem(
        "Add --dates day-first or --dates month-first.", inDashboard: "Choose the date order.")

    init(_ source: any ScoreSource, _ options: ImportOptions) throws {
        map = try ColumnMap(source.names, options)
        times = WrittenTime(zone: options.timeZone)
        var (marksSeen, ordersSeen) = (Set<DecimalMark>(), Set<DateOrder>())
        if source.hasTexts {
            try source.forEachRow { _, row in
                for index in map.scores { marksSeen.formUnion(only(marks) { number(row[cell: index], $0) }) }
                if let index = map.time { ordersSeen.formUnion(only(orders) { times.read(row[cell: index], $0) }) }
            }
        }
        if let mark = options.decimalMark ?? (marksSeen.count == 1 ? marksSeen.first : nil) { marks = [mark] }
        prefersPoints = source.prefersPoints && marksSeen.isEmpty && options.decimalMark == nil
        if let order = options.dateOrder ?? (ordersSeen.count == 1 ? ordersSeen.first : nil) { orders = [order] }
    }

    /// The way in which a value can be read, if there is just one.
    private func only<Way, Value>(_ ways: [Way], _ read: (Way) -> Value?) -> [Way] {
        let possible = ways.filter { read($0) != nil }
        return possible.count == 1 ? possible : []
    }

    /// Empty rows, and the names again on a later page.
    func isFiller(_ row: [Cell]) -> Bool {
        row.allSatisfy(\.text.isEmpty) || [map.user, map.scores[0]].allSatisfy { row[cell: $0].text == map.names[$0] }
    }

    /// - Parameter inSeconds: the columns whose durations aren't in milliseconds
    func scores(_ row: [Cell], inSeconds: Set<Int>) throws -> [JSONValue] {
        if row.dropFirst(map.names.count).contains(where: { !$0.text.isEmpty }) {
            throw ImportProblem(
                "There are \(row.count) cells for \(map.names.count) columns. A text with the separator in it needs quotes."
            )
        }
        return try map.scores.enumerated().map { column, index -> JSONValue in
            if row[cell: index].looksLikeDuration {
                let format: Notation.Format = inSeconds.contains(column) ? .seconds : .milliseconds
                switch format.value(ofDuration: row[index].text.filter { !$0.isWhitespace }) {
                case .integer(let whole)?: return .integer(whole)
                case .decimal(let decimal)?: return .decimal(decimal)
                case nil:
                    return try value(
                        row, index, "a number, or a duration such as 1:23.456", Self.markAdvice, [JSONValue]())
                }
            }
            let marks = prefersPoints && !row[cell: index].text.contains(",") ? [.point] : marks
            return try value(
                row, index, "a number", Self.markAdvice,
                marks.compactMap { number(row[cell: index], $0) })
        }
    }

    /// All members but the leaderboard and the scores.
    func members(_ row: [Cell]) throws -> [JSONValue.Member] {
        var members = [JSONValue.Member("user", .string(try user(row[cell: map.user])))]
        if let index = map.time, !row[cell: index].text.isEmpty {
            let time = try value(
                row, index, "a time such as 2026-11-23 19:59", Self.orderAdvice,
                orders.compactMap { times.read(row[index], $0) })
            members.append(JSONValue.Member("at", .string(CivilTime(time).iso8601)))
        }
        for (name, content) in [("metadata", try metadata(row)), ("dimensions", texts(map.dimensions, row))]
        where !content.isEmpty {
            members.append(JSONValue.Member(name, .object(content)))
        }
        return members
    }

    private func value<Value: Equatable>(
        _ row: [Cell], _ index: Int, _ kind: String, _ advice: ImportProblem, _ readings: [Value]
    ) throws -> Value {
        if let first = readings.first, first == readings.last { return first }
        let cell = "\(quoted(row[cell: index].text)) in column \(quoted(map.names[index]))"
        throw readings.isEmpty
            ? ImportProblem("\(cell) isn't \(kind).") : advice.prefixed("\(cell) can mean two things. ")
    }

    private func user(_ cell: Cell) throws -> String {
        let name = cell.text
        guard 1...LeaderboardDefinition.userByteCountMax ~= name.utf8.count,
            !name.utf8.contains(where: { $0 < 0x20 && $0 != 0x1A })
        else {
            throw ImportProblem("The user \(quoted(name)) isn't 1 to 255 bytes without control characters.")
        }
        let isLong = if case .serial = cell { name.utf8.count > 15 } else { false }
        if isLong || name.utf8.contains(UInt8(ascii: "+")) && name.uppercased().wholeMatch(of: rounded) != nil {
            throw ImportProblem("A spreadsheet has rounded the user \(quoted(name)). Export the column again as text.")
        }
        return name
    }

    private func number(_ cell: Cell, _ mark: DecimalMark) -> JSONValue? {
        if let whole = Int64(cell.text) { return .integer(whole) }
        // Most others are as plain as 12.5.
        if let point = cell.text.utf8.lastIndex(of: UInt8(ascii: ".")), cell.text.utf8[point...].count != 4,
            case .decimal(let plain)? = parsed(cell.text)
        {
            if case .text = cell, mark == .comma { return nil }
            return .decimal(plain)
        }
        var text = cell.text
        if case .text = cell {
            if text.first == "−" { text = "-" + text.dropFirst() }
            let other: Character = mark == .point ? "," : "."
            // No number begins with a separator of thousands, as 0.125 would.
            guard text.first(where: { !"+-0".contains($0) }) != other,
                mark == .point || text.last(where: { ".,".contains($0) }) != "." || !text.contains(",")
            else { return nil }
            guard let plain = try? plainNumber(text, mark), plain != text || !text.contains(other) else { return nil }
            text = plain
        }
        // JSON's reader keeps 9007199254740993.0 exact, and Swift's takes .5.
        if case .integer(let whole)? = parsed(text) { return .integer(whole) }
        return text.utf8.allSatisfy("+-.0123456789eE".utf8.contains)
            ? Double(text).flatMap { $0.isFinite ? .decimal($0) : nil } : nil
    }

    private func metadata(_ row: [Cell]) throws -> [JSONValue.Member] {
        var members: [JSONValue.Member] = []
        if let text = map.metadata.map({ row[cell: $0].text }), !text.isEmpty {
            // Other services keep any text there.
            members =
                if case .object(let own)? = parsed(text) { own } else { [JSONValue.Member("text", .string(text))] }
        }
        for extra in texts(map.extras, row) where !members.contains(where: { $0.name == extra.name }) {
            members.append(extra)
        }
        guard
            members.isEmpty
                || JSONValue.object(members).description.utf8.count <= LeaderboardDefinition.metadataByteCountMax
        else {
            throw ImportProblem("The metadata has more than 1 KiB.")
        }
        return members
    }

    private func texts(_ columns: [(name: String, index: Int)], _ row: [Cell]) -> [JSONValue.Member] {
        columns.filter { !row[cell: $0.index].text.isEmpty }.map {
            JSONValue.Member($0.name, .string(row[$0.index].text))
        }
    }

    private func parsed(_ text: String) -> JSONValue? { Array(text.utf8).withUnsafeBytes { try? JSONValue($0) } }
}

extension Cell {
    var looksLikeDuration: Bool { text.utf8.contains(UInt8(ascii: ":")) }
}

extension [Cell] {
    /// Rows may end before their last columns.
    subscript(cell index: Int) -> Cell { index < count ? self[index] : .text("") }
}

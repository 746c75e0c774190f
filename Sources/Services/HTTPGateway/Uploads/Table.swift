import Formats
import Leaderboards

/// An upload in `text/csv`: a header, followed by a submission in each row.
///
/// The upload can't be read twice, so each part is surveyed and then read: a row is understood by its own part and
/// those before it. While a row is in doubt, its part waits for a limited number of later ones.
struct Table {
    private typealias Row = (line: UInt64, cells: [Cell])

    private var options: ImportOptions
    /// The leaderboard of rows that don't name one.
    private let usualBoard: String
    /// Returns nil for a leaderboard that doesn't exist, or that the caller may not use.
    private let describe: @Sendable (String) async throws(Problem) -> BoardShape?
    private var described: Set<String> = []
    private var knownLevelCount = 0
    /// The levels of the last row, and its line.
    private var above: (levels: [Int: Cell], line: UInt64) = ([:], 0)
    private var separator = UInt8(ascii: ",")
    private var names: [String] = []
    private var headerLine: UInt64 = 0
    /// Nil until the header is found.
    private var reader: RowReader?
    /// The error of all remaining rows.
    private var fault: JSONError?
    /// Surveyed, and not yet read.
    private var waiting: [(part: UploadPart, rows: [Row])] = []

    /// Rows before the header: a title, a date, `sep=;`.
    private static let titleCountMax: UInt64 = 20
    private static let columnCountMax = 200
    private static let waitingLineCountMax = 50_000
    private static let waitingByteCountMax = 2 << 20
    private static let describedCountMax = 1000
    private static let knownLevelCountMax = 20_000
    private static let missingNames = JSONError(
        .missingField,
        "No row has the names of the columns. Call them user and score, or add user_column and score_column to the query. If there is no header, add header=false."
    )

    init(_ options: ImportOptions, describe: @escaping @Sendable (String) async throws(Problem) -> BoardShape?) {
        (self.options, self.describe, usualBoard) = (options, describe, options.leaderboard ?? "")
        self.options.leaderboard = nil
    }

    /// Whether to `add` a part before calling `next`.
    var needsPart: Bool {
        guard let last = waiting.last else { return true }
        guard reader?.isInDoubt == true, fault == nil, last.part.interruption == nil,
            described.count <= Self.describedCountMax
        else { return false }
        let lineCount: Int = waiting.reduce(0) { $0 + $1.part.lineCount }
        let byteCount: Int = waiting.reduce(0) { $0 + $1.part.rowByteCount }
        return lineCount < Self.waitingLineCountMax && byteCount < Self.waitingByteCountMax
    }

    mutating func add(_ part: UploadPart, isLast: Bool) async {
        var (part, rows) = (part, [Row]())
        do throws(Problem) { rows = try await survey(&part, isLast: isLast) } catch { part.interruption = error }
        waiting.append((part, rows))
    }

    /// The oldest part, with its rows turned into submissions and errors.
    mutating func next() -> UploadPart? {
        guard var part = waiting.first?.part else { return nil }
        for row in waiting.removeFirst().rows { read(row, into: &part) }
        return part
    }

    private mutating func survey(_ part: inout UploadPart, isLast: Bool) async throws(Problem) -> [Row] {
        if reader == nil, let board = try await newBoard(usualBoard) { options.boards[usualBoard] = board }
        if described.count > Self.describedCountMax {
            described = [usualBoard]
            reader?.forgetBoards()
        }
        let hadHeader = reader != nil
        var rows = takeRows(of: &part)
        for (index, row) in rows.enumerated() {
            guard let reader else { break }
            let id = reader.namedBoard(row.cells)
            if !described.contains(id), let board = try await newBoard(id) { reader.learn(board, of: id) }
            guard options.level == .above else { continue }
            // An unreadable line in between may have named another level.
            above = (row.line == above.line + 1 ? above.levels : [:], row.line)
            rows[index].cells = reader.filled(row.cells, above: &above.levels)
        }
        do throws(ImportProblem) {
            if !hadHeader { try reader?.checkColumns() }
            for row in rows { try reader?.survey(row.cells) }
            try reader?.conclude()
        } catch {
            fault = JSONError(error)
            if !hadHeader, headerLine > 0 { part.refuse(headerLine, JSONError(error)) }
        }
        if isLast, reader == nil, fault == nil { part.refuse(part.lastLine + 1, Self.missingNames) }
        return rows
    }

    private mutating func newBoard(_ id: String) async throws(Problem) -> BoardShape? {
        guard LeaderboardDefinition.isID(id.utf8), described.insert(id).inserted else { return nil }
        guard var board = try await describe(id) else { return nil }
        knownLevelCount += board.levels.count
        if knownLevelCount > Self.knownLevelCountMax { board.levels = [:] }
        return board
    }

    private mutating func takeRows(of part: inout UploadPart) -> [Row] {
        var rows: [Row] = []
        for (line, bytes) in part.rows {
            if reader == nil, fault == nil {
                findHeader(in: bytes, line: line)
                if fault == nil, reader == nil || headerLine == line { continue }
            }
            if let error = fault ?? Self.encodingError(bytes) {
                part.refuse(line, error)
            } else {
                // Laurel's own tables have an apostrophe before a text that looks like a formula.
                let isOwn = names[0] == "rank" || names[0] == "place"
                rows.append((line, Self.texts(bytes, separator).map { .text(isOwn ? TableCell.original($0) : $0) }))
            }
        }
        part.rows = []
        return rows
    }

    private mutating func findHeader(in bytes: [UInt8], line: UInt64) {
        for separator in Cells.separators {
            let texts = Self.texts(bytes, separator)
            let isData = MissingHeader.applies(to: texts, options)
            guard let names = isData ? MissingHeader.names(startingWith: texts, options) : texts else { continue }
            let missing = ColumnMap.missing(in: Array(names.prefix(Self.columnCountMax)), options)
            // The scores may be named after the columns of leaderboards that only the rows name.
            guard isData || missing == nil || missing == .score && ColumnMap.leaderboard(in: names, options) != nil
            else { continue }
            if names.count > Self.columnCountMax {
                fault = JSONError(.tooMany, "A table can have \(Self.columnCountMax) columns.")
                return
            }
            (self.names, self.separator, headerLine) = (names, separator, isData ? 0 : line)
            reader = RowReader(
                names: names, options, usualBoard: usualBoard, prefersPoints: separator == UInt8(ascii: ","))
            return
        }
        if line > Self.titleCountMax { fault = Self.missingNames }
    }

    private mutating func read(_ row: Row, into part: inout UploadPart) {
        if let fault { return part.refuse(row.line, fault) }
        do throws(ImportProblem) {
            _ = try reader?.read(row.cells)?.json.withUnsafeBytes { part.read(object: $0, line: row.line) }
        } catch {
            part.refuse(row.line, JSONError(error))
        }
    }

    /// The cells of a row, without the empty ones at its end.
    private static func texts(_ row: [UInt8], _ separator: UInt8) -> [String] {
        var texts: [String] = []
        row.withUnsafeBytes { Cells.forEach(in: $0, separator: separator) { texts.append($0) } }
        while texts.last?.isEmpty == true { texts.removeLast() }
        return texts
    }

    private static func encodingError(_ row: [UInt8]) -> JSONError? {
        if row.withUnsafeBytes(isUTF8) { return nil }
        return JSONError(
            .invalidUTF8,
            "\(row.withUnsafeBytes(quotation)) is not UTF-8. If the file was saved in a code page such as "
                + "Windows-1252, save it as UTF-8."
        )
    }
}

extension JSONError {
    fileprivate init(_ problem: ImportProblem) { self.init(problem.code, problem.inUpload) }
}

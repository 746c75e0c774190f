import Cryptography
import Foundation
import JSON
import Leaderboards
package import ScoreImports
import Sheets

/// A whole source, checked and turned into the lines of an upload before anything is sent. They wait in a temporary file.
package final class PreparedImport {
    package struct Board {
        package var rowCount = 0
        /// The columns with a fraction, and those with a whole number that a double would round.
        package var fractions: Set<Int> = []
        package var longIntegers: Set<Int> = []
        /// The columns with a duration such as 1:23.456, and those with a plain number.
        package var durations: Set<Int> = []
        package var numbers: Set<Int> = []
        /// The columns with a workbook's number below 1, which is how it stores a cell formatted as a time.
        package var dayFractions: Set<Int> = []
        /// The minutes since 1970 in which rows are dated. No season is shorter.
        package var minutes: Set<Int64> = []

        /// Why the rows don't fit the formats of a leaderboard's columns, as the end of a sentence about it.
        package func formatMisfit(_ isDuration: (_ column: Int) -> Bool) -> String? {
            if durations.contains(where: { !isDuration($0) }) {
                return
                    "takes plain numbers, and the rows have durations. Set the column's format to duration_ms or duration_s."
            }
            if dayFractions.contains(where: { isDuration($0) }) {
                return "takes durations, which a workbook stores as fractions of a day. Save the sheet as CSV."
            }
            return nil
        }
    }

    package static let partLineCount = 5000
    static let shownCountMax = 10

    /// What was understood, for people.
    package private(set) var report: [(String, String)]
    /// The first rows, as they are sent.
    package private(set) var samples: [(String, String)] = []
    package private(set) var boards: [String: Board] = [:]
    /// For each line, its row in the source.
    package private(set) var rows: [Int] = []
    package private(set) var badRowCount = 0
    /// Of the first bad rows.
    package private(set) var problems: [ImportProblem] = []
    /// The first name that begins or ends with a space.
    package private(set) var paddedUser: String?
    /// Whether one leaderboard was chosen, and the rows name several.
    private(set) var mixesBoards = false
    package var columnCount: Int { reader.map.scores.count }
    package var dimensions: [String] { reader.map.dimensions.map(\.name) }

    private let reader: RowReader
    private let columnsInSeconds: [String: Set<Int>]
    private let spool: UnsafeMutablePointer<FILE>
    private var partSizes: [Int] = []
    private var hash = SHA256()
    private var firstBoard: String?
    private var sum = 0.0

    /// - Parameters:
    ///   - usualName: the leaderboard, if neither the options nor the rows name one
    ///   - memoryByteCount: room for the lines in memory, for a server that may have no temporary directory
    package init(_ source: any ScoreSource, _ options: ImportOptions, usualName: String, memoryByteCount: Int? = nil)
        throws
    {
        reader = try RowReader(source, options)
        columnsInSeconds = options.columnsInSeconds
        guard let file = memoryByteCount.map({ fmemopen(nil, $0, "w+") }) ?? tmpfile() else {
            throw systemProblem("There is no room for a temporary file")
        }
        spool = file
        report = [("format", source.kind)] + reader.map.report
        if reader.marks.count == 1 { report.append(("numbers", "with a decimal \(reader.marks[0].rawValue)")) }
        if reader.map.time != nil {
            report.append(
                (
                    "times",
                    (reader.orders.count == 1 ? reader.orders[0].rawValue + ", " : "")
                        + "in \(options.timeZone) unless they say otherwise"
                ))
        }
        try source.forEachRow { number, row in
            if reader.isFiller(row) { return }
            do { try add(row, number, to: board(of: row, options.leaderboard, usualName)) } catch let problem
                as ImportProblem
            {
                badRowCount += 1
                if problems.count < Self.shownCountMax { problems.append(problem.prefixed("row \(number): ")) }
            }
        }
        // Among lap times, 59.870 is seconds and 59870 is milliseconds.
        if let index = boards.values.flatMap({ $0.durations.intersection($0.numbers) }).min() {
            throw ImportProblem(
                "Column \(quoted(reader.map.names[reader.map.scores[index]])) mixes durations and plain numbers. Write every duration with minutes, as in 0:59.870."
            )
        }
        guard fflush(spool) == 0, ferror(spool) == 0 else { throw systemProblem("The temporary file can't be written") }
        rewind(spool)
    }

    deinit { fclose(spool) }

    /// The same for the same scores and salt, however the file was saved.
    package func uploadName(salt: String) -> String {
        var hash = hash
        hash.update(salt.utf8)
        return "import-" + hash.digest.bytes.prefix(16).hexadecimal
    }

    /// The next `partLineCount` lines, or the rest.
    package func nextPart() throws -> [UInt8]? {
        guard !partSizes.isEmpty else { return nil }
        let size = partSizes.removeFirst()
        var part = [UInt8](repeating: 0, count: size)
        guard fread(&part, 1, size, spool) == size else { throw systemProblem("The temporary file can't be read") }
        return part
    }

    private func board(of row: [Cell], _ chosen: String?, _ usual: String) throws -> String {
        let own = reader.map.leaderboard.map { row[cell: $0].text } ?? usual
        firstBoard = firstBoard ?? own
        if chosen != nil, own != firstBoard {
            mixesBoards = true
            throw ImportProblem(
                "It is of another leaderboard, \(quoted(own)). Without --leaderboard, each keeps its name.")
        }
        guard LeaderboardDefinition.isID((chosen ?? own).utf8) else {
            throw ImportProblem(
                "\(quoted(chosen ?? own)) isn't 1 to 128 of A-Z a-z 0-9 _ - . : as a leaderboard's id must be. Give one with --leaderboard."
            )
        }
        return chosen ?? own
    }

    private func add(_ row: [Cell], _ number: Int, to id: String) throws {
        let (scores, members) = try (reader.scores(row, inSeconds: columnsInSeconds[id] ?? []), reader.members(row))
        let user = row[cell: reader.map.user].text
        try refuseTotal(user, scores[0])
        if user.first?.isWhitespace == true || user.last?.isWhitespace == true { paddedUser = paddedUser ?? user }
        boards[id, default: Board()].rowCount += 1
        if case .string(let text)? = members.first(where: { $0.name == "at" })?.value, let at = Timestamp(rfc3339: text)
        {
            boards[id]!.minutes.insert(at.milliseconds / 60_000)
        }
        for (index, score) in scores.enumerated() {
            let cell = row[cell: reader.map.scores[index]]
            if cell.looksLikeDuration { boards[id]!.durations.insert(index) } else { boards[id]!.numbers.insert(index) }
            if case .serial = cell, case .decimal(let days) = score, days < 1 { boards[id]!.dayFractions.insert(index) }
            if case .decimal = score { boards[id]!.fractions.insert(index) }
            if case .integer(let whole) = score, whole.magnitude > 1 << 53 { boards[id]!.longIntegers.insert(index) }
        }
        let line = JSONValue.object(
            [.init("leaderboard", .string(id)), members[0], .init("scores", .array(scores))] + members.dropFirst()
        ).description
        if rows.count < 3 { samples.append(("row \(number)", line)) }
        if rows.count.isMultiple(of: Self.partLineCount) { partSizes.append(0) }
        rows.append(number)
        let bytes = Array(line.utf8) + [10]
        hash.update(bytes)
        partSizes[partSizes.count - 1] += bytes.count
        fwrite(bytes, 1, bytes.count, spool)
    }

    /// The sum below a table would lead the leaderboard.
    private func refuseTotal(_ user: String, _ score: JSONValue) throws {
        let value =
            switch score {
            case .integer(let whole): Double(whole)
            case .decimal(let decimal): decimal
            default: 0.0
            }
        if rows.count > 1, abs(value - sum) <= abs(sum) / 1000,
            ["total", "sum", "grand total", "gesamt"].contains(where: user.lowercased().hasPrefix)
        {
            throw ImportProblem("\(quoted(user)) has the sum of the rows above, and doesn't look like a user.")
        }
        sum += value
    }
}

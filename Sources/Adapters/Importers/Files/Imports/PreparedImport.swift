import Cryptography
package import Formats
import Leaderboards

/// A whole source, checked and turned into submissions before anything is sent.
package final class PreparedImport {
    package struct Board {
        package var rowCount = 0
        package var columnCount = 0
        package var dimensions: Set<String> = []
        /// The columns with a fraction, and those with a whole number that a double would round.
        package var fractions: Set<Int> = []
        package var longIntegers: Set<Int> = []
        /// The columns with a duration such as 1:23.456.
        package var durations: Set<Int> = []
        /// The minutes since 1970 in which rows are dated. No season is shorter.
        package var minutes: Set<Int64> = []
        /// The rows' overrides, and nil for rows without one.
        package var operators: Set<String?> = []
    }

    /// Bounds memory. Beyond it, the merged rows of further users count as entered or unchanged.
    fileprivate static let rememberedCountMax = 3_000_000

    package private(set) var reader: RowReader
    package let ledger: ImportLedger
    package let scores: LineSpool
    /// The display names of an export.
    package let names: LineSpool
    /// The first rows, as they are sent.
    package private(set) var samples: [(String, String)] = []
    package private(set) var boards: [String: Board] = [:]
    package private(set) var rowCount = 0
    /// The leaderboards that exist.
    package let targets: [String: DescribedBoard]

    private var hash = SHA256()
    private var userHashes: Set<Int> = []

    package init(
        _ source: any ScoreSource, _ reader: RowReader, targets: [String: DescribedBoard], ledger: ImportLedger
    )
        throws
    {
        (self.reader, self.targets, self.ledger) = (reader, targets, ledger)
        scores = try LineSpool()
        names = try LineSpool()
        let hasEntries = reader.hasEntries
        try source.forEachRow { number, cells in
            do {
                guard let row = try self.reader.read(cells) else { return }
                if hasEntries { try add(entry: row, number) } else { add(row, number) }
            } catch let problem as ImportProblem {
                ledger.count(number, as: .refused, problem.description)
            }
        }
        try scores.finish()
        try names.finish()
        // Among equal scores with the same time, the one that arrives last leads there.
        scores.isReversed = hasEntries && boards.keys.allSatisfy { targets[$0]?.tie == "last" }
        userHashes = []
    }

    /// The same for the same scores and salt, however the file was saved.
    package func requestKey(salt: String) -> String {
        var hash = hash
        hash.update(salt.utf8)
        return "import-" + hash.digest.bytes.prefix(16).hexadecimal
    }

    private func add(entry: ScoreRow, _ number: Int) throws {
        let further = try targets[entry.leaderboard]?.furtherRuns(of: entry)
        add(entry, number)
        if let further {
            let line = ImportLine(row: number, json: further.run.json)
            for _ in 0..<further.count { append(line) }
        }
        guard reader.isExport, let name = entry.name else { return }
        let player: JSONValue = ["user": .string(entry.user), "name": .string(name)]
        names.append(ImportLine(row: number, json: Array(player.description.utf8)))
    }

    private func add(_ row: ScoreRow, _ number: Int) {
        let line = ImportLine(row: number, isMerged: isRepeated(row), json: row.json)
        if rowCount < 3 { samples.append(("row \(number)", String(decoding: line.json, as: UTF8.self))) }
        rowCount += 1
        boards[row.leaderboard, default: Board()].note(row)
        append(line)
    }

    private func append(_ line: ImportLine) {
        hash.update(line.json)
        scores.append(line)
    }

    private func isRepeated(_ row: ScoreRow) -> Bool {
        var (hasher, user) = (Hasher(), row.user)
        hasher.combine(row.leaderboard)
        user.withUTF8 { hasher.combine(bytes: UnsafeRawBufferPointer($0)) }
        let hash = hasher.finalize()
        return userHashes.count < Self.rememberedCountMax
            ? !userHashes.insert(hash).inserted : userHashes.contains(hash)
    }
}

extension PreparedImport.Board {
    fileprivate mutating func note(_ row: ScoreRow) {
        rowCount += 1
        columnCount = row.scores.count
        durations.formUnion(row.durations)
        for dimension in row.dimensions { dimensions.insert(dimension.name) }
        operators.insert(row.operator)
        if let at = row.at, minutes.count < PreparedImport.rememberedCountMax {
            minutes.insert(at.milliseconds / 60_000)
        }
        for (index, score) in row.scores.enumerated() {
            if case .decimal = score { fractions.insert(index) }
            if case .integer(let whole) = score, whole.magnitude > 1 << 53 { longIntegers.insert(index) }
        }
    }
}

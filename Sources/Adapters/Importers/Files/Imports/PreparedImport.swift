import Cryptography
package import Formats
import Leaderboards

/// A whole source, checked and turned into submissions before anything is sent.
package final class PreparedImport {
    package final class Board {
        package var rowCount = 0
        package var columnCount = 0
        package var dimensions: Set<String> = []
        /// The columns with a fraction, and those with a whole number that a double would round.
        package var fractions: [Int] = []
        package var longIntegers: Set<Int> = []
        /// The columns with a duration such as 1:23.456.
        package var durations: Set<Int> = []
        /// The minutes since 1970 in which rows are dated. No season is shorter.
        package var minutes: Set<Int64> = []
        /// The rows' overrides, and nil for rows without one.
        package var operators: Set<String?> = []
        /// Those of the last row, which the sets have.
        fileprivate var noted: (operator: String?, minute: Int64?)
        fileprivate let id: String
        /// Has the id, and is continued with a user.
        fileprivate var hasher = Hasher()

        fileprivate init(_ id: String) {
            self.id = id
            hasher.combine(id)
        }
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
    private var userHashes = HashSet()
    private var writer = JSONWriter()
    private var last: Board?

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
        userHashes = HashSet()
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
            for _ in 0..<further.count { append(further.run, number, isMerged: false) }
        }
        guard reader.isExport, let name = entry.name else { return }
        let player: JSONValue = ["user": .string(entry.user), "name": .string(name)]
        player.description.scanned { names.append($0, row: number) }
    }

    private func add(_ row: ScoreRow, _ number: Int) {
        let board = board(row.leaderboard)
        let userHash = row.user.scanned { bytes in
            var hasher = board.hasher
            hasher.combine(bytes: bytes)
            return UInt64(truncatingIfNeeded: hasher.finalize())
        }
        append(row, number, isMerged: userHashes.insert(userHash, countMax: Self.rememberedCountMax))
        if rowCount < 3 { samples.append(("row \(number)", writer.text)) }
        rowCount += 1
        board.note(row)
    }

    private func board(_ id: String) -> Board {
        if let last, last.id == id { return last }
        let board = boards[id] ?? Board(id)
        (boards[id], last) = (board, board)
        return board
    }

    private func append(_ row: ScoreRow, _ number: Int, isMerged: Bool) {
        writer.removeAll(keepingAtMost: .max)
        row.write(to: &writer)
        hash.update(writer.written)
        scores.append(writer.written, row: number, isMerged: isMerged)
    }
}

/// A set of hashes, with linear probing. `Set` would hash them again, also whenever it grows.
private struct HashSet {
    /// 0 if free. Invariant: their number is a power of two, and a quarter are free.
    private var slots = [UInt64](repeating: 0, count: 1024)
    private var count = 0

    /// Returns whether the hash was there before.
    mutating func insert(_ hash: UInt64, countMax: Int) -> Bool {
        let index = slot(for: max(hash, 1))
        guard slots[index] == 0, count < countMax else { return slots[index] != 0 }
        (slots[index], count) = (max(hash, 1), count + 1)
        guard count > slots.count / 4 * 3 else { return false }
        let larger = [UInt64](repeating: 0, count: 2 * slots.count)
        for old in exchange(&slots, with: consume larger) where old != 0 { slots[slot(for: old)] = old }
        return false
    }

    private func slot(for hash: UInt64) -> Int {
        var index = Int(truncatingIfNeeded: hash) & (slots.count - 1)
        while slots[index] != 0, slots[index] != hash { index = (index + 1) & (slots.count - 1) }
        return index
    }
}

extension PreparedImport.Board {
    fileprivate func note(_ row: ScoreRow) {
        let minute = row.at.map { $0.milliseconds / 60_000 }
        if rowCount == 0 || row.operator != noted.operator { operators.insert(row.operator) }
        if let minute, minute != noted.minute, minutes.count < PreparedImport.rememberedCountMax {
            minutes.insert(minute)
        }
        noted = (row.operator, minute)
        rowCount += 1
        columnCount = row.scores.count
        if !row.durations.isEmpty { durations.formUnion(row.durations) }
        for dimension in row.dimensions { dimensions.insert(dimension.name) }
        for (index, score) in row.scores.enumerated() {
            if case .decimal = score, !fractions.contains(index) { fractions.append(index) }
            if case .integer(let whole) = score, whole.magnitude > 1 << 53 { longIntegers.insert(index) }
        }
    }
}

/// Counts the rows of each level, to find the new levels that look like mistakes. One misspelt row would win its level.
///
/// A level that the leaderboard already has is never in doubt.
struct LevelCensus {
    private struct Entry {
        let value: String
        let spelling: LevelSpelling
        var isKnown: Bool
        var rowCount = 0
        /// Indices of `entries`.
        var similar: [(index: Int, distance: Int)] = []
        var doubt: String?

        var isPadded: Bool { value.first?.isWhitespace == true || value.last?.isWhitespace == true }
    }

    /// The levels of one dimension of one leaderboard, as indices of `entries`.
    private struct Group {
        var members: [Int] = []
        var firstByPlainName: [String: Int] = [:]
    }

    private struct Key<Name: Hashable>: Hashable {
        let board: String
        let name: Name
    }

    private static let levelCountMax = 30_000
    /// Among more levels, such as players' own, names are alike by chance. Only their plain forms are compared.
    private static let comparedCountMax = 500
    private static let similarCountMax = 8
    /// A level with this many rows is full.
    private static let fullCount = 3
    private static let placeholders: Set = ["", "\"", "〃", "?", "n/a", "null", "nan"]

    /// Later rows of a stream may fill any level, and a program's names are seldom typed.
    private let isStream: Bool
    private var entries: [Entry] = []
    private var indices: [Key<RowLevel>: Int] = [:]
    private var groups: [Key<String>: Group] = [:]
    private var comparisonsLeft = 200_000
    private(set) var hasDoubts = false

    init(isStream: Bool) { self.isStream = isStream }

    mutating func count(_ level: RowLevel, of board: String, known: [RowLevel: BoardShape.Level]) {
        let (key, group) = (Key(board: board, name: level), Key(board: board, name: level.dimension))
        if indices[key] == nil, entries.count < Self.levelCountMax {
            if groups[group] == nil {
                let own = known.keys.filter { $0.dimension == level.dimension }.sorted { $0.value < $1.value }
                for other in own { add(other, of: board, isKnown: true) }
            }
            if indices[key] == nil { add(level, of: board, isKnown: false) }
        }
        if let index = indices[key] { entries[index].rowCount += 1 }
    }

    /// Notes that a stream has entered a row, so that later spellings can't outnumber this one.
    mutating func trust(_ level: RowLevel, of board: String) {
        if let index = indices[Key(board: board, name: level)] { entries[index].isKnown = true }
    }

    /// What `judge` has found, as the predicate of a sentence.
    func doubt(about level: RowLevel, of board: String) -> String? {
        hasDoubts ? indices[Key(board: board, name: level)].flatMap { entries[$0].doubt } : nil
    }

    /// Weighs the rows so far. Returns whether a doubt has come or gone.
    mutating func judge() -> Bool {
        var isChanged = false
        for group in groups.values {
            let areFull = !isStream && areNearlyAllFull(group)
            let hasFractions = group.members.contains { entries[$0].spelling.plain.contains(".") }
            for index in group.members where !entries[index].isKnown {
                let found = doubt(about: index, amongFullOnes: areFull, amongFractions: hasFractions)
                if found != entries[index].doubt { (entries[index].doubt, isChanged) = (found, true) }
            }
        }
        if isChanged { hasDoubts = entries.contains { $0.doubt != nil } }
        return isChanged
    }

    private mutating func add(_ level: RowLevel, of board: String, isKnown: Bool) {
        let (index, key) = (entries.count, Key(board: board, name: level.dimension))
        let spelling = LevelSpelling(level.value)
        entries.append(Entry(value: level.value, spelling: spelling, isKnown: isKnown))
        indices[Key(board: board, name: level)] = index
        var group = groups.removeValue(forKey: key) ?? Group()
        if let first = group.firstByPlainName[spelling.plain] {
            link(first, index, distance: 0)
        } else {
            group.firstByPlainName[spelling.plain] = index
        }
        if !isKnown, group.members.count <= min(Self.comparedCountMax, comparisonsLeft) {
            comparisonsLeft -= group.members.count
            for other in group.members {
                if let distance = spelling.distance(to: entries[other].spelling) {
                    link(other, index, distance: distance)
                }
            }
        }
        group.members.append(index)
        groups[key] = group
    }

    private mutating func link(_ one: Int, _ other: Int, distance: Int) {
        for (from, to) in [(one, other), (other, one)] where entries[from].similar.count < Self.similarCountMax {
            entries[from].similar.append((to, distance))
        }
    }

    /// False where many levels have few rows, as in a game with unpopular ones.
    private func areNearlyAllFull(_ group: Group) -> Bool {
        let counts = group.members.map { entries[$0].rowCount }
        let (fullCount, otherCount) = (
            counts.count { $0 >= Self.fullCount }, counts.count { 1..<Self.fullCount ~= $0 }
        )
        return fullCount >= 2 && otherCount <= max(1, fullCount / 4)
    }

    private func doubt(about index: Int, amongFullOnes: Bool, amongFractions: Bool) -> String? {
        let entry = entries[index]
        if Self.placeholders.contains(entry.spelling.plain) { return "looks like a placeholder" }
        if RowReader.formulaErrors.contains(entry.value) { return "is a spreadsheet's error" }
        if entry.isPadded { return "has spaces around it" }
        if let other = entry.similar.first(where: { outweighs($0.index, index, distance: $0.distance) }) {
            return "looks like a misspelling of \(quoted(entries[other.index].value))"
        }
        let hasExponent = entry.value.first?.isNumber == true && entry.value.lowercased().contains("e+")
        // 1.0 beside 1.1 is meant as it is.
        if !isStream, hasExponent || entry.spelling.hasZeroFraction && !amongFractions {
            return "looks like a number that a spreadsheet has reformatted"
        }
        return entry.rowCount == 1 && amongFullOnes ? "has only this row, and the other levels have many" : nil
    }

    /// The more two names differ, the clearer it must be which of them is meant.
    private func outweighs(_ rival: Int, _ index: Int, distance: Int) -> Bool {
        let (other, count) = (entries[rival], entries[index].rowCount)
        switch distance {
        case 0: return other.isKnown || !other.isPadded && (other.rowCount, index) > (count, rival)
        case 1:
            if other.isKnown, !isStream, other.rowCount == 0 || count == 1 { return true }
            return other.rowCount >= count * (count <= 2 ? 2 : 5)
        default: return !isStream && count == 1 && other.rowCount >= 3
        }
    }
}

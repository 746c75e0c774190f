import Leaderboards
import ShardModel

/// The levels of one dimension in order: those with scores, a declaration or a place in the definition. Only a cache.
///
/// A row remembers what it has looked up, so that a page needs no keys or notes.
final class LevelIndex {
    final class Row {
        let value: [UInt8]
        /// Nil until it is read, and after its notes have changed.
        var described: Level?
        /// Whether it is declared, or among the dimension's values.
        let isOfficial: Bool
        /// May be that of a deleted level, since a shard never reuses a number.
        var levelNumber: UInt32?
        /// The last record holder that was read. Pages share its memory.
        var holder: [UInt8] = []

        init(_ value: [UInt8], isOfficial: Bool) { (self.value, self.isOfficial) = (value, isOfficial) }
    }

    let dimension: Int
    fileprivate let form: LeaderboardForm
    private(set) var rows: [Row]
    /// Those of `rows` that are official.
    private var officialRows: [Row]
    /// Of the dimension's `ValueDictionary`, as last seen.
    private var valueCount: Int
    private var usedCount: Int
    private var gaps: [Int]

    fileprivate init(of whole: Leaderboard, dimension: Int) {
        (self.dimension, form) = (dimension, whole.form)
        let names = whole.members.valueNames(dimension: dimension)
        (valueCount, usedCount) = (names.count, whole.members.usedValueCount(dimension: dimension))
        gaps = names.indices.filter { names[$0].isEmpty }
        var official = Set(whole.listedValues(of: dimension))
        whole.members.notes.forEachNote(withPrefix: Note.levels + [UInt8(dimension)]) { key, stored in
            // The first byte tells whether there are settings.
            if stored.first == 1 { official.insert(LevelID(note: key).value) }
        }
        let values = official.union(names).subtracting([[]])
        rows = values.sorted { $0.lexicographicallyPrecedes($1) }.map { Row($0, isOfficial: official.contains($0)) }
        officialRows = rows.filter(\.isOfficial)
    }

    var memoryBytes: Int { rows.count * 256 }

    func contains(_ value: [UInt8]) -> Bool { rows.row(value) != nil }

    func count(withPrefix prefix: [UInt8]) -> Int { rows.matching(prefix, from: prefix).count }

    /// The level that equals the prefix, then the official ones and then the rest, so that made-up ones can't bury any.
    ///
    /// - Parameter last: the value of the last row of the page before
    func rows(withPrefix prefix: [UInt8], after last: [UInt8]?) -> some Sequence<Row> {
        let (first, next) = (prefix + [0], (last ?? prefix) + [0])
        let isInRest = last.map { $0 != prefix && officialRows.row($0) == nil } ?? false
        let exact = last == nil ? rows.row(prefix).map { [$0][...] } : nil
        let parts: [(rows: ArraySlice<Row>, isRest: Bool)] = [
            (exact ?? [], false), (isInRest ? [] : officialRows.matching(prefix, from: next), false),
            (officialRows.count == rows.count ? [] : rows.matching(prefix, from: isInRest ? next : first), true),
        ]
        return parts.lazy.flatMap { part in part.rows.lazy.filter { !(part.isRest && $0.isOfficial) } }
    }

    fileprivate func set(_ value: [UInt8], isListed: Bool, isOfficial: Bool) {
        let row = isListed ? Row(value, isOfficial: isOfficial) : nil
        rows.set(row, for: value)
        officialRows.set(isOfficial ? row : nil, for: value)
    }

    /// Adds the values that runs have brought. Freeing one discards the index.
    fileprivate func addNewValues(of members: Members) {
        guard members.usedValueCount(dimension: dimension) != usedCount else { return }
        let names = members.valueNames(dimension: dimension)
        for index in gaps + Array(valueCount..<names.count) where !names[index].isEmpty && !contains(names[index]) {
            set(names[index], isListed: true, isOfficial: false)
        }
        gaps.removeAll { !names[$0].isEmpty }
        (valueCount, usedCount) = (names.count, members.usedValueCount(dimension: dimension))
    }
}

// Sorted by the bytes of their values.
extension [LevelIndex.Row] {
    private func place(of value: [UInt8]) -> Int { partitioningIndex { !$0.value.lexicographicallyPrecedes(value) } }

    fileprivate func row(_ value: [UInt8]) -> Element? {
        self[place(of: value)...].first.flatMap { $0.value == value ? $0 : nil }
    }

    fileprivate func matching(_ prefix: [UInt8], from start: [UInt8]) -> ArraySlice<Element> {
        // UTF-8 has no byte 0xFF.
        self[(place(of: start)..<count).clamped(to: place(of: prefix)..<place(of: prefix + [0xFF]))]
    }

    fileprivate mutating func set(_ new: Element?, for value: [UInt8]) {
        let start = place(of: value)
        replaceSubrange(start..<(row(value) == nil ? start : start + 1), with: new.map { [$0] } ?? [])
    }
}

extension Leaderboard {
    func levelIndex(of dimension: Int) -> LevelIndex {
        if let index = members.states.levelIndexes.first(where: { $0.dimension == dimension && $0.form === form }) {
            index.addNewValues(of: members)
            return index
        }
        let index = LevelIndex(of: self, dimension: dimension)
        members.states.levelIndexes.removeAll { $0.dimension == dimension }
        members.states.levelIndexes.append(index)
        enlist()
        return index
    }

    /// Call this after any note has changed.
    func noteLevelChange(_ key: [UInt8]) {
        guard form.hasLevels, key.starts(with: Note.levels) || key.starts(with: Note.clearingLevels) else { return }
        members.states.levelVersion &+= 1
        let id = LevelID(note: key)
        for index in members.states.levelIndexes where index.dimension == id.dimension {
            let isOfficial = isOfficial(id.value, dimension: id.dimension)
            let isPlayed = members.number(of: id.value, dimension: id.dimension) != nil
            index.set(id.value, isListed: isOfficial || isPlayed, isOfficial: isOfficial)
        }
    }

    /// How many levels count against the limit when a level is created. A declared level has reserved its place.
    func levelCount(besides level: LevelKey) -> Int {
        let dimension = form.dimension(named: level.dimension.utf8)!
        let used = members.usedValueCount(dimension: dimension)
        guard hasManagedLevels else { return used }
        let index = levelIndex(of: dimension)
        return index.contains(Array(level.value.utf8)) ? used : index.rows.count
    }

    fileprivate func listedValues(of dimension: Int) -> [[UInt8]] {
        form.definition.allowedValues[form.definition.dimensions[dimension]]?.map { Array($0.utf8) } ?? []
    }
}

extension Members {
    var levelIndexBytes: Int { states.levelIndexes.reduce(0) { $0 + $1.memoryBytes } }

    /// - Parameter dimension: nil for all
    func dropLevelIndexes(of dimension: Int? = nil) {
        states.levelIndexes.removeAll { $0.dimension == dimension ?? $0.dimension }
    }

    /// Increases when a note about a level changes.
    var levelVersion: UInt64 { states.levelVersion }
}

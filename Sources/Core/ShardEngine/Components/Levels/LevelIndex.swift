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
        var isOfficial: Bool?
        /// May be that of a deleted level, since a shard never reuses a number.
        var levelNumber: UInt32?
        /// The last record holder that was read. Pages share its memory.
        var holder: [UInt8] = []

        init(_ value: [UInt8]) { self.value = value }
    }

    let dimension: Int
    fileprivate let form: LeaderboardForm
    private(set) var rows: [Row]
    /// Of the dimension's `ValueDictionary`, as last seen.
    private var valueCount: Int
    private var usedCount: Int
    private var gaps: [Int]

    fileprivate init(of whole: Leaderboard, dimension: Int) {
        (self.dimension, form) = (dimension, whole.form)
        let names = whole.members.valueNames(dimension: dimension)
        (valueCount, usedCount) = (names.count, whole.members.usedValueCount(dimension: dimension))
        gaps = names.indices.filter { names[$0].isEmpty }
        var values = Set(names + whole.listedValues(of: dimension))
        whole.members.notes.forEachNote(withPrefix: Note.levels + [UInt8(dimension)]) { key, stored in
            // The first byte tells whether there are settings.
            if stored.first == 1 { values.insert(LevelID(note: key).value) }
        }
        values.remove([])
        rows = values.sorted { $0.lexicographicallyPrecedes($1) }.map(Row.init)
    }

    var memoryBytes: Int { rows.count * 256 }

    /// The number of rows before a value.
    func place(of value: [UInt8]) -> Int { rows.partitioningIndex { !$0.value.lexicographicallyPrecedes(value) } }

    func contains(_ value: [UInt8]) -> Bool { rows[place(of: value)...].first?.value == value }

    func places(withPrefix prefix: [UInt8]) -> Range<Int> {
        // UTF-8 has no byte 0xFF.
        prefix.isEmpty ? rows.indices : place(of: prefix)..<place(of: prefix + [0xFF])
    }

    fileprivate func set(_ value: [UInt8], isListed: Bool) {
        let start = place(of: value)
        let end = rows[start...].first?.value == value ? start + 1 : start
        rows.replaceSubrange(start..<end, with: isListed ? [Row(value)] : [])
    }

    /// Adds the values that runs have brought. Freeing one discards the index.
    fileprivate func addNewValues(of members: Members) {
        guard members.usedValueCount(dimension: dimension) != usedCount else { return }
        let names = members.valueNames(dimension: dimension)
        for index in gaps + Array(valueCount..<names.count) where !names[index].isEmpty {
            set(names[index], isListed: true)
        }
        gaps.removeAll { !names[$0].isEmpty }
        (valueCount, usedCount) = (names.count, members.usedValueCount(dimension: dimension))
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
            let isListed =
                members.number(of: id.value, dimension: id.dimension) != nil
                || isDeclared(id.value, dimension: id.dimension) || listedValues(of: id.dimension).contains(id.value)
            index.set(id.value, isListed: isListed)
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

import Leaderboards
import ShardModel

// Dimensions that describe the run. Each value has a leaderboard of its own, a *level* of the whole (`LevelKey`).

extension Shard {
    // MARK: All levels of a leaderboard

    /// Deletes the levels of a leaderboard that is about to be deleted.
    func deleteLevels(of number: UInt32, into record: inout RecordBuilder) {
        guard case .resident(let whole)? = leaderboards[number] else { return }
        for level in levelNumbers(of: whole) {
            discard(level, into: &record)
        }
    }

    /// The leaderboards of all levels and of the draft, by number. Precondition: the whole is in memory.
    func levelNumbers(of whole: Leaderboard) -> [UInt32] {
        guard whole.kind.mayOwnLevels else { return [] }
        guard whole.form.hasLevels else { return levelNumber(whole.key.draft).map { [$0] } ?? [] }
        let valueCount = (0..<whole.members.dimensionCount).reduce(0) { $0 + whole.members.valueCount(dimension: $1) }
        if let known = whole.members.levels, known.keysVersion == bookkeeping.keysVersion,
            known.valueCount == valueCount
        {
            return known.numbers
        }
        var known = KnownLevels(
            keysVersion: bookkeeping.keysVersion, removalCount: bookkeeping.keysVersion &- bookkeeping.addedKeyCount,
            valueCount: valueCount)
        let earlier = whole.members.levels.flatMap { $0.removalCount == known.removalCount ? $0.leading : nil }
        let definition = whole.definition
        for (index, dimension) in definition.dimensions.enumerated() where definition.runDimensions.contains(dimension)
        {
            let leading = earlier?[dimension] ?? []
            let rest = whole.members.valueNames(dimension: index).dropFirst(leading.count).map {
                levelNumber(
                    LevelKey(whole: whole.key, dimension: dimension, value: String(decoding: $0, as: UTF8.self))
                        .key)
            }
            known.numbers += leading + rest.compactMap(\.self)
            known.leading[dimension] = leading + rest.prefix { $0 != nil }.compactMap(\.self)
        }
        if let draft = levelNumber(whole.key.draft) { known.numbers.append(draft) }
        whole.members.levels = known
        return known.numbers
    }

    /// The levels in memory that know a player. It unfolds no others.
    func levels(of whole: Leaderboard, having user: [UInt8]) -> [Leaderboard] {
        levelNumbers(of: whole).compactMap { number in
            guard case .resident(let level)? = leaderboards[number], level.kind == .level,
                user.withUnsafeBytes({ level.hasMember($0) })
            else { return nil }
            return level
        }
    }

    /// The levels of a leaderboard that are only on disk.
    func missingLevels(of whole: Leaderboard) -> [MissingPiece] {
        guard hasStored else { return [] }
        return levelNumbers(of: whole).compactMap(missing(numbered:))
    }

    /// The levels that a run belongs to and that are only on disk.
    func missingLevels(of whole: Leaderboard, for attributes: UnsafeRawBufferPointer) -> [MissingPiece] {
        whole.levels(of: attributes).compactMap { number(of: $0, in: whole).flatMap(missing(numbered:)) }
    }

    /// The level that a query is about. Nil for the whole, and for a value that no run has had.
    func levelNumber(of selector: BoardSelector, in whole: Leaderboard) -> UInt32? {
        guard let dimension = selector.dimension, whole.definition.runDimensions.contains(dimension) else { return nil }
        let level = LevelKey(whole: whole.key, dimension: dimension, value: selector.value ?? "")
        return number(of: level, in: whole)
    }

    /// The number of a level. Nil if no run has had its value, even if a plain set has its key.
    func number(of level: LevelKey, in whole: Leaderboard) -> UInt32? {
        guard let dimension = whole.definition.dimensions.firstIndex(of: level.dimension),
            whole.members.number(of: Array(level.value.utf8), dimension: dimension) != nil
        else { return nil }
        return levelNumber(level.key)
    }

    /// The number of a level or a legacy draft. Nil if a Redis client has taken its key.
    func levelNumber(_ key: LeaderboardKey) -> UInt32? {
        numbers[key].flatMap { leaderboards[$0]?.kind.policy.isListed == false ? $0 : nil }
    }
}

/// A result of `Shard.levelNumbers`. Every score that hides its player needs it.
struct KnownLevels {
    var numbers: [UInt32] = []
    /// For each dimension, the levels of its values up to the first that has none. New keys don't change them.
    var leading: [String: [UInt32]] = [:]
    let keysVersion: UInt64
    /// How many changes of the shard's keys may have removed one.
    let removalCount: UInt64
    let valueCount: Int
}

extension Leaderboard {
    /// The levels that a run belongs to, by its attributes.
    func levels(of attributes: UnsafeRawBufferPointer) -> [LevelKey] {
        if definition.runDimensions.isEmpty || attributes.isEmpty { return [] }
        var levels: [LevelKey] = []
        _ = forEachAttribute(in: attributes) { name, value in
            let dimension = String(decoding: name, as: UTF8.self)
            guard definition.runDimensions.contains(dimension), !value.isEmpty else { return }
            levels.append(
                LevelKey(whole: key, dimension: dimension, value: String(decoding: value, as: UTF8.self)))
        }
        return levels
    }

    var allLevels: [LevelKey] {
        definition.dimensions.enumerated().flatMap { index, dimension in
            guard definition.runDimensions.contains(dimension) else { return [LevelKey]() }
            return members.valueNames(dimension: index).filter { !$0.isEmpty }.map {
                LevelKey(whole: key, dimension: dimension, value: String(decoding: $0, as: UTF8.self))
            }
        }
    }

    /// Remembers which values runs have had, even those that changed nothing: all levels are found by them.
    func noteRunValues(_ attributes: UnsafeRawBufferPointer) {
        for level in levels(of: attributes) {
            let dimension = definition.dimensions.firstIndex(of: level.dimension)!
            _ = members.intern(Array(level.value.utf8), dimension: dimension)
        }
    }
}

internal import Leaderboards
import ShardModel

// Dimensions that describe the run. Each value has a leaderboard of its own, a *part* of the whole (`LeaderboardPart`).

extension Shard {
    // MARK: All parts of a leaderboard

    /// Deletes the parts of a leaderboard that is about to be deleted.
    func deleteParts(of number: UInt32, into record: inout RecordBuilder) {
        guard case .resident(let whole)? = leaderboards[number] else { return }
        for part in partNumbers(of: whole) {
            discard(part, into: &record)
        }
    }

    /// The leaderboards of all parts and of the draft, by number. Precondition: the whole is in memory.
    func partNumbers(of whole: Leaderboard) -> [UInt32] {
        guard whole.kind.mayOwnParts else { return [] }
        guard whole.form.hasParts else { return partNumber(whole.key.draft).map { [$0] } ?? [] }
        let valueCount = (0..<whole.members.dimensionCount).reduce(0) { $0 + whole.members.valueCount(dimension: $1) }
        if let known = whole.members.parts, known.keysVersion == bookkeeping.keysVersion, known.valueCount == valueCount
        {
            return known.numbers
        }
        var known = KnownParts(
            keysVersion: bookkeeping.keysVersion, removalCount: bookkeeping.keysVersion &- bookkeeping.addedKeyCount,
            valueCount: valueCount)
        let earlier = whole.members.parts.flatMap { $0.removalCount == known.removalCount ? $0.leading : nil }
        let definition = whole.definition
        for (index, dimension) in definition.dimensions.enumerated() where definition.runDimensions.contains(dimension)
        {
            let leading = earlier?[dimension] ?? []
            let rest = whole.members.valueNames(dimension: index).dropFirst(leading.count).map {
                partNumber(
                    LeaderboardPart(whole: whole.key, dimension: dimension, value: String(decoding: $0, as: UTF8.self))
                        .key)
            }
            known.numbers += leading + rest.compactMap(\.self)
            known.leading[dimension] = leading + rest.prefix { $0 != nil }.compactMap(\.self)
        }
        if let draft = partNumber(whole.key.draft) { known.numbers.append(draft) }
        whole.members.parts = known
        return known.numbers
    }

    /// The parts of a leaderboard that are only on disk.
    func missingParts(of whole: Leaderboard) -> [MissingPiece] {
        guard hasStored else { return [] }
        return partNumbers(of: whole).compactMap(missing(numbered:))
    }

    /// The parts that a run belongs to and that are only on disk.
    func missingParts(of whole: Leaderboard, for attributes: UnsafeRawBufferPointer) -> [MissingPiece] {
        whole.parts(of: attributes).compactMap { number(of: $0, in: whole).flatMap(missing(numbered:)) }
    }

    /// The part that a query is about. Nil for the whole, and for a value that no run has had.
    func partNumber(of selector: BoardSelector, in whole: Leaderboard) -> UInt32? {
        guard let dimension = selector.dimension, whole.definition.runDimensions.contains(dimension) else { return nil }
        let part = LeaderboardPart(whole: whole.key, dimension: dimension, value: selector.value ?? "")
        return number(of: part, in: whole)
    }

    /// The number of a part. Nil if no run has had its value, even if a plain set has its key.
    func number(of part: LeaderboardPart, in whole: Leaderboard) -> UInt32? {
        guard let dimension = whole.definition.dimensions.firstIndex(of: part.dimension),
            whole.members.number(of: Array(part.value.utf8), dimension: dimension) != nil
        else { return nil }
        return partNumber(part.key)
    }

    /// The number of a part or a legacy draft. Nil if a Redis client has taken its key.
    func partNumber(_ key: LeaderboardKey) -> UInt32? {
        numbers[key].flatMap { leaderboards[$0]?.kind.policy.isListed == false ? $0 : nil }
    }
}

/// A result of `Shard.partNumbers`. Every score that hides its player needs it.
struct KnownParts {
    var numbers: [UInt32] = []
    /// For each dimension, the parts of its values up to the first that has none. New keys don't change them.
    var leading: [String: [UInt32]] = [:]
    let keysVersion: UInt64
    /// How many changes of the shard's keys may have removed one.
    let removalCount: UInt64
    let valueCount: Int
}

extension Leaderboard {
    /// The parts that a run belongs to, by its attributes.
    func parts(of attributes: UnsafeRawBufferPointer) -> [LeaderboardPart] {
        if definition.runDimensions.isEmpty || attributes.isEmpty { return [] }
        var parts: [LeaderboardPart] = []
        _ = forEachAttribute(in: attributes) { name, value in
            let dimension = String(decoding: name, as: UTF8.self)
            guard definition.runDimensions.contains(dimension), !value.isEmpty else { return }
            parts.append(
                LeaderboardPart(whole: key, dimension: dimension, value: String(decoding: value, as: UTF8.self)))
        }
        return parts
    }

    var allParts: [LeaderboardPart] {
        definition.dimensions.enumerated().flatMap { index, dimension in
            guard definition.runDimensions.contains(dimension) else { return [LeaderboardPart]() }
            return members.valueNames(dimension: index).filter { !$0.isEmpty }.map {
                LeaderboardPart(whole: key, dimension: dimension, value: String(decoding: $0, as: UTF8.self))
            }
        }
    }

    /// Remembers which values runs have had, even those that changed nothing: all parts are found by them.
    func noteRunValues(_ attributes: UnsafeRawBufferPointer) {
        for part in parts(of: attributes) {
            let dimension = definition.dimensions.firstIndex(of: part.dimension)!
            _ = members.intern(Array(part.value.utf8), dimension: dimension)
        }
    }
}

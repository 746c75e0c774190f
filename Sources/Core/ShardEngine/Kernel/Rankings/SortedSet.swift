package import Leaderboards
import RankTrees

/// A sorted set as in Redis: members with scores, in ascending order of score and then of the members' bytes.
///
/// It's the all-time board of a leaderboard. A *plain* set has no definition: it's created with its first entry and
/// deleted with its last. Other leaderboards keep their own tie rule; if the highest score leads, the order is reversed
/// here, and of several columns only the first is visible.
///
/// Valid until the shard changes.
package struct SortedSet {
    let leaderboard: Leaderboard

    private var ranking: Ranking { leaderboard.allTime.ranking }
    private var forest: RankForest { _read { yield leaderboard.allTime.ranking.forest } }
    private var column: Column { leaderboard.rules.first }
    private var isReversed: Bool { column.order == .descending }

    package var isPlain: Bool { leaderboard.isPlainSet }
    /// Whether clients may not read it. Each of `RankingsOff` includes the all-time ranking of all scores.
    package var isOff: Bool { !leaderboard.form.rankingsOff.isEmpty }
    /// Without hidden members, like everything here that doesn't name a member.
    package var count: Int { leaderboard.allTime.visibleCount }
    /// As usage counts it, which is about its memory.
    package var byteCount: Int { leaderboard.countedSize.storedBytes }
    /// Whether a member may have more than 255 bytes.
    package var hasUnusualMembers: Bool { leaderboard.members.table.hasUnusualNames }
    package var deadline: Timestamp? { leaderboard.deadline }

    /// How a new score is combined with the existing one.
    package var leadingOperator: Column.Operator { leaderboard.rules.first.operator }

    /// A member's score; nil without an entry.
    package func score(of member: UnsafeRawBufferPointer) -> Double? {
        slot(of: member).map { score(ofKey: forest.key(of: $0)!) }
    }

    /// The same, but nil for a hidden member.
    func visibleScore(of member: UnsafeRawBufferPointer) -> Double? {
        slot(of: member).flatMap { ranking.isHidden($0) ? nil : score(ofSlot: $0) }
    }

    /// Number of entries before a member's.
    package func index(of member: UnsafeRawBufferPointer) -> Int? {
        slot(of: member).map { ascending(ranking.index(of: $0)!, of: $0) }
    }

    /// Number of entries with a score below this one, or up to it if `inclusive`.
    package func count(below score: Double, inclusive: Bool) -> Int {
        let key = column.key(ofBits: bits(of: score))
        let ofKey: Int
        switch column.type {
        case .decimal:
            ofKey = inclusive == isReversed ? ranking.count(below: key, in: 0) : ranking.count(upTo: key, in: 0)
        case .integer: return countOfIntegers(below: score, inclusive: inclusive)
        }
        return isReversed ? count - ofKey : ofKey
    }

    /// Number of entries with a member that sorts before these bytes, or is equal if `inclusive`. As in Redis, only
    /// meaningful if all scores are equal.
    package func count(before member: UnsafeRawBufferPointer, inclusive: Bool) -> Int {
        var (low, high) = (0, count)
        while low < high {
            let middle = (low + high) / 2
            let slot = ranking.entry(at: ascending(middle), in: 0)!.slot
            let isBefore = leaderboard.members.table.withName(of: slot) { name in
                inclusive ? !member.lexicographicallyPrecedes(name) : name.lexicographicallyPrecedes(member)
            }
            if isBefore { low = middle + 1 } else { high = middle }
        }
        return low
    }

    /// Calls `body` for the entries at these places, in ascending or descending order.
    package func forEach(
        _ places: Range<Int>, descending: Bool = false, _ body: (UnsafeRawBufferPointer, Double) -> Void
    ) {
        let places = places.clamped(to: 0..<count)
        guard !places.isEmpty else { return }
        let inForest = isReversed ? (count - places.upperBound)..<(count - places.lowerBound) : places
        withUnsafeTemporaryAllocation(of: RankForest.Entry.self, capacity: Self.groupSize) { group in
            var count = 0
            let visit = { (entry: RankForest.Entry) -> Bool in
                group[count] = entry
                count += 1
                if count == group.count {
                    tell(UnsafeBufferPointer(group), body)
                    count = 0
                }
                return true
            }
            if descending != isReversed {
                ranking.forEachDescending(in: 0, at: inForest, visit)
            } else {
                ranking.forEach(in: 0, at: inForest, visit)
            }
            tell(UnsafeBufferPointer(rebasing: group[..<count]), body)
        }
    }

    /// The entries at these places, in ascending or descending order.
    package func members(_ places: Range<Int>, descending: Bool = false) -> [ScoredMember] {
        var members: [ScoredMember] = []
        members.reserveCapacity(places.clamped(to: 0..<count).count)
        forEach(places, descending: descending) { member, score in
            members.append(ScoredMember(member: Array(member), score: score, integer: longInteger(score, of: member)))
        }
        return members
    }

    /// Number of names to prefetch at once.
    private static var groupSize: Int { 32 }

    private func tell(
        _ entries: UnsafeBufferPointer<RankForest.Entry>, _ body: (UnsafeRawBufferPointer, Double) -> Void
    ) {
        withUnsafeTemporaryAllocation(of: UInt32.self, capacity: entries.count) { slots in
            for index in entries.indices { slots[index] = entries[index].slot }
            leaderboard.members.table.prefetchNames(of: UnsafeBufferPointer(slots))
        }
        for entry in entries {
            leaderboard.members.table.withName(of: entry.slot) { body($0, score(ofKey: entry.key)) }
        }
    }

    /// Calls `body` for the entries in about `countMax` slots from `first` on. Returns the next slot, or nil at the
    /// end. A member keeps its slot as long as it has an entry.
    package func scan(
        from first: UInt32, countMax: Int, _ body: (UnsafeRawBufferPointer, Double) -> Void
    ) -> UInt32? {
        let members = leaderboard.members
        let end = UInt32(members.table.slotCapacity)
        guard first < end else { return nil }
        let last = first + UInt32(min(countMax, Int(end - first)))
        for slot in first..<last {
            guard let key = forest.key(of: slot), !ranking.isHidden(slot) else { continue }
            members.table.withName(of: slot) { body($0, score(ofKey: key)) }
        }
        return last < end ? last : nil
    }

    // MARK: Slots

    /// Stands for a member without a slot.
    package static var noSlot: UInt32 { MemberTable.noSlot }

    /// Same as `score(of:)`. `known` is the member's slot, if it was looked up.
    package func score(of member: UnsafeRawBufferPointer, known: UInt32?) -> Double? {
        known.map { score(ofSlot: $0) } ?? score(of: member)
    }

    package func index(of member: UnsafeRawBufferPointer, known: UInt32?) -> Int? {
        guard let known else { return index(of: member) }
        return ranking.index(of: known).map { ascending($0, of: known) }
    }

    /// Number of entries after a member's, given those before it.
    package func reversed(_ index: Int, of member: UnsafeRawBufferPointer) -> Int {
        let isHidden = ranking.hidden != nil && visibleScore(of: member) == nil
        return count - (isHidden ? 0 : 1) - index
    }

    func score(ofSlot slot: UInt32) -> Double? { forest.key(of: slot).map { score(ofKey: $0) } }

    // MARK: Scores

    func bits(of score: Double) -> UInt64 { score == 0 ? 0 : score.bitPattern }

    private func score(ofKey key: UInt64) -> Double {
        switch column.value(ofBits: column.bits(ofKey: key)) {
        case .integer(let integer): Double(integer)
        case .decimal(let decimal): decimal
        }
    }

    private func countOfIntegers(below score: Double, inclusive: Bool) -> Int {
        // The integers below a score are those up to the highest one below it.
        let limit = inclusive ? score.rounded(.down) : score.rounded(.up)
        guard limit >= -0x1p63 else { return 0 }
        guard limit < 0x1p63 else { return count }
        let key = column.key(ofBits: UInt64(bitPattern: Int64(limit)))
        let ofKey = inclusive == isReversed ? ranking.count(below: key, in: 0) : ranking.count(upTo: key, in: 0)
        return isReversed ? count - ofKey : ofKey
    }

    private func ascending(_ index: Int) -> Int { isReversed ? count - 1 - index : index }

    /// The same for the place of a member, who may be hidden and see one entry more than the others.
    private func ascending(_ index: Int, of slot: UInt32) -> Int {
        isReversed ? count - (ranking.isHidden(slot) ? 0 : 1) - index : index
    }

    private func slot(of member: UnsafeRawBufferPointer) -> UInt32? {
        leaderboard.members.table.find(member).flatMap { leaderboard.allTime.slot(of: $0) }
    }
}

/// A member with its score.
package struct ScoredMember: Sendable, Hashable {
    package var member: [UInt8]
    package var score: Double
    /// The exact score, if it's an integer that the double may not hold.
    package var integer: Int64?

    package init(member: [UInt8], score: Double, integer: Int64? = nil) {
        self.member = member
        self.score = score
        self.integer = integer
    }
}

import Leaderboards
import RankTrees

extension Leaderboard {
    /// Looks up several users, and prefetches the memory that their submissions will access. `slots[i]` becomes the
    /// slot of the name at `names[i]`, or `MemberTable.noSlot`.
    func prefetch(
        _ bytes: UnsafeRawBufferPointer, names: UnsafeBufferPointer<Range<Int>>, scores: (Int) -> UInt64,
        into slots: UnsafeMutableBufferPointer<UInt32>
    ) {
        members.table.find(bytes, at: names, into: slots)
        guard form.windowNames.isEmpty, form.rules.dimensionCount == 0 else {
            allTime.prefetch(UnsafeBufferPointer(slots), scores)
            guard let open = members.openSeasons else { return }
            for cell in open { seasonSlots.cells[cell].board?.prefetch(UnsafeBufferPointer(slots), scores) }
            return
        }
        let column = rules.first
        withUnsafeTemporaryAllocation(of: RankForest.Change.self, capacity: names.count) { changes in
            for index in names.indices {
                // A sum ends up at another place than the submitted value would, so only half of the prefetched lines
                // help.
                let slot = slots[index] == MemberTable.noSlot ? UInt32(members.table.slotCapacity) : slots[index]
                changes[index] = RankForest.Change(slot: slot, tree: 0, key: column.key(ofBits: scores(index)))
            }
            allTime.ranking.forest.prefetch(changes: UnsafeBufferPointer(changes))
        }
        for slot in slots where slot != MemberTable.noSlot { allTime.prefetch(slot) }
    }

    /// Prefetches a single score's places in the all-time board and in the open seasons. Each board is a chain of dependent
    /// cache misses, so the boards take each step together.
    func prefetch(_ score: Score, of member: UInt32?, inSeasons open: OpenSeasons) {
        let allTime = allTime
        guard allTime.count >= Self.prefetchedCountMin else { return }
        let key = allTime.rules.coding.key(ofBits: score[0])
        let first = allTime.prefetchTwig(of: member, key: key)
        withUnsafeTemporaryAllocation(of: Board.Descent?.self, capacity: open.count) { descents in
            for place in open.indices {
                descents[place] = seasonSlots.cells[open[place]].board?.prefetchTwig(of: member, key: key)
            }
            allTime.prefetchLeaves(first)
            for place in open.indices {
                if let descent = descents[place] { seasonSlots.cells[open[place]].board?.prefetchLeaves(descent) }
            }
        }
    }

    /// Smaller boards stay in the cache while they are busy.
    static var prefetchedCountMin: Int { 4096 }
}

extension Board {
    fileprivate typealias Descent = (change: RankForest.Change, twig: UInt32)

    fileprivate func prefetchTwig(of member: UInt32?, key: UInt64) -> Descent {
        let slot = member.map { isAllTime ? $0 : slotOfMember[Int($0)] } ?? .max
        if slot != .max { prefetch(slot) }
        let change = RankForest.Change(slot: slot, tree: 0, key: key)
        return (change, ranking.forest.prefetchTwig(of: change))
    }

    fileprivate func prefetchLeaves(_ descent: Descent) {
        ranking.forest.prefetchLeaves(of: descent.change, beneath: descent.twig)
    }

    /// Prefetches where the entries of members are and will be, in all rankings. Each pass reads what the one before has asked
    /// for.
    fileprivate func prefetch(_ players: UnsafeBufferPointer<UInt32>, _ scores: (Int) -> UInt64) {
        withUnsafeTemporaryAllocation(of: UInt32.self, capacity: players.count) { slots in
            withUnsafeTemporaryAllocation(of: RankForest.Change.self, capacity: players.count) { changes in
                var count = 0
                for index in players.indices where players[index] != MemberTable.noSlot {
                    slots[count] = isAllTime ? players[index] : slotOfMember[Int(players[index])]
                    changes[count] = RankForest.Change(slot: slots[count], tree: 0, key: scores(index))
                    if slots[count] != .max { count += 1 }
                }
                for slot in slots[..<count] {
                    prefetch(slot)
                    memberOfSlot.prefetch(Int(slot))
                }
                ranking.forest.prefetch(slots: UnsafeBufferPointer(rebasing: slots[..<count]))
                prefetch(UnsafeMutableBufferPointer(rebasing: changes[..<count]))
            }
        }
    }

    /// - Parameter changes: with the bits of submitted scores for keys
    private func prefetch(_ changes: UnsafeMutableBufferPointer<RankForest.Change>) {
        var count = 0
        for change in changes {
            guard let old = ranking.forest.key(of: change.slot), let key = rules.first.key(after: old, change.key)
            else { continue }
            changes[count] = RankForest.Change(slot: change.slot, tree: 0, key: key)
            count += 1
        }
        let moved = UnsafeBufferPointer(rebasing: changes[..<count])
        ranking.forest.prefetch(changes: moved)
        for (dimension, slice) in slices.enumerated() {
            for (index, change) in moved.enumerated() {
                let tree = members.value(of: member(of: change.slot), dimension: dimension)
                changes[index] = RankForest.Change(slot: change.slot, tree: tree, key: change.key)
            }
            slice.forest.prefetch(changes: moved)
        }
    }
}

extension Column {
    /// The key that an entry will probably have after a score; nil if it stays.
    fileprivate func key(after old: UInt64, _ submitted: UInt64) -> UInt64? {
        switch (self.operator, type) {
        case (.sum, .integer): key(ofBits: bits(ofKey: old) &+ submitted)
        case (.sum, .decimal):
            key(ofBits: (Double(bitPattern: bits(ofKey: old)) + Double(bitPattern: submitted)).bitPattern)
        case (.best, _) where key(ofBits: submitted) > old: nil
        default: key(ofBits: submitted)
        }
    }
}

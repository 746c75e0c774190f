import Leaderboards
import RankTrees

extension SortedSet {
    /// A command's member, and the new score if that's known.
    package struct Lookup {
        let member: Range<Int>
        let newScore: Double?

        /// - Parameter member: place of the name; empty if the command has no member
        package init(member: Range<Int>, newScore: Double?) {
            self.member = member
            self.newScore = newScore
        }
    }

    /// Looks up a few dozen members, and prefetches what commands on them will access: in a large set, a command spends
    /// most of its time waiting for memory, and these waits overlap. `slots[i]` becomes the slot of `lookups[i]`, or
    /// `noSlot`.
    ///
    /// A slot is valid until the member is removed.
    package func lookUp(
        _ lookups: UnsafeBufferPointer<Lookup>, in bytes: UnsafeRawBufferPointer,
        into slots: UnsafeMutableBufferPointer<UInt32>
    ) {
        find(lookups, in: bytes, into: slots)
        prefetch(lookups, at: UnsafeBufferPointer(slots))
    }

    func find(
        _ lookups: UnsafeBufferPointer<Lookup>, in bytes: UnsafeRawBufferPointer,
        into slots: UnsafeMutableBufferPointer<UInt32>
    ) {
        withUnsafeTemporaryAllocation(of: Range<Int>.self, capacity: lookups.count) { names in
            for index in lookups.indices { names[index] = lookups[index].member }
            leaderboard.members.table.find(bytes, at: UnsafeBufferPointer(names), into: slots)
        }
    }

    func prefetch(_ lookups: UnsafeBufferPointer<Lookup>, at slots: UnsafeBufferPointer<UInt32>) {
        withUnsafeTemporaryAllocation(of: RankForest.Change.self, capacity: lookups.count) { changes in
            withUnsafeTemporaryAllocation(of: UInt32.self, capacity: lookups.count) { read in
                let (column, newSlot) = (leaderboard.rules.first, newSlot)
                var (changeCount, readCount) = (0, 0)
                for index in lookups.indices {
                    if let score = lookups[index].newScore {
                        let slot = slots[index] == Self.noSlot ? newSlot : slots[index]
                        // Exact for a plain set, and good enough for a prefetch otherwise.
                        let key = column.type == .decimal ? column.key(ofBits: bits(of: score)) : 0
                        changes[changeCount] = RankForest.Change(slot: slot, tree: 0, key: key)
                        changeCount += 1
                    } else if slots[index] != Self.noSlot {
                        read[readCount] = slots[index]
                        readCount += 1
                    }
                }
                let forest = leaderboard.allTime.ranking
                if changeCount > 0 {
                    forest.forest.prefetch(changes: UnsafeBufferPointer(rebasing: changes[..<changeCount]))
                }
                if readCount > 0 { forest.forest.prefetch(slots: UnsafeBufferPointer(rebasing: read[..<readCount])) }
            }
        }
    }

    /// The slot that a new member will get. It has no entry.
    private var newSlot: UInt32 { UInt32(leaderboard.members.table.slotCapacity) }
}

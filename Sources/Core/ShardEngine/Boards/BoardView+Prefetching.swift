import RankTrees

extension BoardView {
    /// Prefetches the entries of users. Each is a chain of cache misses in a large ranking, and here they overlap.
    func prefetch(_ users: [[UInt8]]) {
        guard users.count >= 4, let board, board.count >= Leaderboard.prefetchedCountMin else { return }
        var (names, ranges) = ([UInt8](), [Range<Int>]())
        names.reserveCapacity(40 * users.count)
        ranges.reserveCapacity(users.count)
        for user in users where (1...255).contains(user.count) {
            ranges.append(names.count..<names.count + user.count)
            names.append(contentsOf: user)
        }
        var slots = [UInt32](repeating: MemberTable.noSlot, count: ranges.count)
        slots.withUnsafeMutableBufferPointer { slots in
            names.withUnsafeBytes { names in
                ranges.withUnsafeBufferPointer { board.members.table.find(names, at: $0, into: slots) }
            }
        }
        slots.removeAll { $0 == MemberTable.noSlot }
        if !board.isAllTime {
            for index in slots.indices { slots[index] = board.slotOfMember[Int(slots[index])] }
            slots.removeAll { $0 == .max }
        }
        for slot in slots { board.prefetch(slot) }
        slots.withUnsafeBufferPointer { board.ranking.forest.prefetch(slots: $0) }
    }
}

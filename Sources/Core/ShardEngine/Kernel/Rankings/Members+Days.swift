import RankTrees

// Where entries expire, each member has a day, counted from 1970: that of their last score, or that on which they lost
// their last open entry. 0 if it isn't known.
extension Members {
    func setDay(_ day: UInt16, of member: UInt32) {
        guard days[Int(member)] != day else { return }
        table.touch(member)
        // The stored copy of the chunk must have the old day.
        if table.hasSetAside { drain() }
        restoreDay(day, of: member)
    }

    /// Sets a day from a checkpoint.
    func restoreDay(_ day: UInt16, of member: UInt32) {
        guard days[Int(member)] != day else { return }
        days[Int(member)] = day
        (hasDays, firstDepartureDay) = (true, 0)
    }

    /// Nil unless the slot has a member who has left the all-time ranking on a known day.
    func departureDay(of member: UInt32, from allTime: Ranking) -> UInt16? {
        guard !allTime.forest.contains(member), table.contains(member), days[Int(member)] > 0 else { return nil }
        return days[Int(member)]
    }

    /// Precondition: no board has an entry of the member.
    func releaseDeparted(_ member: UInt32) {
        if withdrawn[member] == nil { release(member) } else { forgetWithdrawn(member) }
    }

    /// The same on every replica, whatever the members' slots.
    var daysFingerprint: UInt64 {
        guard hasDays else { return 0 }
        var sum: UInt64 = 0
        for member in 0..<UInt32(table.slotCapacity) where table.contains(member) {
            sum &+= nameHash(of: member) &* UInt64(days[Int(member)])
        }
        return sum
    }
}

import Leaderboards
import RankTrees
import ShardModel

extension Leaderboard {
    /// Removes a member from every open board. Returns false if it was in none.
    ///
    /// Sealed seasons keep their entries, so the leaderboard keeps the name if there are any.
    func remove(_ user: UnsafeRawBufferPointer, at time: Timestamp) -> Bool {
        guard let member = members.table.find(user) else { return false }
        let wasThere = removeFromOpenBoards(member)
        if wasThere, !hasClosedSeasons {
            members.release(member)
        } else if wasThere, form.expires {
            members.setDay(UInt16(clamping: self.time(at: time).day), of: member)
        }
        return wasThere
    }

    /// Removes a member from every board, including sealed ones, and forgets the name. Returns false if there is no
    /// such member.
    ///
    /// Without reading sealed seasons from disk, it's unknown which of them contain the member. So their rows stay on
    /// disk, but the name is removed: the member's slot is reserved without a name, and the row is left out when such a
    /// season is loaded. The number of entries and the content hash of a closed season still describe what is stored.
    ///
    /// - Parameter forgetting: whether nothing must know the name any more, not even that it was hidden here
    func withdraw(_ user: UnsafeRawBufferPointer, at time: Timestamp, forgetting: Bool = false) -> Bool {
        guard let member = members.table.find(user) else { return false }
        _ = removeFromOpenBoards(member)
        guard hasClosedSeasons else {
            if forgetting { members.forget(member) } else { members.release(member) }
            return true
        }
        let marks = forgetting ? 0 : members.localMarks(of: member)
        members.withdraw(member)
        if form.expires { members.setDay(UInt16(clamping: self.time(at: time).day), of: member) }
        for slot in slots(withEntryOf: member, includingClosed: true) where slot.isClosed {
            slot.board?.leaveOut(member)
        }
        // The old slot has lost its name.
        setMarks(marks, of: Array(user))
        return true
    }

    private func removeFromOpenBoards(_ member: UInt32) -> Bool {
        var wasThere = allTime.remove(member)
        recheck()
        for slot in slots(withEntryOf: member) {
            if let board = slot.board, board.remove(member) { wasThere = true }
        }
        return wasThere
    }

    /// Searches the members, and the keys of notes: a player who was removed may still have claims or reviews.
    func names(where isWanted: (UnsafeRawBufferPointer) -> Bool) -> [[UInt8]] {
        var names: [[UInt8]] = []
        let members = members
        for slot in 0..<UInt32(members.table.slotCapacity) where members.table.contains(slot) {
            members.table.withName(of: slot) { if isWanted($0) { names.append(Array($0)) } }
        }
        members.notes.forEach(from: []) { key, _ in
            if let name = Note.player(inKey: key), isWanted(name) { names.append(Array(name)) }
            return true
        }
        return names
    }
}

extension Board {
    /// Removes the row of a withdrawn member from a sealed board in memory. Its stored row, and the counts that include
    /// it, stay.
    func leaveOut(_ member: UInt32) {
        guard let slot = slot(of: member) else { return }
        Components.didLoseName(in: self)
        if Components.keepsPlaces(of: member, in: members) { return keepPlace(at: slot) }
        edgeVersion &+= 1
        content -= hash(of: slot)
        touch(slot)
        for slice in slices where slice.forest.contains(slot) { slice.remove(slot, in: self) }
        ranking.remove(slot, in: self)
    }
}

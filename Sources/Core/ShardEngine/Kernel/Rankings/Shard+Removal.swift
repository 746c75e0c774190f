package import Leaderboards
import RankTrees
package import ShardModel

extension Shard {
    /// Removes a member from every board, including sealed seasons and parts.
    package func removeEntry(
        _ key: LeaderboardKey, user: [UInt8], into record: inout RecordBuilder
    ) throws(Refusal) {
        let leaderboard = try resident(key, at: record.time)
        if leaderboard.form.hasParts { try reserveRoom(toWithdraw: user, from: leaderboard, &record) }
        var wasThere = user.withUnsafeBytes { bytes in
            !leaderboard.isPlainSet
                ? withdraw(bytes, from: leaderboard, into: &record)
                : removeFromOpenBoards(bytes, of: leaderboard, into: &record)
        }
        for number in partNumbers(of: leaderboard) {
            if (try? removeEntry(residentLeaderboard(number).key, user: user, into: &record)) != nil { wasThere = true }
        }
        if runs.deleteAll(of: user, in: leaderboard, &record) { wasThere = true }
        if !wasThere { throw .unknownUser }
        // A plain set is deleted with its last entry, as over the Redis protocol.
        if leaderboard.isPlainSet, leaderboard.allTime.count == 0 {
            delete(SortedSet(leaderboard: leaderboard), into: &record)
        }
    }

    private func withdraw(
        _ user: UnsafeRawBufferPointer, from leaderboard: Leaderboard, into record: inout RecordBuilder
    ) -> Bool {
        guard let member = leaderboard.findMember(user) else { return false }
        // Finding the sealed seasons of a member would mean reading all of them. So anyone with a name counts as a
        // member of one.
        if !leaderboard.hasClosedSeasons, !leaderboard.isInOpenBoard(member) { return false }
        return erase(user, from: leaderboard, reach: .leaderboard, into: &record)
    }

    /// Withdraws a member even if only the name is left. False if there is none.
    ///
    /// - Parameter isErasure: false if events may name the member, whatever the reach
    func erase(
        _ user: UnsafeRawBufferPointer, from leaderboard: Leaderboard, reach: WithdrawalOperation.Reach = .person,
        isErasure: Bool = true, into record: inout RecordBuilder
    ) -> Bool {
        guard let member = leaderboard.findMember(user) else { return false }
        let leaders = leaders(of: leaderboard, watching: user)
        defer { announceLeaders(since: leaders, isErasure: isErasure && reach == .person, into: &record) }
        let operation = WithdrawalOperation(
            leaderboard: leaderboard.number, user: user, loss: leaderboard.loss(of: member), reach)
        return apply(log(operation, into: &record))
    }

    /// Removes entries of members who have sent no score for long, until the step is large enough. Returns how many,
    /// and at least 1 if its search must go on.
    func removeExpired(from leaderboard: Leaderboard, into record: inout RecordBuilder) -> Int {
        if leaderboard.kind.holdsValues { return keyspace.removeExpiredValues(from: leaderboard, into: &record) }
        guard leaderboard.form.expires else { return 0 }
        let now = leaderboard.time(at: record.time)
        var whole: Leaderboard?
        if leaderboard.kind.isPart, let number = numbers[self.whole(of: leaderboard.key)] {
            guard case .resident(let loaded)? = leaderboards[number] else { return 0 }
            whole = loaded
            // Parts don't know that a tournament closes early.
            if record.hasRoomForDueWork { closeLaggingSeasons(of: leaderboard, in: loaded, into: &record) }
        }
        let leaders = leaders(of: leaderboard)
        let (outer, leading) = (record.cause, Set(leadingMembers(of: leaderboard).values))
        var leadersCause = outer
        defer {
            setCause(leadersCause, &record)
            announceLeaders(since: leaders, into: &record)
            setCause(outer, &record)
        }
        var count = 0
        let isComplete = leaderboard.scanForExpired(at: now) { member in
            if !record.hasRoomForDueWork || count == Leaderboard.ExpiryScan.removalCountMax { return false }
            count += 1
            let name = leaderboard.members.name(of: member)
            if let day = whole?.lastDay(ofActive: name, at: now), day > leaderboard.members.days[Int(member)] {
                carryOut(PostponeExpiryOperation(leaderboard: leaderboard.number, user: name, day: day), into: &record)
                return true
            }
            let lastDay = Int64(leaderboard.members.days[Int(member)])
            setCause(EventCause(.expiry, in: leaderboard, number: lastDay, name: name), &record)
            if leading.contains(name) { leadersCause = record.cause }
            name.withUnsafeBytes { user in
                let operation = WithdrawalOperation(
                    leaderboard: leaderboard.number, user: user, loss: leaderboard.loss(of: member), .expired)
                _ = apply(log(operation, into: &record))
            }
            return true
        }
        record.work += min(leaderboard.members.table.slotCapacity / 64 + count / 4, Self.dueWorkMax)
        return isComplete ? count : max(count, 1)
    }

    /// Removes a member from the open boards of one leaderboard. False if they have no entry there.
    ///
    /// - Parameter isAnnounced: false if an adopted set must have no event that names the member
    func removeFromOpenBoards(
        _ user: UnsafeRawBufferPointer, of leaderboard: Leaderboard, isAnnounced: Bool = true,
        into record: inout RecordBuilder
    ) -> Bool {
        guard let member = leaderboard.findMember(user), leaderboard.isInOpenBoard(member) else { return false }
        if isAnnounced, leaderboard.adopted != nil, user.isPlayer {
            adoptions.remove(user, fromAdopted: leaderboard, &record)
            return true
        }
        let leaders = leaders(of: leaderboard, watching: user)
        defer { announceLeaders(since: leaders, into: &record) }
        return apply(log(RemovalOperation(leaderboard: leaderboard.number, user: user), into: &record))
    }

    /// Removes a member from the open boards only, for the Redis protocol and for records of older versions.
    func apply(_ operation: RemovalOperation) -> Bool {
        let leaderboard = residentLeaderboard(operation.leaderboard)
        savepoint?.willChange(operation.user, in: leaderboard)
        strikes.noteRemovalInStrikes(of: operation.user, from: leaderboard, includingSealed: false)
        inboxes.dropNotes(of: operation.user, from: leaderboard)
        let wasThere = leaderboard.remove(operation.user, at: time)
        if wasThere, leaderboard.isPlainSet { leaderboard.account?.counters.setEntriesChanged &+= 1 }
        changed(leaderboard)
        return wasThere
    }

    /// False if the outcome differs from the recorded one.
    func apply(_ operation: WithdrawalOperation) -> Bool {
        let leaderboard = residentLeaderboard(operation.leaderboard)
        guard let member = leaderboard.members.table.find(operation.user),
            leaderboard.loss(of: member) == operation.loss
        else { return false }
        strikes.noteRemovalInStrikes(
            of: operation.user, from: leaderboard, includingSealed: operation.reach != .expired)
        inboxes.dropNotes(of: operation.user, from: leaderboard)
        let wasThere =
            operation.reach == .expired
            ? leaderboard.remove(operation.user, at: time)
            : leaderboard.withdraw(operation.user, at: time, forgetting: operation.reach == .person)
        changed(leaderboard)
        return wasThere
    }
}

extension Leaderboard {
    fileprivate func isInOpenBoard(_ member: UInt32) -> Bool {
        allTime.slot(of: member) != nil || !slots(withEntryOf: member).isEmpty
    }

    fileprivate func loss(of member: UInt32) -> WithdrawalOperation.Loss? {
        allTime.slot(of: member).map {
            WithdrawalOperation.Loss(score: allTime.score(of: $0), rank: allTime.rank(of: $0))
        }
    }
}

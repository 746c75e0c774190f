package import Leaderboards
package import ShardModel

extension Shard {
    /// Removes a member from every board, including sealed seasons and levels.
    package func removeEntry(
        _ key: LeaderboardKey, user: [UInt8], into record: inout RecordBuilder
    ) throws(Refusal) {
        let leaderboard = try resident(key, at: record.time)
        if leaderboard.form.hasLevels { try reserveRoom(toWithdraw: user, from: leaderboard, &record) }
        var wasThere = user.withUnsafeBytes { bytes in
            !leaderboard.isPlainSet
                ? withdraw(bytes, from: leaderboard, into: &record)
                : removeFromOpenBoards(bytes, of: leaderboard, into: &record)
        }
        for number in levelNumbers(of: leaderboard) {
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
        if !leaderboard.hasClosedSeasons, !leaderboard.isInOpenBoard(member),
            leaderboard.clearedPlayer(Array(user)) == nil
        {
            return false
        }
        return erase(user, from: leaderboard, reach: .leaderboard, into: &record)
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
}

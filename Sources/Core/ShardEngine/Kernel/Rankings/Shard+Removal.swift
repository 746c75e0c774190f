import RankTrees
import ShardModel

extension Shard {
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

    /// Removes a member from the open boards only, for the Redis protocol and for records of older versions.
    func apply(_ operation: RemovalOperation) -> Bool {
        let leaderboard = residentLeaderboard(operation.leaderboard)
        savepoint?.willChange(operation.user, in: leaderboard)
        Components.willRemove(operation.user, from: leaderboard, includingSealed: false, in: self)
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
        Components.willRemove(operation.user, from: leaderboard, includingSealed: operation.reach != .expired, in: self)
        let wasThere =
            operation.reach == .expired
            ? leaderboard.remove(operation.user, at: time)
            : leaderboard.withdraw(operation.user, at: time, forgetting: operation.reach == .person)
        changed(leaderboard)
        return wasThere
    }
}

extension Leaderboard {
    func isInOpenBoard(_ member: UInt32) -> Bool {
        allTime.slot(of: member) != nil || !slots(withEntryOf: member).isEmpty
    }

    func loss(of member: UInt32) -> WithdrawalOperation.Loss? {
        allTime.slot(of: member).map {
            WithdrawalOperation.Loss(score: allTime.score(of: $0), rank: allTime.rank(of: $0))
        }
    }
}

import ShardModel

extension Shard {
    /// Moderators have twice the limit of rules, so that players can't use up the room for bans.
    func requireRoom(toHide count: Int, in leaderboard: Leaderboard, byRule: Bool = false) throws(Refusal) {
        let limit = settings.flaggedCountMax * (byRule ? 1 : 2)
        if leaderboard.members.marks.count + count > limit {
            throw .limitReached(what: "hidden users of a leaderboard", limit: limit)
        }
    }

    /// Sets all reasons but the project's.
    func setMarks(
        _ marks: UInt8, of user: [UInt8], on leaderboard: Leaderboard, includingLevels: Bool = false,
        into record: inout RecordBuilder
    ) {
        let old = leaderboard.localMarks(of: user)
        guard marks != old else { return }
        let operation = HidingOperation(
            leaderboard: leaderboard.number, user: user, marks: marks, includesLevels: includingLevels,
            isAnnounced: (old == 0) != (marks == 0))
        apply(log(operation, into: &record))
    }

    /// Hides a player in a level for the same reasons as in the whole.
    func copyMarks(
        _ marks: UInt8, of user: UnsafeRawBufferPointer, to level: Leaderboard, into record: inout RecordBuilder
    ) {
        if marks == HidingReason.leaderboard.rawValue, level.findMember(user) != nil {
            hide(true, user, on: level, into: &record)
        } else {
            setMarks(marks, of: Array(user), on: level, into: &record)
        }
    }

    func levelNumbers(changedBy operation: HidingOperation) -> [UInt32] {
        operation.includesLevels ? levelNumbers(of: residentLeaderboard(operation.leaderboard)) : []
    }

    func apply(_ operation: HidingOperation) {
        let levels = levelNumbers(changedBy: operation).map(residentLeaderboard).filter { level in
            operation.user.withUnsafeBytes { level.hasMember($0) }
        }
        for leaderboard in [residentLeaderboard(operation.leaderboard)] + levels {
            leaderboard.setMarks(operation.marks, of: operation.user)
            changed(leaderboard)
        }
    }

    /// Sets or lifts a moderator's ban. Does nothing if that changes nothing, or if the member isn't known.
    func hide(
        _ isHidden: Bool, _ user: UnsafeRawBufferPointer, on leaderboard: Leaderboard, into record: inout RecordBuilder
    ) {
        guard leaderboard.banDiffers(from: isHidden, of: user) else { return }
        let operation = MarkOperation(leaderboard: leaderboard.number, user: user, mark: isHidden ? 1 : 0)
        _ = apply(log(operation, into: &record))
    }

    /// False if nothing changes, which is never recorded.
    func apply(_ operation: MarkOperation) -> Bool {
        let leaderboard = residentLeaderboard(operation.leaderboard)
        let isChange = leaderboard.hide(operation.mark != 0, because: .leaderboard, operation.user)
        changed(leaderboard)
        return isChange
    }

    /// Hides a player without entries, and makes no event.
    func hideSilently(_ user: [UInt8], marks: UInt8, on leaderboard: Leaderboard, into record: inout RecordBuilder) {
        let operation = HidingOperation(
            leaderboard: leaderboard.number, user: user, marks: marks, includesLevels: false, isAnnounced: false)
        apply(log(operation, into: &record))
    }
}

extension Leaderboard {
    /// False if the member isn't known.
    func banDiffers(from isBanned: Bool, of user: UnsafeRawBufferPointer) -> Bool {
        // A folded leaderboard hides nobody.
        if isResting { return isBanned && hasMember(user) }
        guard let member = findMember(user) else { return false }
        return (members.localMarks(of: member) & HidingReason.leaderboard.rawValue != 0) != isBanned
    }
}

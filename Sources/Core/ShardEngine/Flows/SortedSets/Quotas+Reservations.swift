package import Leaderboards
package import ShardModel

/// What a transaction does to a set before it adds members. Sent between nodes.
package enum SetFate: UInt8, Sendable {
    case kept, deleted, changed
}

// Writes that take several steps are checked against the plan beforehand, so that no step fails
// (docs/internals/transactions.md).
extension Quotas {
    /// Reserves room for members of a plain set, beside the project's other reservations. Precondition: the key is held.
    package func reserve(for members: [ArraySlice<UInt8>], of key: LeaderboardKey, _ fate: SetFate, at now: Timestamp)
        throws(Refusal)
    {
        let old = shard.sortedSet(key, at: now)
        var own = Self.growth(of: fate == .kept ? old : nil, by: members)
        if let earlier = shard.holds.reservations[key] {
            own += earlier
        } else if old == nil || fate != .kept {
            own += Holdings(leaderboards: 1, storedBytes: StoredBytes.ofLeaderboard(key))
            if fate == .deleted, let size = old?.leaderboard.countedSize {
                own += Holdings(leaderboards: -1, entries: -size.entries, storedBytes: -size.storedBytes)
            }
        }
        var all = own
        for (other, room) in shard.holds.reservations where other.project == key.project && other != key { all += room }
        if max(own.leaderboards, own.entries, own.storedBytes) > 0 { try shard.account(of: key.project).require(all) }
        shard.holds.reservations[key] = own
    }

    /// Reserves room for the growth of values whose keys are held. Returns the plan's limit, and how much of it other
    /// holders leave.
    package func reserve(_ growth: [LeaderboardKey: Int], in project: String, for holder: UInt64) -> (
        room: Int, limit: Int
    ) {
        let account = shard.account(of: project)
        guard account.allowance.isCapped, let limit = account.allowance.limits.storedBytesMax else {
            return (.max, .max)
        }
        let ceiling = account.tally?.isOutdated() == true ? account.allowance.ceiling : account.ceiling
        var room = ceiling.storedBytes - account.charged.storedBytes
        for (key, reserved) in shard.holds.reservations
        where key.project == project && !shard.holds.has(key, for: holder) {
            room -= reserved.storedBytes
        }
        for (key, count) in growth where shard.holds.has(key, for: holder) {
            shard.holds.reservations[key, default: Holdings()].storedBytes += count
        }
        return (max(0, room), limit)
    }

    /// Runs writes without the plan's limits. Their growth uses up the key's reservation, if it has one.
    package func withoutLimits<Failure>(on key: LeaderboardKey, _ body: () throws(Failure) -> Void) throws(Failure) {
        let account = shard.account(of: key.project)
        let (allowance, before) = (account.allowance, account.charged)
        account.allowance.lift()
        defer { account.allowance = allowance }
        try body()
        guard let room = shard.holds.reservations[key] else { return }
        shard.holds.reservations[key] = Holdings(
            entries: max(0, room.entries + before.entries - account.charged.entries),
            storedBytes: max(0, room.storedBytes + before.storedBytes - account.charged.storedBytes))
    }
}

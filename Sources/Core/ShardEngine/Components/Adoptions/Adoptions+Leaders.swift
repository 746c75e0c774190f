import Leaderboards
import RankTrees
import ShardModel

// No reader sees a set in the middle of a command, transaction or script. So within such a *change*, the shard only notes
// who led before, and compares at the end.
extension Adoptions {
    struct State {
        fileprivate var changeDepth = 0
        /// Who led before the current change, if anybody did. A rollback leaves this true.
        fileprivate var formerLeaders: [LeaderboardKey: [UInt8]?] = [:]
        /// The same for keys that a crossing has changed and may change again.
        fileprivate var heldLeaders: [LeaderboardKey: (former: [UInt8]?, occupant: UInt64)] = [:]
    }

    private var state: State {
        _read { yield shard.states.adoptions }
        nonmutating _modify { yield &shard.states.adoptions }
    }

    /// Call `endChange` in the same step. Changes can be nested.
    package func beginChange() { state.changeDepth += 1 }

    package func endChange(into record: inout RecordBuilder) {
        state.changeDepth -= 1
        if state.changeDepth == 0, !state.formerLeaders.isEmpty { compareLeaders(&record) }
    }

    /// Whether a crossing has freed a key whose new leader is yet to be announced.
    package var hasFreedLeaders: Bool { state.heldLeaders.keys.contains(where: isFreed) }

    /// Stops when the record is full.
    package func announceFreedLeaders(into record: inout RecordBuilder) {
        for key in state.heldLeaders.keys.filter(isFreed).sorted() where !record.isFull {
            let former = state.heldLeaders.removeValue(forKey: key)?.former
            announce(leader(of: key, at: record.time), of: key, replacing: former, &record)
        }
    }

    /// A busy key goes straight to the next crossing.
    private func isFreed(_ key: LeaderboardKey) -> Bool {
        state.heldLeaders[key]?.occupant != shard.holds.occupant(of: key)
    }

    func isDeferringLeader(of key: LeaderboardKey) -> Bool {
        state.changeDepth > 0 || state.heldLeaders[key] != nil
    }

    /// Announces an adopted set's leader, now or at the end of the change, unless it is still the former one.
    func announceLeader(of set: Leaderboard, replacing former: [UInt8]?, _ record: inout RecordBuilder) {
        guard let overlay = set.adopted else { return }
        if isDeferringLeader(of: set.key) {
            if state.formerLeaders[set.key] == nil { state.formerLeaders[set.key] = .some(former) }
            if state.changeDepth == 0 { compareLeaders(&record) }
        } else if !record.isFull {
            announce(overlay.leader, of: set.key, replacing: former, &record)
        }
    }

    /// Call it before a key gets or loses a whole set.
    func watchLeader(of key: LeaderboardKey, at now: Timestamp) {
        guard state.changeDepth > 0, isAdopted(key), isDeferringLeader(of: key), state.formerLeaders[key] == nil else {
            return
        }
        let former = leader(of: key, at: now)?.user
        state.formerLeaders[key] = .some(former)
    }

    private func compareLeaders(_ record: inout RecordBuilder) {
        for (key, noted) in exchange(&state.formerLeaders, with: [:]).sorted(by: { $0.key < $1.key }) {
            let former = if let held = state.heldLeaders.removeValue(forKey: key) { held.former } else { noted }
            let lead = leader(of: key, at: record.time)
            // A slow script that holds the whole project has no part in this change.
            if let occupant = shard.holds.occupant(of: key), occupant != shard.holds.occupant(of: key.valueStore),
                lead?.user != former
            {
                state.heldLeaders[key] = (former, occupant)
            } else {
                announce(lead, of: key, replacing: former, &record)
            }
        }
    }

    private func announce(
        _ lead: FeedEvent.Lead?, of key: LeaderboardKey, replacing former: [UInt8]?, _ record: inout RecordBuilder
    ) {
        guard let lead, lead.user != former, lead.user.isPlayer else { return }
        let count = record.operationCount
        announce(.leader(lead), of: key, &record)
        guard record.operationCount > count, let former, former.isPlayer else { return }
        let standing = former.withUnsafeBytes { shard.inMemory(key)?.adopted?.standing(of: $0, in: .ascending) }
        if standing?.isHidden != true { shard.nameFormerLeader(former, window: nil, &record) }
    }

    private func leader(of key: LeaderboardKey, at now: Timestamp) -> FeedEvent.Lead? {
        shard.inMemory(key).flatMap { $0.isExpired(at: now) ? nil : $0.adopted?.leader }
    }

    /// The leaders of the project's adopted sets in memory that have the user.
    func setLeaders(of project: String, watching user: [UInt8], at now: Timestamp)
        -> [(set: Leaderboard, leader: [UInt8]?)]
    {
        let patterns = adoptions(of: project)
        if patterns.isEmpty { return [] }
        var found: [(set: Leaderboard, leader: [UInt8]?)] = []
        for case .resident(let set) in shard.leaderboards.values where set.isPlainSet && set.key.project == project {
            guard patterns.adoption(of: set.key.id) != nil, !set.isExpired(at: now), !shard.moves.isAway(set.key),
                set.members.find(user) != nil
            else { continue }
            found.append((set, set.adopted?.leader?.user))
        }
        return found.sorted { $0.set.number < $1.set.number }
    }
}

package import Leaderboards
package import ShardModel

/// The sizes of a project's hidden keys that crossings use for a moment. Quotas leave them out, or a command would need
/// room for its data twice.
///
/// Not part of the shard's state: a key that isn't listed, as after a restart, simply counts.
struct ScratchSpace {
    private var keys: [String: (size: Holdings, changedAt: Timestamp)] = [:]
    /// Invariant: the sum over `keys`.
    private(set) var total = Holdings()

    /// Drops keys that were abandoned, or that have left with a division.
    private static let lifetime = Duration.seconds(300)

    subscript(id: String) -> Holdings { keys[id]?.size ?? Holdings() }

    /// - Parameter size: nil if the key is gone
    mutating func set(_ size: Holdings?, of id: String, at time: Timestamp) {
        total = total.subtracting(self[id])
        total += size ?? Holdings()
        keys[id] = size.map { ($0, time) }
        // A long crossing leaves a large table.
        if keys.isEmpty { keys = [:] }
    }

    mutating func expire(at time: Timestamp) {
        for (id, key) in keys where key.changedAt.advanced(by: Self.lifetime) < time { set(nil, of: id, at: time) }
    }
}

// Call these before the holdings grow and after they shrink, so that other shards never see too high a total.
extension Quotas {
    /// The part of a hidden key that the quotas leave out.
    package func scratchSize(of key: LeaderboardKey) -> Holdings {
        shard.usage[key.project]?.scratch[key.id] ?? Holdings()
    }

    @inline(__always)
    func noteScratch(of set: Leaderboard) {
        guard set.account?.tally != nil, set.kind == .scratch else { return }
        noteScratch(Holdings(entries: set.members.size.entries, storedBytes: set.members.size.storedBytes), of: set.key)
    }

    /// The key was deleted or renamed.
    func dropScratch(of key: LeaderboardKey) {
        if key.isHidden { shard.usage[key.project]?.scratch.set(nil, of: key.id, at: shard.time) }
    }

    func noteScratch(_ size: Holdings?, of key: LeaderboardKey) {
        guard let account = shard.usage[key.project], account.tally != nil else { return }
        switch key.purpose {
        case .staged, .leaving, .intent, .footprint, .lock: account.scratch.set(size, of: key.id, at: shard.time)
        case .restored, .directory, nil: break
        }
    }
}

extension Holdings {
    package func subtracting(_ other: Holdings) -> Holdings { combined(with: other, -) }

    @inline(__always)
    package func combined(with other: Holdings, _ combine: (Int, Int) -> Int) -> Holdings {
        Holdings(
            leaderboards: combine(leaderboards, other.leaderboards), entries: combine(entries, other.entries),
            storedBytes: combine(storedBytes, other.storedBytes))
    }
}

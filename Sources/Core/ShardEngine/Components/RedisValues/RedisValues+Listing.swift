import Leaderboards
import ShardModel

// The keys in a value store. Precondition: `missingStore` returns nothing.
extension RedisValues {
    @inline(__always)
    func valueStore(ofProject project: String) -> Leaderboard? {
        if let last = shard.states.values.lastStore, last.key.project == project { return last }
        shard.states.values.lastStore = residentStore(LeaderboardKey(project: project, id: LeaderboardKey.valueStoreID))
        return shard.states.values.lastStore
    }

    /// As `keys(of:from:countMax:at:)`, in the order of a scan.
    func listKeys(of project: String, from place: UInt64, countMax: Int, at now: Timestamp) -> [LeaderboardKey] {
        var keys: [LeaderboardKey] = []
        valueStore(ofProject: project)?.members.notes.forEach(from: ValueNote.heads(from: place)) { note, head in
            guard note.starts(with: ValueNote.heads) else { return false }
            let key = LeaderboardKey(project: project, id: ValueNote.id(ofHead: note))
            if keys.count >= countMax, keys.last?.scanPlace != key.scanPlace { return false }
            if ValueHead(UnsafeRawBufferPointer(rebasing: head.prefix(32)))?.deadline ?? .never > now {
                keys.append(key)
            }
            return true
        }
        return keys
    }

    func keyCounts(of project: String, at now: Timestamp) -> KeyCounts {
        guard let store = valueStore(ofProject: project) else { return KeyCounts() }
        var counts = store.members.notes.valueCounts
        store.members.notes.forEachDeadline { deadline, id in
            if deadline <= now, !LeaderboardKey.isHidden(id) {
                counts.byDatabase[LeaderboardKey.database(of: id.utf8)] -= 1
            }
            return deadline <= now
        }
        return counts
    }
}

/// Tells WATCH whether a key without a sorted set has changed, even back to what it was.
///
/// Only keys that were asked about are followed. When they get too many, the project with the most loses its oldest, which
/// counts as changed.
struct ValueWatches {
    /// A key costs 1, and 1 more for each 128 bytes.
    private var stamps = FairShare<String>.Table<LeaderboardKey, UInt64>(capacity: Self.capacity)
    /// Begins where no earlier owner of the shard has been.
    private var last: UInt64 = 0
    private(set) var isWatching = false
    static let capacity = 16_384

    /// - Parameter record: the number of the shard's next record
    mutating func stamp(of key: LeaderboardKey, record: UInt64) -> UInt64 {
        last = max(last &+ 1, record &<< 24)
        let stamp = stamps[key] ?? last
        stamps.set(stamp, for: key, owner: key.project, cost: 1 + key.id.utf8.count / 128)
        isWatching = true
        return stamp
    }

    mutating func noteChange(of key: LeaderboardKey) {
        if isWatching, stamps.remove(key) != nil { isWatching = stamps.count > 0 }
    }

    mutating func removeAll(of project: String) { stamps.removeAll { key, _ in key.project == project } }
}

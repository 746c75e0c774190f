import Leaderboards
import RankTrees
import ShardModel

/// The leaderboards and plain sets of a shard by key, and those of every project in the order of their ids and of their
/// hashes.
///
/// Each order is a single tree for all projects, because a tree for every project with a few leaderboards would take
/// too much memory.
/// Invariant: a slot with an entry is in `table` and, if its kind is listed, in both trees.
struct LeaderboardIndex: ~Copyable {
    private struct Entry {
        let key: LeaderboardKey
        var number: UInt32
        let project: UInt32
    }

    /// A bit for each key that was ever here. In a shard with few keys, most searches for other keys end with it.
    private var hashBits: UInt64 = 0
    /// Nil for a free slot.
    private var entries = SegmentedArray<Entry?>()
    private var freeSlots: [UInt32] = []
    private var table = SlotTable()
    /// Numbers of all projects that have ever had a key here.
    private var projects: [String: UInt32] = [:]
    /// By those numbers.
    private var keyCounts: [Int] = []
    private var byID = RankForest()
    private var byHash = RankForest()
    private(set) var trash = TrashIndex()

    private var count: Int { entries.count - freeSlots.count }

    var memoryBytes: Int {
        entries.capacity * MemoryLayout<Entry?>.stride + freeSlots.capacity * 4 + table.memoryBytes
            + byID.memoryBytes + byHash.memoryBytes + projects.capacity * 32
    }

    func keyCount(of project: String) -> Int { projects[project].map { keyCounts[Int($0)] } ?? 0 }

    /// The number of a key. O(1).
    subscript(key: LeaderboardKey) -> UInt32? { slot(of: key).flatMap { entries[Int($0)]?.number } }

    /// The same for the UTF-8 of a key's id.
    func number(of id: UnsafeRawBufferPointer, project: String) -> UInt32? {
        slot(of: id, project: project).flatMap { entries[Int($0)]?.number }
    }

    private func slot(of key: LeaderboardKey) -> UInt32? {
        var id = key.id
        return id.withUTF8 { slot(of: UnsafeRawBufferPointer($0), project: key.project) }
    }

    private func slot(of id: UnsafeRawBufferPointer, project: String) -> UInt32? {
        let hash = KeyHash.of(id, project: project)
        guard hashBits & (1 &<< hash) != 0 else { return nil }
        return table.find(hash: hash) { slot in
            guard var other = entries[Int(slot)]?.key.id, entries[Int(slot)]?.key.project == project else {
                return false
            }
            return other.withUTF8 { id.hasBytes(of: UnsafeRawBufferPointer($0)) }
        }
    }

    /// Adds or replaces a key. O(log n).
    mutating func insert(_ key: LeaderboardKey, _ kind: KeyKind, number: UInt32) {
        remove(key)
        let project = self.number(ofProject: key.project)
        while keyCounts.count <= Int(project) { keyCounts.append(0) }
        keyCounts[Int(project)] += 1
        let slot = freeSlots.popLast() ?? UInt32(entries.count)
        if Int(slot) == entries.count { entries.append(nil) }
        entries[Int(slot)] = Entry(key: key, number: number, project: project)
        // For the closures below. Released before the next change, which would copy the array otherwise.
        let entries = entries
        while !table.insert(slot, hash: key.tableHash) {
            let slots = table.slots(inSegmentOf: key.tableHash)
            table.grow(at: key.tableHash, slots: slots, hashes: slots.map { entries[Int($0)]!.key.tableHash })
        }
        hashBits |= 1 &<< key.tableHash
        trash.insert(key, kind, number: number)
        guard kind.policy.isListed else { return }
        byID.insert(slot, key: UInt64(project), in: 0) { entries[Int($0)]!.key.id < key.id }
        let position = (key.scanPlace, key.id)
        byHash.insert(slot, key: Self.hashKey(project, key.scanPlace), in: 0) { existing in
            let other = entries[Int(existing)]!.key
            return (other.scanPlace, other.id) < position
        }
    }

    mutating func remove(_ key: LeaderboardKey) {
        guard let slot = slot(of: key) else { return }
        table.remove(slot, hash: key.tableHash)
        trash.remove(key, number: entries[Int(slot)]!.number)
        keyCounts[Int(entries[Int(slot)]!.project)] -= 1
        byID.remove(slot)
        byHash.remove(slot)
        entries[Int(slot)] = nil
        freeSlots.append(slot)
        // Releases all memory with the last key.
        if count == 0 { self = LeaderboardIndex() }
    }

    private mutating func number(ofProject project: String) -> UInt32 {
        if let number = projects[project] { return number }
        let number = UInt32(projects.count)
        projects[project] = number
        return number
    }

    /// The project, followed by the upper bits of the hash.
    private static func hashKey(_ project: UInt32, _ hash: UInt64) -> UInt64 { UInt64(project) << 32 | hash >> 22 }

    // MARK: In order

    /// Number of keys in a database of a project. O(log n).
    func count(of project: String, database: Int) -> Int {
        guard let number = projects[project] else { return 0 }
        let places = LeaderboardKey.scanPlaces(ofDatabase: database)
        return byHash.count(upTo: Self.hashKey(number, places.upperBound - 1), in: 0)
            - byHash.count(below: Self.hashKey(number, places.lowerBound), in: 0)
    }

    /// Calls `body` for the keys of a project with their numbers, starting at a position, until it returns false. O(log
    /// n) to start, O(1) per key.
    func forEach(of project: String, from place: KeyPlace, _ body: (LeaderboardKey, UInt32) -> Bool) {
        guard let number = projects[project] else { return }
        let entries = entries
        let visit = { (found: RankForest.Entry) -> Bool in
            let entry = entries[Int(found.slot)]!
            return entry.project == number && body(entry.key, entry.number)
        }
        switch place {
        case .behind(id: nil): byID.forEach(in: 0, at: byID.count(below: UInt64(number), in: 0)..<Int.max, visit)
        case .behind(let id?):
            let first = byID.count(before: UInt64(number), in: 0) { entries[Int($0)]!.key.id <= id }
            byID.forEach(in: 0, at: first..<Int.max, visit)
        case .hash(let hash):
            let first = byHash.count(before: Self.hashKey(number, hash), in: 0) {
                entries[Int($0)]!.key.scanPlace < hash
            }
            byHash.forEach(in: 0, at: first..<Int.max, visit)
        }
    }
}

extension LeaderboardKey {
    fileprivate var tableHash: UInt64 {
        var id = id
        return id.withUTF8 { KeyHash.of(UnsafeRawBufferPointer($0), project: project) }
    }
}

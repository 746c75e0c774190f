package import Leaderboards

extension LeaderboardKey {
    /// The id of a project's shelf of many. No key of Redis has it: these two bytes would be a character (`KeyName.swift`).
    static let shelfID = "\u{10FEC2}\u{10FE80}"

    /// The leaderboard that has this key's value.
    var shelf: LeaderboardKey { liesTogether ? LeaderboardKey(project: project, id: Self.shelfID) : self }
}

extension LeaderboardDefinition {
    /// That of shelves. They are plain sets in all that concerns whole keys.
    static let shelf = LeaderboardDefinition(
        columns: [Column(name: "shelf", type: .decimal, order: .ascending, operator: .latest)], tie: .member, version: 0
    )

    package var isShelf: Bool { isPlainSet && columns.first?.name == "shelf" }
}

// The keys on a shelf of many. Precondition: `missingShelf` returns nothing.
extension Shard {
    package func missingShelf(of project: String) -> [MissingPiece] {
        let key = LeaderboardKey(project: project, id: "")
        return hasStored && key.liesTogether ? missingWhole(key.shelf).map { [$0] } ?? [] : []
    }

    private func shelfOfMany(_ project: String) -> Leaderboard? {
        let key = LeaderboardKey(project: project, id: "")
        return key.liesTogether ? shelf(of: key) : nil
    }

    /// As `keys(of:from:countMax:at:)`, in the order of a scan.
    func shelvedKeys(of project: String, from place: UInt64, countMax: Int, at now: Timestamp) -> [LeaderboardKey] {
        var keys: [LeaderboardKey] = []
        shelfOfMany(project)?.members.notes.forEach(from: ValueNote.heads(from: place)) { note, head in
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

    func shelvedCount(of project: String, at now: Timestamp) -> Int {
        guard let shelf = shelfOfMany(project) else { return 0 }
        var count = shelf.members.notes.valueCount
        shelf.members.notes.forEachDeadline { deadline, _ in
            if deadline <= now { count -= 1 }
            return deadline <= now
        }
        return count
    }
}

/// Tells WATCH whether a key on a shelf of many has changed, even back to what it was.
///
/// Only keys that were asked about are followed. When they get too many, all are forgotten, and count as changed.
struct ValueWatches {
    private var stamps: [LeaderboardKey: UInt64] = [:]
    /// Begins where no earlier owner of the shard has been.
    private var last: UInt64 = 0
    private static let keyCountMax = 65_536

    var isWatching: Bool { !stamps.isEmpty }

    /// - Parameter record: the number of the shard's next record
    mutating func stamp(of key: LeaderboardKey, record: UInt64) -> UInt64 {
        if let stamp = stamps[key] { return stamp }
        if stamps.count >= Self.keyCountMax { stamps = [:] }
        last = max(last &+ 1, record &<< 24)
        stamps[key] = last
        return last
    }

    mutating func noteChange(of key: LeaderboardKey) { stamps[key] = nil }
}

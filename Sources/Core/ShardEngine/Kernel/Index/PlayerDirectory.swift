package import Leaderboards
package import ShardModel

/// The notes of a project's player directory. Precondition: it is in memory if it exists, as in any call with its key.
package struct PlayerDirectory {
    let shard: Shard

    package func note(_ key: [UInt8], of project: String) -> [UInt8]? { leaderboard(of: project)?.members.notes[key] }

    /// In the order of their keys.
    package func notes(withPrefix prefix: [UInt8], of project: String, limit: Int) -> [DirectoryNote] {
        leaderboard(of: project)?.members.notes.first(limit, withPrefix: prefix) ?? []
    }

    /// Writes all of the notes or none. Creates the player directory if necessary.
    package func write(
        _ notes: [DirectoryNote], of project: String, ignoresPlan: Bool = false, into record: inout RecordBuilder
    ) throws(Refusal) {
        var directory = leaderboard(of: project)
        if notes.contains(where: { $0.value != nil }) {
            if !ignoresPlan {
                try shard.account(of: project).require(Holdings(storedBytes: growth(by: notes, in: directory)))
            }
            if directory == nil { directory = try create(for: project, into: &record) }
        }
        if let directory { write(notes, to: directory, renaming: nil, into: &record) }
    }

    /// Counts a read as a use. The shard's own time stands still without writes.
    package func keepInMemory(of project: String, at now: Timestamp) {
        leaderboard(of: project)?.lastUse = max(now, shard.time)
    }

    func leaderboard(of project: String) -> Leaderboard? {
        guard let number = shard.numbers[LeaderboardKey(directoryOf: project)] else { return nil }
        let directory = shard.residentLeaderboard(number)
        directory.lastUse = max(directory.lastUse, shard.time)
        return directory
    }

    /// Creates it if necessary.
    func open(for project: String, into record: inout RecordBuilder) throws(Refusal) -> Leaderboard {
        if let directory = leaderboard(of: project) { return directory }
        return try create(for: project, into: &record)
    }

    func create(for project: String, into record: inout RecordBuilder) throws(Refusal) -> Leaderboard {
        try shard.requireUnusedNumber()
        // FLUSHALL would delete a plain set.
        let column = Column(name: "roster", type: .integer, order: .ascending, operator: .latest)
        return shard.define(
            LeaderboardKey(directoryOf: project), LeaderboardDefinition(columns: [column]), seed: 0, into: &record)
    }

    /// - Parameter user: the player whose name the notes change, if any
    func write(
        _ notes: [DirectoryNote], to directory: Leaderboard, renaming user: [UInt8]?, into record: inout RecordBuilder
    ) {
        change(directory, renaming: user) {
            for note in notes where note.value != nil || directory.members.notes[note.key] != nil {
                shard.setNote(note.key, note.value, in: directory, &record)
            }
        }
    }

    /// Runs a change of notes, and keeps the caches of names valid.
    func change(_ directory: Leaderboard, renaming user: [UInt8]?, _ body: () -> Void) {
        let before = directory.members.notes.content
        body()
        let journal = directory.members.renames ?? RenameJournal()
        directory.members.renames = journal
        journal.add(user.map(Profile.cacheKey(of:)), from: before, to: directory.members.notes.content)
    }

    private func growth(by notes: [DirectoryNote], in directory: Leaderboard?) -> Int {
        var growth = 0
        for note in notes {
            if let value = note.value { growth += note.key.count + value.count + 2 }
            if let old = directory?.members.notes[note.key] { growth -= note.key.count + old.count + 2 }
        }
        return growth
    }
}

extension Notes {
    func first(_ limit: Int, withPrefix prefix: [UInt8]) -> [DirectoryNote] {
        var found: [DirectoryNote] = []
        forEach(from: prefix) { key, value in
            guard found.count < limit, key.starts(with: prefix) else { return false }
            found.append(DirectoryNote(Array(key), Array(value)))
            return true
        }
        return found
    }
}

/// The latest changes that this node has made to a player directory, for caches of names. It isn't shard state: a cache
/// whose revision is missing here starts again.
///
/// Invariant: each step begins at the revision where the previous one ended.
final class RenameJournal {
    static let stepCountMax = 4096

    private var steps: [(start: ContentHash, renamed: UInt64?)] = []
    private var end = ContentHash.zero

    var memoryBytes: Int { 32 * steps.capacity }

    func add(_ renamed: UInt64?, from start: ContentHash, to end: ContentHash) {
        if start != self.end { steps = [] }
        if steps.count == Self.stepCountMax { steps.removeFirst(Self.stepCountMax / 4) }
        steps.append((start, renamed))
        self.end = end
    }

    /// Cache keys. Nil if the journal doesn't cover both revisions.
    func renamed(from start: ContentHash, to end: ContentHash) -> [UInt64]? {
        guard end == self.end, let first = steps.lastIndex(where: { $0.start == start }) else { return nil }
        return steps[first...].compactMap { $0.renamed }
    }
}

extension Shard {
    package var directory: PlayerDirectory { PlayerDirectory(shard: self) }
}

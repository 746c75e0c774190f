import Leaderboards
package import ShardModel

/// The notes of a project's roster. Precondition: it is in memory if it exists, as in any call with its key.
package struct PlayerDirectory {
    let shard: Shard

    package func rosterNote(_ key: [UInt8], of project: String) -> [UInt8]? { roster(of: project)?.members.notes[key] }

    /// In the order of their keys.
    package func rosterNotes(withPrefix prefix: [UInt8], of project: String, limit: Int) -> [RosterNote] {
        roster(of: project)?.members.notes.first(limit, withPrefix: prefix) ?? []
    }

    /// Writes all of the notes or none. Creates the roster if necessary.
    package func writeRoster(
        _ notes: [RosterNote], of project: String, ignoresPlan: Bool = false, into record: inout RecordBuilder
    ) throws(Refusal) {
        var roster = roster(of: project)
        if notes.contains(where: { $0.value != nil }) {
            if !ignoresPlan {
                try shard.account(of: project).require(Holdings(storedBytes: growth(by: notes, in: roster)))
            }
            if roster == nil { roster = try makeRoster(of: project, into: &record) }
        }
        if let roster { write(notes, to: roster, renaming: nil, into: &record) }
    }

    func roster(of project: String) -> Leaderboard? {
        guard let number = shard.numbers[LeaderboardKey(rosterOf: project)] else { return nil }
        let roster = shard.residentLeaderboard(number)
        roster.lastUse = max(roster.lastUse, shard.time)
        return roster
    }

    func makeRoster(of project: String, into record: inout RecordBuilder) throws(Refusal) -> Leaderboard {
        try shard.requireUnusedNumber()
        // FLUSHALL would delete a plain set.
        let column = Column(name: "roster", type: .integer, order: .ascending, operator: .latest)
        return shard.define(
            LeaderboardKey(rosterOf: project), LeaderboardDefinition(columns: [column]), seed: 0, into: &record)
    }

    /// - Parameter user: the player whose name the notes change, if any
    func write(
        _ notes: [RosterNote], to roster: Leaderboard, renaming user: [UInt8]?, into record: inout RecordBuilder
    ) {
        let before = roster.members.notes.content
        for note in notes where note.value != nil || roster.members.notes[note.key] != nil {
            shard.setNote(note.key, note.value, in: roster, &record)
        }
        let journal = roster.members.renames ?? RenameJournal()
        roster.members.renames = journal
        journal.add(user.map(Profile.cacheKey(of:)), from: before, to: roster.members.notes.content)
    }

    private func growth(by notes: [RosterNote], in roster: Leaderboard?) -> Int {
        var growth = 0
        for note in notes {
            if let value = note.value { growth += note.key.count + value.count + 2 }
            if let old = roster?.members.notes[note.key] { growth -= note.key.count + old.count + 2 }
        }
        return growth
    }
}

extension Notes {
    func first(_ limit: Int, withPrefix prefix: [UInt8]) -> [RosterNote] {
        var found: [RosterNote] = []
        forEach(from: prefix) { key, value in
            guard found.count < limit, key.starts(with: prefix) else { return false }
            found.append(RosterNote(Array(key), Array(value)))
            return true
        }
        return found
    }
}

/// The latest changes that this node has made to a roster, for caches of names. It isn't shard state: a cache whose
/// revision is missing here starts again.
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

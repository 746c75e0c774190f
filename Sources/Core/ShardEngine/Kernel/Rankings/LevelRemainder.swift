import Leaderboards
import ShardModel

/// Computes what is left of a player's entries in the unfiltered rankings when one level's scores are gone.
///
/// Sums and counts lose the level's share. Any other value that came from the level is replaced from the other levels.
struct LevelRemainder {
    /// Those in open seasons, then the all-time one.
    typealias Entries = [(season: SeasonName?, entry: StoredEntry)]
    typealias Change = (season: SeasonName?, entry: StoredEntry?)

    /// Combines entries instead of scores, so it adds counts.
    private var merging: LeaderboardDefinition
    private let hasSums: Bool

    init(_ definition: LeaderboardDefinition) {
        merging = LeaderboardDefinition(columns: definition.columns, tie: definition.tie)
        for index in merging.columns.indices {
            (merging.columns[index].minimum, merging.columns[index].maximum) = (nil, nil)
            if merging.columns[index].operator == .count { merging.columns[index].operator = .sum }
        }
        hasSums = merging.columns.contains { $0.operator == .sum }
    }

    /// - Parameter others: returns the player's entries on each other level. It is slow, and called only if necessary.
    func changes(of current: Entries, without lost: Entries, others: () -> [Entries]) -> [Change] {
        var (changes, kept, found) = ([Change](), [StoredEntry](), [Entries]?.none)
        for (season, entry) in current {
            guard let share = lost.first(where: { $0.season == season })?.entry,
                case let columns = columns(of: entry, from: share), !columns.isEmpty
            else {
                kept.append(entry)
                continue
            }
            if found == nil { found = others() }
            var sources = found!.compactMap { $0.first { $0.season == season }?.entry }
            // A season may have a score without a level, and its entry needs an all-time one.
            if season == nil, sources.isEmpty {
                sources = kept
            } else if season == nil, !hasSums {
                // A level's own all-time entry stands for its seasons, and may be worse after a correction.
                let known = found!.joined().map(\.entry.state)
                sources += kept.filter { !known.contains($0.state) }
            }
            let left = remove(share, in: columns, from: entry, leaving: merged(sources))
            changes.append((season, left))
            if let left { kept.append(left) }
        }
        return changes
    }

    /// One entry after the player's entry on a level was replaced, or added if there was none.
    ///
    /// - Parameter others: as for `changes`, in this ranking
    func entry(_ current: StoredEntry?, replacing old: StoredEntry?, with new: StoredEntry, others: () -> [StoredEntry])
        throws(ScoreError) -> StoredEntry
    {
        var left = current
        if let current, let old, case let columns = columns(of: current, from: old), !columns.isEmpty {
            // Sums need the other levels only for a time and metadata, which the new entry usually brings.
            let isEnough =
                merging.columns.allSatisfy { $0.operator == .sum } && new.at >= current.at
                && merging.columns.indices.contains { new.score.value($0).double != 0 }
            left = remove(old, in: columns, from: current, leaving: isEnough ? nil : merged(others()))
        }
        return try adding(new, to: left)
    }

    private func adding(_ entry: StoredEntry, to other: StoredEntry?) throws(ScoreError) -> StoredEntry {
        let change = try merging.combine(entry.score, at: entry.at, with: other?.state)
        if let other, !change.isAccepted {
            return StoredEntry(score: other.score, at: other.at, metadata: other.metadata)
        }
        let metadata = change.takesMetadata ? entry.metadata : other?.metadata ?? []
        return StoredEntry(score: change.state.score, at: change.state.at, metadata: metadata)
    }

    /// For a level of another dimension, where only an equal score and time show that an entry came from the level.
    func withoutCopies(of lost: Entries, among current: Entries) -> [Change] {
        var (changes, kept) = ([Change](), [StoredEntry]())
        for (season, entry) in current {
            if lost.contains(where: { $0.entry.score == entry.score && $0.entry.at == entry.at }) {
                changes.append((season, season == nil ? merged(kept) : nil))
            } else {
                kept.append(entry)
            }
        }
        return changes
    }

    /// The columns of an entry that owe something to the level.
    private func columns(of entry: StoredEntry, from share: StoredEntry) -> [Int] {
        let all = merging.columns
        let isBestRun = all.indices.allSatisfy { all[$0].operator != .best || entry.score[$0] == share.score[$0] }
        return all.indices.filter { index in
            switch all[index].operator {
            case .sum, .count: true
            // An earlier score that is just as good made the entry.
            case .best: isBestRun && (entry.at >= share.at || all.contains { $0.operator != .best })
            case .latest: entry.score[index] == share.score[index] && entry.at == share.at
            case .min, .max: entry.score[index] == share.score[index]
            }
        }
    }

    private func remove(_ share: StoredEntry, in columns: [Int], from entry: StoredEntry, leaving rest: StoredEntry?)
        -> StoredEntry?
    {
        if rest == nil, entry.score == share.score { return nil }
        var left = entry
        for index in columns {
            let subtracted = merging.columns[index].operator == .sum ? difference(entry.score, share.score, index) : nil
            guard let bits = subtracted ?? rest?.score[index] else { return nil }
            left.score[index] = bits
        }
        if entry.at == share.at { (left.at, left.metadata) = (rest?.at ?? entry.at, rest?.metadata ?? []) }
        return left
    }

    /// Nil on overflow.
    private func difference(_ total: Score, _ share: Score, _ index: Int) -> UInt64? {
        switch (total.value(index), share.value(index)) {
        case (.integer(let left), .integer(let right)):
            let (result, overflow) = left.subtractingReportingOverflow(right)
            return overflow ? nil : UInt64(bitPattern: result)
        case (.decimal(let left), .decimal(let right)):
            // Rounds to the column's decimals.
            return try? merging.bits(of: .decimal(left - right), in: merging.columns[index], index)
        case (.integer, .decimal), (.decimal, .integer): return nil
        }
    }

    private func merged(_ entries: [StoredEntry]) -> StoredEntry? {
        entries.sorted { $0.at < $1.at }.reduce(nil) { result, entry in (try? adding(entry, to: result)) ?? result }
    }
}

extension StoredEntry {
    var state: EntryState { EntryState(score: score, at: at) }
}

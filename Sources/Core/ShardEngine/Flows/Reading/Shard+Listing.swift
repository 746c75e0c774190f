package import Leaderboards
package import ShardModel

// Listing of keys. The cost depends only on the number of listed keys.
extension Shard {
    /// All keys of a project, sorted by id. Precondition, here and below: `missingStore` returns nothing.
    package func keys(of project: String, at now: Timestamp) -> [LeaderboardKey] {
        let valueKeys = values.listKeys(of: project, from: 0, countMax: .max, at: max(now, time))
        let others = keys(of: project, from: .behind(id: nil), countMax: .max, at: now)
        return valueKeys.isEmpty ? others : (others + valueKeys).sorted()
    }

    /// The next page of a project's keys: up to `countMax`, and any others at the position of the last one. Fewer only
    /// at the end. O(log n) to start, O(1) per key. Only a scan finds the values in a value store: HTTP has no use for
    /// them.
    package func keys(
        of project: String, from place: KeyPlace, countMax: Int, at now: Timestamp
    ) -> [LeaderboardKey] {
        let now = max(now, time)
        var keys: [LeaderboardKey] = []
        numbers.forEach(of: project, from: place) { key, number in
            if keys.count >= countMax {
                guard let last = keys.last, place.areOnePlace(last, key) else { return false }
            }
            if !deadlines.isOver(number, at: now) { keys.append(key) }
            return true
        }
        guard case .hash(let first) = place else { return keys }
        let valueKeys = values.listKeys(of: project, from: first, countMax: countMax, at: now)
        return valueKeys.isEmpty ? keys : place.page(of: keys + valueKeys, countMax: countMax)
    }

    /// Number of keys in a project. O(log n), plus O(1) for each set that has expired but isn't
    /// deleted yet.
    package func keyCounts(of project: String, at now: Timestamp) -> KeyCounts {
        var counts = values.keyCounts(of: project, at: max(now, time))
        for database in counts.byDatabase.indices {
            counts.byDatabase[database] += numbers.count(of: project, database: database)
        }
        for number in deadlines.due(at: max(now, time)) {
            guard let due = leaderboards[number], due.key.project == project, due.kind.policy.isListed else { continue }
            counts.byDatabase[due.key.database] -= 1
        }
        return counts
    }

    /// Whether a stored description may count hidden members. A sorted set's checkpoint doesn't say who is hidden.
    package func mayCountHidden(_ stored: LeaderboardDescription) -> Bool {
        guard KeyKind(stored.key, stored.definition).holdsSortedSet, let account = usage[stored.key.project] else {
            return false
        }
        return account.banCount ?? 0 > 0 || account.adoptions.cases[stored.key] != nil
    }
}

extension LeaderboardLoader {
    /// The description of a stored leaderboard. Reads only its manifest.
    package func description(of stored: StoredLeaderboard) throws(LoadError) -> LeaderboardDescription {
        let manifest = try manifest(of: stored)
        return LeaderboardDescription(
            key: manifest.key, definition: manifest.definition, createdAt: manifest.createdAt,
            updatedAt: manifest.updatedAt, entryCount: manifest.allTime.entryCount - manifest.hiddenEntryCount)
    }
}

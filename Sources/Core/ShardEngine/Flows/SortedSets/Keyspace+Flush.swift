package import Leaderboards
package import ShardModel

// FLUSHDB and FLUSHALL: delete the plain sets and values of a database, or of all if it is nil. Leaderboards with a
// definition remain.
//
// For leaderboards on disk, only the manifest shows whether they are plain sets. The manifests are read in advance,
// without anything else: a project may have more sets than fit in memory.
extension Keyspace {
    /// The caller's knowledge of leaderboards on disk.
    package struct StoredKinds: Sendable {
        fileprivate var pieces: [UInt64: StoredPieces] = [:]
        fileprivate var definedManifests: Set<UInt64> = []

        package init() {}

        /// - Parameter bytes: the leaderboard's manifest
        package mutating func add(
            _ stored: StoredLeaderboard, _ bytes: UnsafeRawBufferPointer
        ) throws(ByteReader.Problem) {
            let manifest = try LeaderboardManifest(bytes)
            guard manifest.number == stored.number, manifest.key == stored.key else {
                throw .invalid("manifest of another leaderboard")
            }
            guard KeyKind(manifest.key, manifest.definition).policy.isFlushed else {
                definedManifests.insert(stored.manifest)
                return
            }
            pieces[stored.manifest] = manifest.pieces(serial: stored.manifest)
        }

        fileprivate func has(_ stored: StoredLeaderboard) -> Bool {
            pieces[stored.manifest] != nil || definedManifests.contains(stored.manifest)
        }
    }

    /// A project's leaderboards on disk that aren't in `kinds` yet.
    package func storedLeaderboards(of project: String, database: Int?, at now: Timestamp, beside kinds: StoredKinds)
        -> [StoredLeaderboard]
    {
        guard shard.hasStored else { return [] }
        let numbers = flushedKeys(of: project, database: database, at: now).compactMap { shard.numbers[$0] }
        return numbers.compactMap { shard.leaderboards[$0]?.stored }.filter { !kinds.has($0) }
    }

    /// With the value store in place of its values, and sets on their way between shards.
    private func flushedKeys(of project: String, database: Int?, at now: Timestamp) -> [LeaderboardKey] {
        let unlisted = shard.leaderboards.values.filter {
            $0.kind.policy.isFlushed && !$0.kind.policy.isListed && $0.key.project == project
        }
        let all =
            shard.keys(of: project, from: .behind(id: nil), countMax: .max, at: now) + unlisted.map(\.key).sorted()
        guard let database else { return all }
        return all.filter {
            $0.kind == .valueStore ? sharedStore(of: project, database) == nil : $0.database == database
        }
    }

    /// The project's value store if it has values of other databases, so that it can't be deleted whole.
    private func sharedStore(of project: String, _ database: Int) -> Leaderboard? {
        guard let store = shard.values.valueStore(ofProject: project) else { return nil }
        let isShared = (0..<LeaderboardKey.databaseCount).contains {
            $0 != database && !store.members.notes.valueIDs(inDatabase: $0, countMax: 1).isEmpty
        }
        return isShared ? store : nil
    }

    /// Removes a batch of a database's values. Returns whether that was all.
    private func removeValues(
        of database: Int, from store: Leaderboard, byteCountMax: Int, into record: inout RecordBuilder
    ) -> Bool {
        let countMax = 4096
        let ids = store.members.notes.valueIDs(inDatabase: database, countMax: countMax)
        var room = byteCountMax
        for id in ids {
            room -= id.utf8.count + 12
            if room < 0 { return false }
            shard.values.carryOut(ValueOperation(store: store.number, id: id, change: .remove), into: &record)
        }
        return ids.count < countMax
    }

    /// Continues `deletePlainSets` with only the values, which needs no list of the sets. Returns whether that was all.
    package func removeValues(of project: String, database: Int, into record: inout RecordBuilder) -> Bool {
        guard let store = sharedStore(of: project, database) else { return true }
        return removeValues(
            of: database, from: store, byteCountMax: shard.settings.records.commandByteCountMax, into: &record)
    }

    /// Deletes the plain sets of a project, up to some hundred thousand per record. Returns whether that was all.
    ///
    /// Precondition: `storedLeaderboards` returns none for `kinds`. One database needs the value store in memory.
    package func deletePlainSets(
        of project: String, database: Int?, _ kinds: StoredKinds, into record: inout RecordBuilder
    ) -> Bool {
        guard database == nil || shard.missingStore(of: project).isEmpty else { return false }
        // A tag and a number of at most five bytes.
        let countMax = shard.settings.records.commandByteCountMax / 6
        var count = 0
        for key in flushedKeys(of: project, database: database, at: record.time) {
            guard let number = shard.numbers[key] else { continue }
            let stored: StoredPieces?
            switch shard.leaderboards[number] {
            case .resident(let leaderboard)? where leaderboard.kind.policy.isFlushed: stored = nil
            case .stored(let leaderboard)?:
                guard let pieces = kinds.pieces[leaderboard.manifest] else { continue }
                stored = pieces
            default: continue
            }
            if count == countMax || count > 0 && record.isFull { return false }
            // For a set in memory, `applyDeletion` does this.
            shard.checkpoints.pendingRetirements += stored?.all ?? []
            count += 1
            shard.adoptions.noteDeletion(of: key, &record)
            shard.discard(number, into: &record)
        }
        guard let database, let store = sharedStore(of: project, database) else { return true }
        return removeValues(of: database, from: store, byteCountMax: 6 * (countMax - count), into: &record)
    }
}

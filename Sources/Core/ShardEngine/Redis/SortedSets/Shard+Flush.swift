package import Leaderboards
package import ShardModel

// FLUSHALL: deletes all plain sets and shelves of a project in one step. Leaderboards with a definition remain.
//
// For leaderboards on disk, only the manifest shows whether they are plain sets. The manifests are read in advance,
// without anything else: a project may have more sets than fit in memory.
extension Shard {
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
            guard manifest.definition.isPlainSet else {
                definedManifests.insert(stored.manifest)
                return
            }
            pieces[stored.manifest] = StoredPieces(
                manifest: stored.manifest, memberChunks: manifest.memberChunks, entryChunks: manifest.entryChunks)
        }

        fileprivate func has(_ stored: StoredLeaderboard) -> Bool {
            pieces[stored.manifest] != nil || definedManifests.contains(stored.manifest)
        }
    }

    /// A project's leaderboards on disk that aren't in `kinds` yet.
    package func storedLeaderboards(of project: String, at now: Timestamp, beside kinds: StoredKinds)
        -> [StoredLeaderboard]
    {
        guard hasStored else { return [] }
        return flushedKeys(of: project, at: now).compactMap { key in
            guard let number = numbers[key], case .stored(let stored)? = leaderboards[number], !kinds.has(stored) else {
                return nil
            }
            return stored
        }
    }

    /// With the shelf in place of its values, and sets on their way between shards.
    private func flushedKeys(of project: String, at now: Timestamp) -> [LeaderboardKey] {
        keys(of: project, from: .behind(id: nil), countMax: .max, at: now)
            + [LeaderboardKey(project: project, id: LeaderboardKey.shelfID)]
            + leaderboards.values.map(\.key).filter { $0.isHidden && $0.project == project }.sorted()
    }

    /// Deletes the plain sets of a project, up to some hundred thousand per record. Returns whether that was all.
    ///
    /// Precondition: `storedLeaderboards` returns none for `kinds`.
    package func deletePlainSets(
        of project: String, _ kinds: StoredKinds, into record: inout RecordBuilder
    ) -> Bool {
        // A tag and a number of at most five bytes.
        let countMax = settings.records.commandByteCountMax / 6
        var count = 0
        for key in flushedKeys(of: project, at: record.time) {
            guard let number = numbers[key] else { continue }
            let stored: StoredPieces?
            switch leaderboards[number] {
            case .resident(let leaderboard)? where leaderboard.isPlainSet: stored = nil
            case .stored(let leaderboard)?:
                guard let pieces = kinds.pieces[leaderboard.manifest] else { continue }
                stored = pieces
            default: continue
            }
            if count == countMax { return false }
            // For a set in memory, `applyDeletion` does this.
            pendingRetirements += stored?.all ?? []
            count += 1
            begin(.deleteLeaderboard, in: &record)
            record.writer.writeVarint(UInt64(number))
            applyDeletion(of: number)
        }
        return true
    }
}

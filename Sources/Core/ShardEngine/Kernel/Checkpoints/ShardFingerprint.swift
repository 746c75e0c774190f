package import Leaderboards
package import ShardModel

/// Hashes of a shard's contents at one record, by leaderboard, for comparison between replicas. Usage isn't included,
/// because it depends on when counting started.
package struct ShardFingerprint: Hashable, Sendable {
    package struct Part: Hashable, Sendable {
        package var key: LeaderboardKey
        package var hash: ChainHash

        package init(_ key: LeaderboardKey, _ hash: ChainHash) {
            self.key = key
            self.hash = hash
        }
    }

    /// Everything except the leaderboards: the time, request keys and uploads.
    package var rest: ChainHash
    /// Sorted by key.
    package var leaderboards: [Part]

    package init(rest: ChainHash, leaderboards: [Part]) {
        self.rest = rest
        self.leaderboards = leaderboards.sorted { $0.key < $1.key }
    }

    /// A single hash of everything.
    package var hash: ChainHash {
        var writer = ByteWriter(capacity: 64 + 64 * leaderboards.count)
        writer.write(rest.low)
        writer.write(rest.high)
        for part in leaderboards {
            writer.writeRun(part.key.project)
            writer.writeRun(part.key.id)
            writer.write(part.hash.low)
            writer.write(part.hash.high)
        }
        return writer.withBytes { ChainHash.zero.extended(by: $0) }
    }

    /// The names of different parts, up to `countMax`.
    package func differences(from other: ShardFingerprint, countMax: Int = 20) -> [String] {
        var names = rest == other.rest ? [] : ["remembered requests"]
        let (mine, its) = (hashes, other.hashes)
        for key in Set(mine.keys).union(its.keys).sorted() where mine[key] != its[key] {
            guard names.count < countMax else { return names + ["and more"] }
            names.append("\(key.project)/\(key.id)")
        }
        return names
    }

    private var hashes: [LeaderboardKey: ChainHash] {
        Dictionary(leaderboards.map { ($0.key, $0.hash) }, uniquingKeysWith: { first, _ in first })
    }
}

extension Leaderboard {
    var fingerprint: ChainHash {
        var writer = ByteWriter()
        writeFingerprint(to: &writer)
        return writer.withBytes { ChainHash.zero.extended(by: $0) }
    }
}

extension StoredLeaderboard {
    /// Exact only if `size` is.
    package var entryCount: Int { size.entries }
    package var byteCount: Int { size.storedBytes }
}

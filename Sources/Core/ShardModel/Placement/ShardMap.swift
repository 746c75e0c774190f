package import Leaderboards
import LogRecords

/// Maps leaderboards to shards by a hash of their key. This must never change, because stored data depends on it.
package enum ShardMap {
    /// The first 8 bytes of SHA-256 over project, a zero byte and id, modulo the number of shards. If the id has a
    /// non-empty part in braces, only that part counts, so that ids with a common one are in the same shard (a *hash
    /// tag*, as in Redis Cluster). Where the keys of a project lie together, the id doesn't count at all.
    package static func place(of key: LeaderboardKey, among shardCount: Int) -> Int {
        var bytes = Array(key.project.utf8)
        bytes.append(0)
        if !key.liesTogether { bytes.append(contentsOf: tag(of: key.visible.id.utf8[...])) }
        let hash = bytes.withUnsafeBytes { ChainHash.digest(of: $0) }
        return Int(hash.low % UInt64(shardCount))
    }

    private static func tag(of id: Substring.UTF8View) -> Substring.UTF8View {
        guard let open = id.firstIndex(of: UInt8(ascii: "{")) else { return id }
        let rest = id[id.index(after: open)...]
        guard let close = rest.firstIndex(of: UInt8(ascii: "}")), close > rest.startIndex else { return id }
        return rest[..<close]
    }
}

package import Leaderboards

/// Maps leaderboards to shards by a hash of their key. This must never change, because stored data depends on it.
package enum ShardMap {
    /// The first 8 bytes of SHA-256 over project, a zero byte and id, modulo the number of shards. If the id has a
    /// non-empty part in braces, only that part counts, so that ids with a common one are in the same shard (a *hash
    /// tag*, as in Redis Cluster). Where the keys of a project lie together, the id doesn't count at all.
    package static func place(of key: LeaderboardKey, among shardCount: Int) -> Int {
        Int(hash(of: key) % UInt64(shardCount))
    }

    package static func hash(of key: LeaderboardKey) -> UInt64 {
        var id = key.liesTogether ? "" : key.visible.id
        return id.withUTF8 { hash(of: UnsafeRawBufferPointer($0), project: key.project) }
    }

    /// - Parameter id: the UTF-8 of a visible key's id; empty where the project's keys lie together
    package static func hash(of id: UnsafeRawBufferPointer, project: String) -> UInt64 {
        var project = project
        let tag = tag(of: id)
        return project.withUTF8 { project in
            withUnsafeTemporaryAllocation(byteCount: project.count + 1 + tag.count, alignment: 8) { bytes in
                bytes.copyMemory(from: UnsafeRawBufferPointer(project))
                bytes[project.count] = 0
                UnsafeMutableRawBufferPointer(rebasing: bytes[(project.count + 1)...]).copyMemory(from: tag)
                return ChainHash.digest(of: UnsafeRawBufferPointer(bytes)).low
            }
        }
    }

    private static func tag(of id: UnsafeRawBufferPointer) -> UnsafeRawBufferPointer {
        guard let open = id.firstIndex(of: UInt8(ascii: "{")) else { return id }
        let rest = id[(open + 1)...]
        guard let close = rest.firstIndex(of: UInt8(ascii: "}")), close > rest.startIndex else { return id }
        return UnsafeRawBufferPointer(rebasing: rest[..<close])
    }
}

package import Leaderboards
import RankTrees
package import ShardModel

/// The first rows of the open rankings of a leaderboard on disk. They tell whether a project's ban may change a leader,
/// without loading the leaderboard.
package struct StoredLeaders: Sendable {
    fileprivate static let rowCountMax = 32

    /// The leaders at the time of the checkpoint.
    fileprivate var visible: [[UInt8]] = []
    /// Those who would have led if they weren't hidden.
    fileprivate var hidden: [[UInt8]] = []
    /// Whether there may be more of either.
    fileprivate var isCut = false
}

extension LeaderboardLoader {
    /// Reads the manifest, and a few chunks for each open ranking. Blocks.
    package func leaders(of stored: StoredLeaderboard) throws(LoadError) -> StoredLeaders {
        let manifest = try manifest(of: stored)
        var leaders = StoredLeaders()
        if manifest.definition.isPlainSet { return leaders }
        let rules = LeaderboardForm(manifest.definition, limits: .full).rules
        let seasons = manifest.seasons.filter { !$0.isClosed && !$0.window.isDraftWindow }
        var members: Set<UInt32> = []
        for board in [manifest.allTime] + seasons.map(\.board) {
            guard let serial = board.chunks.first else { continue }
            let rows = try decode(.entryChunk, serial) { bytes throws(ByteReader.Problem) in
                let chunk = try EntryChunk.View(bytes, rules: rules)
                return (0..<min(chunk.count, StoredLeaders.rowCountMax)).map {
                    (member: chunk.member($0), key: chunk.key($0))
                }
            }
            var end = rows.firstIndex { manifest.marks[$0.member] == nil }.map { $0 + 1 } ?? rows.count
            while !rules.ranksAreUnique, end < rows.count, rows[end].key == rows[end - 1].key { end += 1 }
            if end == rows.count, end < board.entryCount { leaders.isCut = true }
            members.formUnion(rows[..<end].map(\.member))
        }
        for member in members.sorted() where !leaders.isCut {
            let (chunk, index) = Int(member).quotientAndRemainder(dividingBy: MemberTable.chunkSlots)
            guard chunk < manifest.memberChunks.count else { throw .contentDiffers("member of an entry") }
            let name = try decode(.memberChunk, manifest.memberChunks[chunk]) { bytes throws(ByteReader.Problem) in
                try MemberChunk.name(at: index, in: bytes)
            }
            if manifest.marks[member] == nil { leaders.visible.append(name) } else { leaders.hidden.append(name) }
        }
        return leaders
    }
}

extension Bans {
    /// The project's leaderboards and then its levels on disk, the last one stored first. None if the user's ban wouldn't change.
    package func storedLeaderboards(of project: String, beforeSetting isBanned: Bool, for user: [UInt8])
        -> [StoredLeaderboard]
    {
        guard shard.hasStored, hasBan(on: user, in: project) != isBanned else { return [] }
        let found = shard.leaderboards.values.lazy.compactMap(\.stored).filter {
            $0.key.project == project && $0.size.entries > 0 && ($0.kind == .level || shard.whole(of: $0.key) == $0.key)
        }
        return found.sorted { ($0.kind == .level ? 0 : 1, $0.manifest) > ($1.kind == .level ? 0 : 1, $1.manifest) }
    }

    /// The key that decides which shard and region one of the `storedLeaderboards` is in.
    package func placingKey(of key: LeaderboardKey) -> LeaderboardKey { shard.whole(of: key) }

    /// Whether banning the user, or lifting their ban, may change one of the leaders.
    package func mayChange(_ leaders: StoredLeaders, of project: String, byBanOf user: [UInt8]) -> Bool {
        leaders.isCut || leaders.hidden.contains(user)
            || leaders.visible.contains { $0 == user || hasBan(on: $0, in: project) }
    }

    /// Announces the leaders that bans have changed while a leaderboard was on disk. Precondition: it is in memory.
    ///
    /// - Parameter former: whether each user was banned before
    package func announceLeaders(
        of key: LeaderboardKey, sinceBans former: [[UInt8]: Bool], into record: inout RecordBuilder
    ) throws(Refusal) {
        let leaderboard = try shard.resident(key, at: record.time)
        if leaderboard.isPlainSet { return }
        // Reverted within this step, so it needs no operation.
        let changed = former.filter { user, wasBanned in
            user.withUnsafeBytes { leaderboard.hide(wasBanned, because: .project, $0) }
        }
        let leaders = shard.leadingMembers(of: leaderboard)
        for (user, wasBanned) in changed {
            _ = user.withUnsafeBytes { leaderboard.hide(!wasBanned, because: .project, $0) }
        }
        shard.announceLeaders(replacing: leaders, in: leaderboard, &record)
    }

}

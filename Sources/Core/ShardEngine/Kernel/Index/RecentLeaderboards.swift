import Leaderboards

/// A cache of leaderboards that clients have named, so that a request needs neither a key nor the shard's tables.
///
/// Invariant: they are in memory and visible to clients. The shard empties the cache when one leaves or is renamed.
struct RecentLeaderboards: ~Copyable {
    private var slots = InlineArray<16, Leaderboard?>(repeating: nil)

    func find(_ id: UnsafeRawBufferPointer, project: String) -> Leaderboard? {
        guard let leaderboard = slots[Self.slot(id, project)], leaderboard.key.project == project else { return nil }
        var known = leaderboard.key.id
        return known.withUTF8 { id.hasBytes(of: UnsafeRawBufferPointer($0)) } ? leaderboard : nil
    }

    func find(_ key: LeaderboardKey) -> Leaderboard? {
        var id = key.id
        return id.withUTF8 { find(UnsafeRawBufferPointer($0), project: key.project) }
    }

    mutating func add(_ leaderboard: Leaderboard) {
        var id = leaderboard.key.id
        let slot = id.withUTF8 { Self.slot(UnsafeRawBufferPointer($0), leaderboard.key.project) }
        slots[slot] = leaderboard
    }

    mutating func removeAll() { self = RecentLeaderboards() }

    /// A collision only costs the ordinary look-up.
    @inline(__always)
    private static func slot(_ id: UnsafeRawBufferPointer, _ project: String) -> Int {
        Int((checksum(ofBuffer: id) ^ UInt64(project.utf8.last ?? 0)) & 15)
    }
}

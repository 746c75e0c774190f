import Leaderboards
import ShardModel

/// The deleted leaderboards of a shard, each with the numbers of the whole and its levels. Derived from their keys.
struct TrashIndex {
    private var projects: [String: [DeletedLeaderboard: Set<UInt32>]] = [:]
    /// By project. See `TombstoneKind`.
    private var tombstones: [String: Set<DeletedLeaderboard>] = [:]

    mutating func insert(_ key: LeaderboardKey, _ kind: KeyKind, number: UInt32) {
        guard let deleted = DeletedLeaderboard(trashKey: key) else { return }
        if kind == .tombstone {
            tombstones[key.project, default: []].insert(deleted)
        } else {
            projects[key.project, default: [:]][deleted, default: []].insert(number)
        }
    }

    mutating func remove(_ key: LeaderboardKey, number: UInt32) {
        guard let deleted = DeletedLeaderboard(trashKey: key) else { return }
        tombstones[key.project]?.remove(deleted)
        if tombstones[key.project]?.isEmpty == true { tombstones[key.project] = nil }
        projects[key.project]?[deleted]?.remove(number)
        if projects[key.project]?[deleted]?.isEmpty == true { projects[key.project]?[deleted] = nil }
        if projects[key.project]?.isEmpty == true { projects[key.project] = nil }
    }

    func tombstones(of project: String) -> Set<DeletedLeaderboard> { tombstones[project] ?? [] }

    func projects(withTombstone tombstone: (_ project: String) -> DeletedLeaderboard) -> [String] {
        tombstones.compactMap { $1.contains(tombstone($0)) ? $0 : nil }.sorted()
    }

    /// In no order, including those that have expired but aren't removed yet.
    func all(of project: String) -> [DeletedLeaderboard] { projects[project].map { Array($0.keys) } ?? [] }

    /// Those that had a key, the latest last.
    func copies(of key: LeaderboardKey) -> [DeletedLeaderboard] {
        all(of: key.project).filter { $0.key == key }.sorted { $0.deletedAt < $1.deletedAt }
    }

    func numbers(of deleted: DeletedLeaderboard) -> [UInt32] { projects[deleted.key.project]?[deleted]?.sorted() ?? [] }
}

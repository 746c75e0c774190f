import Leaderboards
import ShardModel

/// What one project can keep in the trash of one shard.
enum TrashLimits {
    static let copyCountMax = 5
    static let leaderboardCountMax = 100
    static let levelCountMax = 16_384
    /// Unless the project's plan allows fewer stored bytes.
    static let byteCountMax = 1 << 30
}

extension Trash {
    private struct TrashItem {
        let deleted: DeletedLeaderboard
        let levelCount: Int
        let byteCount: Int
    }

    /// The deleted leaderboards that must go to make room for another.
    ///
    /// The smallest go first and the largest never does, so that a program that creates and deletes in a loop doesn't
    /// displace an accident. The limits of bytes and levels apply to the others.
    func displaced(by whole: Leaderboard, inPlaceOf leaving: DeletedLeaderboard? = nil) -> [DeletedLeaderboard] {
        let items = shard.numbers.trash.all(of: whole.key.project).filter { $0 != leaving }.map(item)
        var kept = items.sorted {
            ($0.byteCount, $0.deleted.deletedAt, $0.deleted.key) < ($1.byteCount, $1.deleted.deletedAt, $1.deleted.key)
        }
        let copies: [DeletedLeaderboard] = kept.map(\.deleted).filter { $0.key == whole.key }
        var displaced = Array(copies.dropLast(TrashLimits.copyCountMax - 1))
        kept.removeAll { displaced.contains($0.deleted) }
        var byteCount = min(whole.account?.allowance.limits.storedBytesMax ?? .max, TrashLimits.byteCountMax)
        var (count, levelCount) = (TrashLimits.leaderboardCountMax - 2, TrashLimits.levelCountMax)
        for item in kept.dropLast().reversed() {
            guard count > 0, item.byteCount <= byteCount, item.levelCount <= levelCount else {
                displaced.append(item.deleted)
                continue
            }
            count -= 1
            byteCount -= item.byteCount
            levelCount -= item.levelCount
        }
        return displaced
    }

    private func item(_ deleted: DeletedLeaderboard) -> TrashItem {
        let all = shard.numbers.trash.numbers(of: deleted)
        let byteCount = all.reduce(0) { $0 + shard.leaderboards[$1]!.storedBytes }
        return TrashItem(deleted: deleted, levelCount: all.count - 1, byteCount: byteCount)
    }
}

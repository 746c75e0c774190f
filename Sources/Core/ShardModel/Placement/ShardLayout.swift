package import Leaderboards

/// How keys are spread over the shards of a cluster, also while their number grows.
///
/// The number grows by a factor, so the keys of shard s go to s, s + `from`, s + 2 `from` and so on: its *children*.
/// Shards are divided one after the other, as in Litwin's linear hashing. So all layouts that a cluster ever has are in
/// one order, and of two that a node hears, the greater is the newer.
///
/// Invariant: `to` is a multiple of `from`, `dividedCount` < `from`, and it is 0 if both are equal.
package struct ShardLayout: Hashable, Comparable, Sendable {
    package let from: Int
    package let to: Int
    /// The shards below this number are divided.
    package let dividedCount: Int

    package static let shardCountMax = 4096

    package init(_ shardCount: Int) { (from, to, dividedCount) = (shardCount, shardCount, 0) }

    /// Nil if the numbers describe no layout.
    package init?(from: Int, to: Int, dividedCount: Int = 0) {
        guard 0 < from, from <= to, to <= Self.shardCountMax, to.isMultiple(of: from), 0...from ~= dividedCount else {
            return nil
        }
        let isOver = dividedCount == from || from == to
        (self.from, self.to, self.dividedCount) = isOver ? (to, to, 0) : (from, to, dividedCount)
    }

    package var isDividing: Bool { from < to }

    /// The layout as one number, which is greater for a newer one: 16 bits each for `to`, `from` and `dividedCount`.
    package var number: UInt64 { UInt64(to << 32 | from << 16 | dividedCount) }

    package init?(number: UInt64) {
        self.init(from: Int(number >> 16 & 0xFFFF), to: Int(number >> 32), dividedCount: Int(number & 0xFFFF))
    }

    package static func < (one: ShardLayout, other: ShardLayout) -> Bool { one.number < other.number }

    /// The shard that has a key.
    package func shard(of key: LeaderboardKey) -> Int { shard(ofHash: ShardMap.hash(of: key)) }

    package func shard(ofHash hash: UInt64) -> Int {
        let child = Int(hash % UInt64(to))
        return !isDividing || child % from < dividedCount ? child : child % from
    }

    /// A shard has the keys whose hashes leave its number when divided by this. Nil if it has none yet.
    package func modulus(of shard: Int) -> Int? {
        guard shard < to else { return nil }
        return !isDividing || shard % from < dividedCount ? to : shard < from ? from : nil
    }

    package func children(of shard: Int) -> [Int] { Array(stride(from: shard + from, to: to, by: from)) }
}

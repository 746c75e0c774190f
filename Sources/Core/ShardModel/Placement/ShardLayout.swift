package import Leaderboards

/// How keys are spread over the shards of a cluster, also while their number grows.
///
/// A division gives shards *children*. Resharding multiplies the modulus of hashes, so every shard is a parent. A
/// *separation* keeps the modulus, and gives each shared shard one child for the projects of the newest dedication.
/// Parents are divided one after the other, as in Litwin's linear hashing. So all layouts that a cluster ever has are in
/// one order, and of two that a node hears, the greater is the newer.
///
/// Invariant: `to` is a multiple of `from`, and `dividedCount` < `parentCount`. It is 0 unless `isDividing`.
package struct ShardLayout: Hashable, Comparable, Sendable {
    /// The modulus before and after: the number of shards in each section of `dedications`.
    package let from: Int
    package let to: Int
    /// How many parents are divided.
    package let dividedCount: Int
    package let dedications: Dedications
    package let isDividing: Bool

    package static let shardCountMax = 4096

    package init(_ modulus: Int, _ dedications: Dedications = .none) {
        (from, to, dividedCount, isDividing) = (modulus, modulus, 0, false)
        self.dedications = dedications
    }

    /// A separation if both moduli are equal and there are dedications. Nil if the numbers describe no layout.
    package init?(from: Int, to: Int, dividedCount: Int = 0, _ dedications: Dedications = .none) {
        guard 0 < from, from <= to, to <= Self.shardCountMax / dedications.sectionCount, to.isMultiple(of: from),
            from.isMultiple(of: dedications.all.last?.modulus ?? 1),
            case let parentCount = from < to ? from * dedications.sectionCount : from, 0...parentCount ~= dividedCount
        else { return nil }
        isDividing = dividedCount < parentCount && (from < to || !dedications.all.isEmpty)
        (self.from, self.to, self.dividedCount) = isDividing ? (from, to, dividedCount) : (to, to, 0)
        self.dedications = dedications
    }

    package var shardCount: Int { to * dedications.sectionCount }
    package var isSeparating: Bool { isDividing && from == to }
    package var parentCount: Int { from < to ? from * dedications.sectionCount : from }
    /// The layout after the division.
    package var completed: ShardLayout { ShardLayout(to, dedications) }

    /// Greater for a newer layout: 16 bits each for the revision of `dedications`, `to`, `from` and the progress.
    package var number: UInt64 {
        let progress = isDividing || dedications.all.isEmpty ? dividedCount : from
        return UInt64(dedications.revision) << 48 | UInt64(to << 32 | from << 16 | progress)
    }

    /// Nil also if the number refers to another revision of the dedications.
    package init?(number: UInt64, _ dedications: Dedications = .none) {
        guard number >> 48 == dedications.revision else { return nil }
        self.init(
            from: Int(number >> 16 & 0xFFFF), to: Int(number >> 32 & 0xFFFF), dividedCount: Int(number & 0xFFFF),
            dedications)
    }

    package static func < (one: ShardLayout, other: ShardLayout) -> Bool { one.number < other.number }

    /// The shard that has a key.
    package func shard(of key: LeaderboardKey) -> Int { shard(ofHash: ShardMap.hash(of: key), project: key.project) }

    package func shard(ofHash hash: UInt64, project: String) -> Int {
        var child = Int(hash % UInt64(to))
        if dedications.revision > 0 { child = dedications.shard(in: dedications.section(of: project), residue: child) }
        return isDivided(child) ? child : parent(of: child)
    }

    /// A shard has the keys whose hashes leave its residue when divided by this. Nil if it has none yet.
    package func modulus(of shard: Int) -> Int? {
        guard shard < shardCount else { return nil }
        return isDivided(shard) ? to : parent(of: shard) == shard ? from : nil
    }

    /// Whether a shard has a share of the project's keys.
    package func shard(_ shard: Int, serves project: String) -> Bool {
        self.shard(ofHash: UInt64(dedications.position(of: shard).residue), project: project) == shard
    }

    /// How many separations a shard has been the parent of, or has inherited.
    package func separationCount(of shard: Int) -> Int {
        guard dedications.position(of: shard).section == 0 else { return 0 }
        return dedications.all.count - (isSeparating && !isDivided(shard) ? 1 : 0)
    }

    package var nextParent: Int { isSeparating ? dedications.shard(in: 0, residue: dividedCount) : dividedCount }

    /// How many parents are divided before a shard, or before its parent.
    package func turn(of shard: Int) -> Int {
        from == to ? dedications.position(of: shard).residue : shard % parentCount
    }

    /// The shard itself unless it is a child.
    package func parent(of shard: Int) -> Int {
        if from < to { return shard % parentCount }
        return isDividing && shard >= shardCount - to ? dedications.shard(in: 0, residue: turn(of: shard)) : shard
    }

    package func children(of shard: Int) -> [Int] {
        if from < to { return Array(stride(from: shard + parentCount, to: shardCount, by: parentCount)) }
        return isDividing ? [shardCount - to + turn(of: shard)] : []
    }

    private func isDivided(_ shard: Int) -> Bool { !isDividing || turn(of: shard) < dividedCount }
}

// u64 number, then the dedications.
extension ShardLayout: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.write(number)
        dedications.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        guard let layout = ShardLayout(number: try reader.read(), try Dedications(from: &reader)) else {
            throw .invalid("layout of shards")
        }
        self = layout
    }
}

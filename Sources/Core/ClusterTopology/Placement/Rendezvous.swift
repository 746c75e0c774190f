internal import Leaderboards
internal import Randomness

/// Weighted rendezvous hashing: for a shard, each node draws a number that depends only on the two, and the lowest
/// wins. So a new node takes shards from all others evenly, and a removed one leaves its shards to all others evenly.
///
/// The number is −log₂(u) / weight, with u a hash of node and shard in (0, 1]. It is exponentially distributed with the
/// weight as its rate, so the smallest belongs to each node in proportion to its weight (the *logarithmic method*).
/// Everything is computed in integers: all machines must agree on the order, and the `log` of two C libraries may
/// differ in its last bit.
enum Rendezvous {
    /// The cost of a shard at a node before its weight is applied: −log₂(u) in units of 2⁻³², 0 to 64 · 2³².
    static func cost(of shard: ShardID, at node: NodeID) -> UInt64 {
        (64 << 32) - logarithm(of: hash(shard, node) | 1)
    }

    /// Whether a node with `cost` and `weight` comes before another. Ties are broken by id.
    static func precedes(
        _ left: (cost: UInt64, weight: Int, id: NodeID), _ right: (cost: UInt64, weight: Int, id: NodeID)
    ) -> Bool {
        // left.cost / left.weight < right.cost / right.weight. Costs have 39 bits at most and weights 20.
        let leftShare = left.cost * UInt64(right.weight)
        let rightShare = right.cost * UInt64(left.weight)
        return leftShare == rightShare ? left.id < right.id : leftShare < rightShare
    }

    /// The places of nodes in the shard's order of preference, the best first.
    static func preference(of shard: ShardID, among nodes: [(id: NodeID, weight: Int, place: Int)]) -> [Int] {
        nodes.map { (cost: cost(of: shard, at: $0.id), node: $0) }.sorted { left, right in
            precedes((left.cost, left.node.weight, left.node.id), (right.cost, right.node.weight, right.node.id))
        }.map(\.node.place)
    }

    /// Nodes of different versions must agree, so this is never changed.
    static func hash(_ shard: ShardID, _ node: NodeID) -> UInt64 {
        let key = SplitMix64.mixed(UInt64(shard.number) &+ 0xD1B5_4A32_D192_ED03)
        return SplitMix64.mixed(SplitMix64.mixed(node.number &+ 0x9E37_79B9_7F4A_7C15) ^ key)
    }

    /// log₂ in units of 2⁻³², rounded down. Squaring the mantissa yields one bit of the logarithm at a time.
    static func logarithm(of value: UInt64) -> UInt64 {
        precondition(value > 0, "0 has no logarithm")
        let whole = UInt64(63 - value.leadingZeroBitCount)
        // In [1, 2), with 63 bits behind the point.
        var mantissa = value << UInt64(value.leadingZeroBitCount)
        var fraction: UInt64 = 0
        for _ in 0..<32 {
            let square = mantissa.multipliedFullWidth(by: mantissa)
            // In [1, 4), with 62 bits behind the point in the high word.
            let isTwoOrMore = square.high >> 63 == 1
            mantissa = isTwoOrMore ? square.high : square.high << 1 | square.low >> 63
            fraction = fraction << 1 | (isTwoOrMore ? 1 : 0)
        }
        return whole << 32 | fraction
    }
}

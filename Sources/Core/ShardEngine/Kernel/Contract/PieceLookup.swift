/// A component's request for pieces that only it can read.
package protocol PieceLookup: Hashable, Sendable {
    /// Whether the store must still have the pieces.
    func isCurrent(in shard: Shard) -> Bool
    /// Reads them, and returns what hands them to the shard. Blocks.
    func fetch(with loader: LeaderboardLoader) throws(LoadError) -> @Sendable (Shard) -> Void
}

package struct AnyPieceLookup: Hashable, Sendable {
    package let base: any PieceLookup

    package static func == (left: Self, right: Self) -> Bool { AnyHashable(left.base) == AnyHashable(right.base) }
    package func hash(into hasher: inout Hasher) { base.hash(into: &hasher) }
}

package import Leaderboards

/// The moves from one table to another, one for each shard whose owner changes.
package struct PlacementPlan: Hashable, Sendable {
    /// One shard's change of owner.
    package struct Move: Hashable, Sendable {
        package var shard: ShardID
        /// The node that hands the shard over. Nil if that node is gone or there was none: then the shard is taken
        /// over.
        package var from: NodeID?
        package var to: NodeID

        package init(shard: ShardID, from: NodeID?, to: NodeID) {
            self.shard = shard
            self.from = from
            self.to = to
        }
    }

    /// Shards without an owner come first, since clients can't write to them; then by number.
    package let moves: [Move]

    package init(from old: PlacementTable, to new: PlacementTable) { self.init(from: old.current, to: new) }

    /// - Parameter owners: the current owners
    package init(from owners: [ShardID: NodeID], to new: PlacementTable) {
        let present = Set(new.nodes.map(\.id))
        let moves = new.shards.ids.compactMap { shard -> Move? in
            guard let target = new.owner(of: shard) else { return nil }
            let source = owners[shard]
            guard source != target else { return nil }
            return Move(shard: shard, from: source.flatMap { present.contains($0) ? $0 : nil }, to: target)
        }
        self.moves = moves.filter { $0.from == nil } + moves.filter { $0.from != nil }
    }
}

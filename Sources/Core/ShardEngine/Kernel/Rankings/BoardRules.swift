import Leaderboards
import ShardModel
import RankTrees

/// Everything that determines the order of a board. Never changes for a board.
final class BoardRules: Sendable {
    let columns: [Column]
    let tie: TieRule
    let dimensionCount: Int
    /// Maximum sizes of tree nodes. Tests use small ones to split and merge them.
    let limits: RankForest.Limits
    let hasOneColumn: Bool
    let first: Column
    /// That of the first column.
    let coding: KeyCoding
    /// The place of a new entry among equals, if it follows from the tie rule without a comparison.
    let placement: RankForest.Placement?
    /// Whether entries store the time of their last change. Plain sorted sets don't need it, which saves memory.
    let keepsTimes: Bool
    /// Whether times decide between equal scores, instead of names.
    let ordersByTime: Bool
    /// Whether all ranks are different, so that an entry's index determines its rank.
    let ranksAreUnique: Bool
    /// Stored bytes counted for an entry without metadata.
    let entryBytes: Int

    init(_ definition: LeaderboardDefinition, limits: RankForest.Limits, keepsTimes: Bool = true) {
        columns = definition.columns
        tie = definition.tie
        dimensionCount = definition.dimensions.count
        self.limits = limits
        hasOneColumn = columns.count == 1
        first = columns[0]
        coding = first.coding
        self.keepsTimes = keepsTimes && !definition.isPlainSet
        ordersByTime = self.keepsTimes && tie != .member
        ranksAreUnique = !definition.sharesRanks
        entryBytes = StoredBytes.ofEntry(columns: columns.count, dimensions: dimensionCount)
        placement = !hasOneColumn || tie == .member ? nil : tie == .last ? .beforeEqual : .afterEqual
    }
}

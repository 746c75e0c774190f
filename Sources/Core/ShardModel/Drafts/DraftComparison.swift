package import Leaderboards

/// The effect of a draft: some places of a ranking, one after another, and where their users are in the draft.
package struct DraftComparison: Hashable, Sendable {
    package struct Move: Hashable, Sendable {
        package var user: [UInt8]
        package var before: Rank
        /// Nil if the draft doesn't have them.
        package var after: Rank?

        package init(user: [UInt8], before: Rank, after: Rank?) {
            self.user = user
            self.before = before
            self.after = after
        }

        /// How many places it is. Who isn't there any more has moved furthest.
        package var distance: Int { after.map { abs($0.number - before.number) } ?? .max }
    }

    /// A player whose place in a closed season would earn another reward.
    package struct RewardChange: Hashable, FieldCoded {
        package var user: [UInt8]
        package var before: String?
        package var after: String?
        package var hasClaimed: Bool

        package init(user: [UInt8], before: String?, after: String?, hasClaimed: Bool) {
            (self.user, self.before, self.after, self.hasClaimed) = (user, before, after, hasClaimed)
        }

        package static let layout = Layout(
            Self.init, .bytes(\.user), .optionalText(\.before), .optionalText(\.after), .flag(\.hasClaimed))
    }

    /// How many rows were compared, and how many of their users change places.
    package var count: Int
    package var movedCount: Int
    /// The greatest moves first, at most `moveCountMax`.
    package var moves: [Move]
    package var totalBefore: Int
    package var totalAfter: Int
    /// The first rows of both rankings. Only with the first part.
    package var firstBefore: [Entry]
    package var firstAfter: [Entry]
    /// Whether both rankings have the same entries, and no compared rank differs.
    package var isSame: Bool
    /// From the top of both rankings, at most `moveCountMax`.
    package var rewardChanges: [RewardChange] = []

    package static let moveCountMax = 20
    package static let firstCount = 10
    package static let rowCountMax = 1000
    /// How many rows are compared at most.
    package static let comparedCountMax = 100_000

    package init(
        count: Int, movedCount: Int, moves: [Move], totalBefore: Int, totalAfter: Int, firstBefore: [Entry] = [],
        firstAfter: [Entry] = [], isSame: Bool
    ) {
        self.count = count
        self.movedCount = movedCount
        self.moves = moves
        self.totalBefore = totalBefore
        self.totalAfter = totalAfter
        self.firstBefore = firstBefore
        self.firstAfter = firstAfter
        self.isSame = isSame
    }

    /// Adds the next part.
    package mutating func add(_ next: DraftComparison) {
        count += next.count
        movedCount += next.movedCount
        let further = next.rewardChanges.filter { !rewardChanges.contains($0) }
        rewardChanges = Array((rewardChanges + further).prefix(Self.moveCountMax))
        moves = Array((moves + next.moves).sorted { $0.distance > $1.distance }.prefix(Self.moveCountMax))
        (totalBefore, totalAfter, isSame) = (next.totalBefore, next.totalAfter, isSame && next.isSame)
    }
}

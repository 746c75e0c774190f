import Leaderboards
import RankTrees
import ShardModel

/// The clans of one board in order, each by the number of its dimension's value. Valid for one step of the shard.
struct ClanTable {
    let board: Board
    let dimension: Int
    private let ranking: GroupRanking

    /// Nil unless the season has a rule for the dimension.
    ///
    /// - Parameter slot: nil for all-time
    init?(of board: Board, by name: String, in slot: Leaderboard.SeasonSlot?, of leaderboard: Leaderboard) {
        guard let scoring = leaderboard.groupScoring(by: name, in: slot),
            let dimension = leaderboard.form.dimension(named: name.utf8)
        else { return nil }
        let slice = board.slices[dimension]
        ranking =
            slice.states.groups.flatMap { $0.scoring == scoring ? $0 : nil }
            ?? GroupRanking(scoring, of: slice, board.rules)
        slice.states.groups = ranking
        ranking.settle(in: slice, kept: leaderboard.keptSlotsByGroup(of: slice, slot)) {
            board.members.valueName($0, dimension: dimension)
        }
        (self.board, self.dimension) = (board, dimension)
    }

    var count: Int { ranking.order.totalCount }

    func clans(at places: Range<Int>) -> [UInt32] { ranking.groups(at: places) }

    /// Nil unless the player has an entry for a clan that is ranked.
    func clan(of user: [UInt8]) -> UInt32? {
        let clan = board.members.find(user).flatMap(board.slot).flatMap { board.slices[dimension].forest.tree(of: $0) }
        return clan.flatMap { ranking.order.tree(of: $0) == nil ? nil : $0 }
    }

    /// How many clans are listed before it.
    func index(of clan: UInt32) -> Int? {
        guard let tree = ranking.order.tree(of: clan), let index = ranking.order.rank(of: clan) else { return nil }
        return (0..<tree).reduce(index) { $0 + ranking.order.count(in: $1) }
    }

    func row(of clan: UInt32) -> GroupPage.Group? {
        guard let key = ranking.order.key(of: clan), let tree = ranking.order.tree(of: clan) else { return nil }
        return GroupPage.Group(
            rank: ranking.rank(ofKey: key, in: tree), name: board.members.valueName(clan, dimension: dimension),
            score: Score([ranking.column.value(ofBits: ranking.column.bits(ofKey: key))]),
            memberCount: board.slices[dimension].count(in: clan),
            countedCount: ranking.countedCount(of: clan, in: board.slices[dimension]))
    }
}

extension Leaderboard {
    fileprivate func keptSlotsByGroup(of slice: Ranking, _ slot: SeasonSlot?) -> [UInt32: [UInt32]] {
        guard let slot, slot.isClosed, let hidden = slice.hidden else { return [:] }
        var kept: [UInt32: [UInt32]] = [:]
        for group in 0..<UInt32(hidden.forest.treeCount) where hidden.forest.count(in: group) > 0 {
            let slots = keptSlots(in: group, of: slice, slot)
            if !slots.isEmpty { kept[group] = slots }
        }
        return kept
    }
}

import RankTrees

/// The levels of a leaderboard (see `LevelKey`), which also have entries of its members. Valid for one command.
package struct SetLevels {
    private let leaderboards: [Leaderboard]
    /// By member. Only if that is cheaper than looking for each of the command's members in each level.
    private var index: [[UInt8]: [Leaderboard]]?
    /// How many seasons the whole has closed before its levels. A removal closes them first.
    package private(set) var laggingSeasonCount = 0

    init(_ leaderboards: [Leaderboard], of whole: Leaderboard, lookupCount: Int) {
        self.leaderboards = leaderboards
        var slotCount = 0
        for level in leaderboards {
            slotCount += level.members.table.slotCapacity
            laggingSeasonCount += whole.laggingSeasons(of: level).count
        }
        guard lookupCount * leaderboards.count > 8 * slotCount else { return }
        var index: [[UInt8]: [Leaderboard]] = [:]
        for level in leaderboards {
            for member in 0..<UInt32(level.members.table.slotCapacity) where level.members.table.contains(member) {
                index[level.members.name(of: member), default: []].append(level)
            }
        }
        self.index = index
    }

    /// Number of levels that have a member.
    package func count(with member: UnsafeRawBufferPointer) -> Int {
        candidates(for: member).count { $0.members.table.find(member) != nil }
    }

    /// Includes all levels that have a member.
    func candidates(for member: UnsafeRawBufferPointer) -> [Leaderboard] {
        guard let index else { return leaderboards }
        return index[Array(member)] ?? []
    }
}

import RankTrees

/// The parts of a leaderboard (see `LeaderboardPart`), which also have entries of its members. Valid for one command.
package struct SetParts {
    private let leaderboards: [Leaderboard]
    /// By member. Only if that is cheaper than looking for each of the command's members in each part.
    private var index: [[UInt8]: [Leaderboard]]?
    /// How many seasons the whole has closed before its parts. A removal closes them first.
    package private(set) var laggingSeasonCount = 0

    init(_ leaderboards: [Leaderboard], of whole: Leaderboard, lookupCount: Int) {
        self.leaderboards = leaderboards
        var slotCount = 0
        for part in leaderboards {
            slotCount += part.members.table.slotCapacity
            laggingSeasonCount += whole.laggingSeasons(of: part).count
        }
        guard lookupCount * leaderboards.count > 8 * slotCount else { return }
        var index: [[UInt8]: [Leaderboard]] = [:]
        for part in leaderboards {
            for member in 0..<UInt32(part.members.table.slotCapacity) where part.members.table.contains(member) {
                index[part.members.name(of: member), default: []].append(part)
            }
        }
        self.index = index
    }

    /// Number of parts that have a member.
    package func count(with member: UnsafeRawBufferPointer) -> Int {
        candidates(for: member).count { $0.members.table.find(member) != nil }
    }

    /// Includes all parts that have a member.
    func candidates(for member: UnsafeRawBufferPointer) -> [Leaderboard] {
        guard let index else { return leaderboards }
        return index[Array(member)] ?? []
    }
}

import RankTrees

/// The parts of a leaderboard (see `LeaderboardPart`), which also have entries of its members. Valid for one command.
package struct SetParts {
    private let leaderboards: [Leaderboard]
    /// By member. Only if that is cheaper than looking for each of the command's members in each part.
    private var index: [[UInt8]: [Leaderboard]]?

    init(_ leaderboards: [Leaderboard], lookupCount: Int) {
        self.leaderboards = leaderboards
        let slotCount = leaderboards.reduce(0) { $0 + $1.members.table.slotCapacity }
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

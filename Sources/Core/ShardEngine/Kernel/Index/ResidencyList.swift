import DequeModule
import Leaderboards
import ShardModel

/// Tracks which leaderboards of a shard need a *look*: those that were unfolded, added or changed since the last one.
/// The memory of all others is known as a sum, so that no call has to visit every leaderboard.
///
/// A look folds the leaderboard if it's small, and measures its memory.
/// Invariant: the list contains every small leaderboard that isn't folded, and every one that may take more memory than
/// its `countedBytes`.
final class ResidencyList {
    private var listed = Deque<Leaderboard>()
    /// Also listed, but never pushed out by others, because a level select reads a hundred in turn.
    private var levels: [Leaderboard] = []
    /// Memory of all leaderboards at the time of their last look.
    private(set) var countedBytes = 0
    /// Before that, nothing is due in unlisted leaderboards; nil if unknown.
    var dueBound: Timestamp?
    var dueQueue = DueQueue()
    /// Counts calls of `Shard.beginStep`.
    var stepNumber: UInt64 = 0

    /// Number of leaderboards that stay unfolded even in a busy shard. Small, because there are hundreds of shards, but
    /// enough for those in use.
    private static let awakeMax = 16
    /// Further levels take turns like other leaderboards.
    private static let levelCountMax = 256

    /// Adds a leaderboard that is in use. If the list is too long, looks at the first ones.
    func enter(_ leaderboard: Leaderboard) {
        leaderboard.isListed = true
        if leaderboard.kind == .level, levels.count < Self.levelCountMax { return levels.append(leaderboard) }
        listed.append(leaderboard)
        // Two for each new one, because some are still referenced and stay in the list.
        for _ in 0..<2 where listed.count > Self.awakeMax { lookAtFirst() }
    }

    /// Looks at all large leaderboards, and at small ones that haven't been used since `time`.
    func lookAtUnused(since time: Timestamp) {
        for level in exchange(&levels, with: []) {
            let isKept = !level.hasLeft && level.lastUse > time && level.isSmall
            if isKept { levels.append(level) } else { listed.append(level) }
        }
        for _ in 0..<listed.count {
            guard let first = listed.first else { return }
            if first.lastUse > time, first.isSmall {
                listed.removeFirst()
                listed.append(first)
            } else {
                lookAtFirst()
            }
        }
    }

    private func lookAtFirst() {
        guard let leaderboard = listed.popFirst() else { return }
        leaderboard.isListed = false
        // Deleted or evicted.
        if leaderboard.hasLeft { return }
        if leaderboard.isSmall, !leaderboard.rest() {
            leaderboard.isListed = true
            return listed.append(leaderboard)
        }
        let bytes = leaderboard.memoryBytes
        countedBytes += bytes - leaderboard.countedBytes
        leaderboard.countedBytes = bytes
        lowerDueBound(to: leaderboard.nextDueInMemory)
    }

    private func lowerDueBound(to due: Timestamp?) {
        guard let due else { return }
        dueBound = dueBound.map { min($0, due) }
        dueQueue.note(due)
    }

    /// Removes a leaderboard from the shard's memory.
    func leave(_ leaderboard: Leaderboard) {
        leaderboard.hasLeft = true
        countedBytes -= leaderboard.countedBytes
        leaderboard.countedBytes = 0
        // Due work of an evicted leaderboard must still be done on time.
        lowerDueBound(to: leaderboard.nextDue)
    }

    /// Current memory of all leaderboards.
    var memoryBytes: Int {
        var bytes = countedBytes
        for board in listed where !board.hasLeft { bytes += board.memoryBytes - board.countedBytes }
        for level in levels where !level.hasLeft { bytes += level.memoryBytes - level.countedBytes }
        return bytes
    }

    func contains(where isSought: (Leaderboard) -> Bool) -> Bool {
        listed.contains { !$0.hasLeft && isSought($0) } || levels.contains { !$0.hasLeft && isSought($0) }
    }
}

extension Leaderboard {
    /// Adds the leaderboard to a shard, which counts it towards its project.
    func join(_ account: UsageAccount) {
        self.account = account
        // The numbers were those of another shard.
        awake?.members.levels = nil
        dropDerived()
        share(account.shared(form))
        enlist()
    }

    /// Lists the leaderboard for a look, because it's in use or its memory has changed.
    func enlist() {
        if !isListed { account?.residents.enter(self) }
    }
}

internal import Leaderboards
import NodeCalls
internal import ShardEngine
internal import Synchronization

/// Joint work that waits outside the rounds: for its project's turn, for held keys, for the disk or for the log.
final class JointDelay: Sendable {
    private let entry: JointQueue.Entry
    private let queue: JointQueue
    private let pendingCount = Atomic(0)

    init(_ entry: JointQueue.Entry, returningTo queue: JointQueue) {
        var entry = entry
        entry.delayCount += 1
        self.entry = entry
        self.queue = queue
    }

    func wait(for parts: [(part: any JointPart, actor: ShardActor)]) {
        pendingCount.store(parts.count, ordering: .relaxed)
        for (part, actor) in parts { actor.enqueue(StandIn(for: part, self), at: part.place) }
    }

    /// Waits for everything that the part would wait for, and runs nothing.
    private final class StandIn: ShardWork {
        private let part: any JointPart
        private let delay: JointDelay

        init(for part: any JointPart, _ delay: JointDelay) {
            self.part = part
            self.delay = delay
        }

        var project: String { part.project }
        var cost: Int { part.cost }
        var isChanging: Bool { false }

        func touches(_ isMeant: (LeaderboardKey) -> Bool) -> Bool { part.touches(isMeant) }
        func missing(in shard: Shard) -> [MissingPiece] { part.missing(in: shard) }
        func run(_ step: ShardStep, into record: inout RecordBuilder) {}

        /// The next round finds out whether a failure lasts.
        func finish(_ result: Result<LogPosition, ServiceError>) {
            guard delay.pendingCount.subtract(1, ordering: .acquiringAndReleasing).newValue == 0 else { return }
            delay.queue.add(delay.entry)
        }
    }
}

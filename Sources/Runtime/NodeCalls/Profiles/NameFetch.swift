package import Leaderboards
package import NIOCore
package import ShardEngine
package import ShardModel

/// A reader that waits for a `NameFetch`.
package protocol NameReader: AnyObject {
    /// The fetch succeeded, failed or timed out. `addCachedNames` tells which names are known now.
    func fetchDidEnd()
}

/// Fills the name cache from a roster on this node, without a task. It serves one reader at a time.
///
/// Sendable because the shard accesses only `question`, `key` and `lookup`, which the event loop leaves alone meanwhile.
package final class NameFetch: ShardWork, Deliverable, @unchecked Sendable {
    private let directory: NameDirectory
    private let eventLoop: any EventLoop
    /// Set until the shard has finished, even if the reader has stopped waiting.
    private var question: NamesQuestion!
    private var key = LeaderboardKey(project: "", id: "")
    private var lookup: NameLookup?
    private var reader: (any NameReader)?
    private var askedAt = Duration.zero
    private var deadline = NIODeadline.distantPast
    private var hasTimer = false

    package init(_ directory: NameDirectory, on eventLoop: any EventLoop) {
        self.directory = directory
        self.eventLoop = eventLoop
    }

    /// Returns false, and doesn't call the reader, if `NameDirectory.named` must be awaited instead.
    package func start(
        _ entries: [Entry], roster: LeaderboardKey, at shard: (any SortedSetService, ShardPlace),
        for reader: any NameReader
    ) -> Bool {
        guard question == nil, let missing = directory.question(about: entries, in: roster.project) else {
            return false
        }
        (question, key, self.reader) = (missing, roster, reader)
        (askedAt, deadline) = (directory.clock.uptime(), eventLoop.now + TimeAmount(NameDirectory.patience))
        if !hasTimer { watchDeadline() }
        shard.0.enqueue(self, at: shard.1)
        return true
    }

    /// One timer serves many fetches, which is cheaper than setting and cancelling one for each.
    private func watchDeadline() {
        hasTimer = reader != nil && eventLoop.now < deadline
        if hasTimer {
            eventLoop.scheduleTask(deadline: deadline) { self.watchDeadline() }
        } else if let reader = reader.take() {
            directory.noteFailure(of: project)
            reader.fetchDidEnd()
        }
    }

    package var project: String { key.project }
    package var cost: Int { question.cost }
    package var isChanging: Bool { false }
    package var isForOwner: Bool { true }
    package var looksAt: LeaderboardKey? { key }

    package func missing(in shard: Shard) -> [MissingPiece] {
        shard.missing(for: key, BoardSelector(), now: directory.clock.now())
    }

    package func run(_ step: ShardStep, into record: inout RecordBuilder) {
        lookup = try? question.answer(from: step.shard, at: directory.clock.now())
    }

    package func finish(_ result: Result<LogPosition, ServiceError>) {
        if case .failure = result { lookup = nil }
        if eventLoop.inEventLoop { deliver() } else { Courier.send(self, to: eventLoop) }
    }

    package func deliver() {
        if let lookup { directory.learn(lookup, from: question, at: askedAt) }
        (question, lookup) = (nil, nil)
        reader.take()?.fetchDidEnd()
    }
}

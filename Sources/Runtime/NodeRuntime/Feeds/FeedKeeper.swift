internal import EventHistories
internal import Leaderboards
internal import Logging
import NodeCalls
internal import Randomness
internal import ShardModel
internal import StoragePorts
internal import Synchronization

/// Brings the events of a node's shards to a reader, such as the history.
///
/// It reads the log, never the shards, whose memory is ahead of what is durable. Each round reads to the end of the
/// log. If that takes too long, it defers the heaviest projects' scores, and drains those between rounds
/// (docs/internals/events.md).
final class FeedKeeper: Sendable {
    let feed: NodeFeed
    let environment: ShardEnvironment
    let hold: LogHold
    /// New records of a shared log.
    let inbox = FeedInbox()
    let spool: FeedSpool?
    let bookmarks: FeedBookmarks
    private let stored = Mutex<[ShardID: (place: ShardPoint, boards: FeedBoards)]>([:])
    private let backlogs = Mutex<[FeedBacklog]>([])
    private let problem = Mutex<String?>(nil)
    /// The reader has everything that was durable at this uptime, apart from backlogs.
    private let caughtUp: Mutex<Duration>

    init(_ feed: NodeFeed, environment: ShardEnvironment) {
        self.feed = feed
        self.environment = environment
        spool = feed.spool.map { FeedSpool($0, environment) }
        bookmarks = FeedBookmarks(feed.bookmarks, environment)
        caughtUp = Mutex(environment.clock.uptime())
        hold = LogHold(
            byteCountMax: feed.heldBytesMax, isDiskNearlyFull: feed.isDiskNearlyFull, logger: environment.logger)
    }

    /// The time between the starts of two rounds, unless there is more to do. Few large transactions are cheapest.
    private static let pause = Duration.milliseconds(250)
    /// The first and the longest wait after a failure.
    private static let patience: ClosedRange<Duration> = .seconds(1) ... .seconds(4)

    /// Stores where a new reader begins, before the node takes commands. Any later, a checkpoint could come first, and
    /// the reader would skip the events that it covers.
    func storeStartingPoints() async {
        await bookmarks.open()
        do {
            let places = try await feed.reader.places()
            remember(places.shards)
            if let log = environment.ownership?.log(of: ShardID(0)) {
                // Once a cluster runs, only a shard's owner is sure to have its checkpoint.
                guard places.shards.isEmpty, try await log.tail(of: ShardID(0)) == nil else { return }
            }
            _ = try await shards(at: places)
        } catch {
            // Until the place is known, the whole log counts as waiting.
            if environment.ownership == nil { hold.move(to: await environment.log.firstPosition(), backlog: nil) }
            environment.logger.notice("can't store the history's starting point, will retry: \(error)")
        }
    }

    /// Runs until cancelled.
    func run() async { try? await DedicatedThread.run { await self.readRounds() } }

    private func readRounds() async {
        var backoff = Backoff(Self.patience)
        let (rounds, clock) = (environment.rounds.feed, environment.clock)
        while !Task.isCancelled {
            var round = rounds.begin()
            do throws(FeedError) {
                _ = try await spool?.deliver(to: self)
                let lossCount = feed.lossCount()
                var reading = try await begin()
                var isFirst = true
                while !Task.isCancelled, feed.lossCount() == lossCount {
                    let begun = environment.clock.uptime()
                    if round == nil { round = rounds.begin() }
                    try await reading.readToEnd(isAwaited: round != nil)
                    if reading.problem == nil { caughtUp.withLock { $0 = begun } }
                    let hasMore = try await reading.drainBacklogs()
                    note(reading.problem ?? reading.drain.problem)
                    backoff.reset()
                    if exchange(&isFirst, with: false) { await bookmarks.removeFile() }
                    round.take()?.end(leaving: reading.pending)
                    let rest = begun + Self.pause - environment.clock.uptime()
                    // A whole interval ends on the next tick, which is when an idle feed's rest would end.
                    let pause = rest > Self.pause * 0.9 ? Self.pause : rest
                    if !hasMore, rest > .zero { try? await rounds.pause(for: pause, on: clock) }
                    // The places have moved, so the reading starts again.
                    if try await spool?.deliver(to: self) == true { break }
                }
                round?.end(leaving: [PendingWork(failure: "the history has lost events")])
            } catch {
                if Task.isCancelled { return }
                await bookmarks.save(storedShards)
                note(error.reason)
                round?.end(leaving: [PendingWork(failure: error.reason)])
                let jitter = Double(environment.clock.randomNumber()) / Double(UInt64.max)
                try? await rounds.pause(for: backoff.next(jitter: jitter), on: clock)
            }
        }
    }

    private func begin() async throws(FeedError) -> any FeedReading {
        guard let ownership = environment.ownership else { return try await OwnFeedReading(self) }
        return SharedFeedReading(self, ownership)
    }

    // MARK: For readings

    func makeLoad() -> FeedLoad { FeedLoad(scoreCountMax: feed.roundScoreCountMax, at: environment.clock.uptime()) }

    /// Continues shards at their stored places, with their backlogs.
    func resume(_ places: [ShardID: ShardPoint]) async throws(FeedError) -> [ShardID: FeedShard] {
        remember(places)
        var shards = places.mapValues { FeedShard(place: $0) }
        for (id, backlogs) in Dictionary(grouping: try await feed.reader.backlogs(), by: \.shard) {
            guard let place = places[id] else { continue }
            let notes = try await feed.reader.backlogNotes(of: id)
            shards[id]?.backlogs = ShardBacklogs(backlogs, notes, at: place)
        }
        return shards
    }

    /// Where the reader begins with a shard that it doesn't know: after its bookmark or newest checkpoint. If it has
    /// lost the shard, it begins at the first record, or else gets a gap.
    func beginning(of id: ShardID) async throws(FeedError) -> FeedShard {
        guard feed.hasForgotten(id) else { return FeedShard(beginningAt: try await bookmarks.foundation(of: id)) }
        if try await hasAllRecords(of: id) { return FeedShard(beginningAt: FeedFoundation()) }
        await bookmarks.save(storedShards)
        let shard = FeedShard(afterLossUpTo: try await bookmarks.foundation(of: id))
        tell(of: shard, id)
        return shard
    }

    private func hasAllRecords(of id: ShardID) async throws(FeedError) -> Bool {
        let start = await environment.log(of: id).firstPosition()
        if environment.ownership == nil, start != .start { return false }
        do throws(ReadError) {
            var records = try await environment.records(of: id, from: start)
            guard let first = try await records?.next()?.first else { return false }
            return FeedShard(place: .start).fit(first) == .next
        } catch {
            if case .failed = error { throw error.forReaders }
            return false
        }
    }

    /// Continues the shards that the reader knows, and stores where it begins with the others.
    func shards(at places: FeedPlaces) async throws(FeedError) -> [ShardID: FeedShard] {
        var shards = try await resume(places.shards)
        var parts: [FeedPart] = []
        var boardCount = 0
        for number in 0..<environment.configuration.shardCount {
            let id = ShardID(UInt16(number))
            guard shards[id] == nil else { continue }
            var shard = try await beginning(of: id)
            boardCount += shard.changedBoardCount
            parts.append(shard.takePart(of: id))
            shards[id] = shard
            if boardCount >= FeedBatch.boardCountMax {
                try await store(parts, upTo: nil)
                (parts, boardCount) = ([], 0)
            }
        }
        if !parts.isEmpty { try await store(parts, upTo: nil) }
        return shards
    }

    /// Stores what was read of shards. Returns those of which another node has stored something first.
    func store(_ shards: inout [ShardID: FeedShard], upTo end: LogPosition?) async throws(FeedError) -> [ShardID] {
        var parts: [FeedPart] = []
        for id in shards.keys.sorted() where shards[id]!.canBeStored { parts.append(shards[id]!.takePart(of: id)) }
        if parts.isEmpty { return [] }
        let taken = try await store(parts, upTo: end)
        for part in parts where taken.contains(part.shard) {
            let boards = shards[part.shard]!.boards
            stored.withLock { $0[part.shard] = (part.place, boards) }
            for gap in part.scoreGaps {
                let records = "records \(gap.records.lowerBound) to \(gap.records.upperBound) of shard \(part.shard)"
                let missing = gap.project.map { "scores of project \($0)" } ?? "operations that can't be decoded"
                environment.logger.error("the history has a gap: \(missing) in \(records)")
            }
        }
        return parts.map(\.shard).filter { !taken.contains($0) }
    }

    /// Stores parts, all of them if the whole log up to `end` was read.
    @discardableResult
    private func store(_ parts: [FeedPart], upTo end: LogPosition?) async throws(FeedError) -> Set<ShardID> {
        if feed.mustNotWrite() { throw .unavailable("its disk is nearly full, and scores need the rest") }
        let taken = try await feed.reader.take(parts, upTo: end, at: environment.clock.now())
        if environment.ownership == nil, taken.count != parts.count {
            throw .failed("another process has stored events of this node")
        }
        return taken
    }

    /// Logs the shard's gap in the history, if it has one.
    func tell(of shard: FeedShard, _ id: ShardID) {
        guard let gap = shard.gap else { return }
        let records = "\(gap.records.lowerBound) to \(gap.records.upperBound)"
        environment.logger.error(
            "the history has a gap: records \(records) of shard \(id) \(gap.reason == .cut ? "were cut" : "have other contents")"
        )
    }

    // MARK: Status

    /// The last known places, with some leaderboards as of there, for use while the database is down.
    var storedShards: [ShardID: (place: ShardPoint, boards: FeedBoards)] { stored.withLock { $0 } }

    func remember(_ places: [ShardID: ShardPoint]) {
        stored.withLock { stored in
            for (id, place) in places where stored[id]?.place != place { stored[id] = (place, FeedBoards()) }
        }
    }

    /// The backlogs of all nodes, as last seen.
    var knownBacklogs: [FeedBacklog] {
        get { backlogs.withLock { $0 } }
        set { backlogs.withLock { $0 = newValue } }
    }

    var sharedLag: Duration { environment.clock.uptime() - caughtUp.withLock { $0 } }

    /// Logs each new problem once, and its end.
    private func note(_ reason: String?) {
        let last = problem.withLock { exchange(&$0, with: reason) }
        guard reason != last else { return }
        if let reason {
            environment.logger.warning("can't write to the history; will retry: \(reason)")
        } else if last != nil {
            environment.logger.notice("writing to the history has resumed")
        }
    }

    func status() async -> FeedStatus {
        let problem = problem.withLock { $0 }
        guard environment.ownership == nil else { return FeedStatus(problem: problem) }
        return FeedStatus(
            waitingBytes: hold.waitingBytes(end: await environment.log.end), heldBytesMax: hold.byteCountMax,
            problem: problem)
    }
}

extension CommitLog {
    /// The position of the last record.
    var end: LogPosition {
        get async { await lastPositions().values.max() ?? .start }
    }
}

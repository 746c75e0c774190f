internal import CommitLogs
internal import Feeds
internal import Leaderboards
internal import LogRecords
internal import Logging
import NodeCalls
internal import Randomness
internal import ShardModel
internal import Synchronization

/// Brings the events of a node's shards to a reader, such as the history.
///
/// It reads the log, never the shards, whose memory is ahead of what is durable. Nobody waits for it, and it leaves
/// processor and disk to commands: while they come, it rests for longer than it works.
final class FeedKeeper: Sendable {
    let feed: NodeFeed
    let environment: ShardEnvironment
    let hold: LogHold
    /// New records of a shared log.
    let inbox = FeedInbox()
    private let problem = Mutex<String?>(nil)
    /// The reader has everything that was durable at this uptime.
    private let caughtUp: Mutex<Duration>

    init(_ feed: NodeFeed, environment: ShardEnvironment) {
        self.feed = feed
        self.environment = environment
        caughtUp = Mutex(environment.clock.uptime())
        hold = LogHold(
            byteCountMax: feed.heldBytesMax, isDiskNearlyFull: feed.isDiskNearlyFull, logger: environment.logger)
    }

    /// How long to wait at the end of the log.
    private static let pause = Duration.milliseconds(250)
    /// The first and the longest wait after a failure.
    private static let patience: ClosedRange<Duration> = .seconds(1) ... .seconds(60)

    /// Stores where a new reader begins, before the node takes commands. Any later, a checkpoint could come first, and
    /// the reader would skip the events that it covers.
    func storeStartingPoints() async {
        do {
            let places = try await feed.reader.places()
            if let log = environment.ownership?.log(of: ShardID(0)) {
                // Once a cluster runs, only a shard's owner is sure to have its checkpoint.
                guard places.shards.isEmpty, try await log.tail(of: ShardID(0)) == nil else { return }
            }
            _ = try await shards(at: places)
        } catch {
            environment.logger.notice("can't store the history's starting point, will retry: \(error)")
        }
    }

    /// Runs until cancelled.
    func run() async {
        var backoff = Backoff(Self.patience)
        while !Task.isCancelled {
            do throws(FeedError) {
                var reading = try await begin()
                while !Task.isCancelled {
                    let begun = environment.clock.uptime()
                    try await reading.readToEnd()
                    if reading.problem == nil { caughtUp.withLock { $0 = begun } }
                    note(reading.problem)
                    backoff.reset()
                    try? await environment.clock.sleep(for: Self.pause)
                }
            } catch {
                if Task.isCancelled { return }
                note(error.reason)
                let jitter = Double(environment.clock.randomNumber()) / Double(UInt64.max)
                try? await environment.clock.sleep(for: backoff.next(jitter: jitter))
            }
        }
    }

    private func begin() async throws(FeedError) -> any FeedReading {
        guard let ownership = environment.ownership else { return try await OwnFeedReading(self) }
        return SharedFeedReading(self, ownership)
    }

    // MARK: For readings

    /// Lets the reader begin behind the newest checkpoint of each shard that it doesn't know, or at the shard's first
    /// record if there is none.
    func shards(at places: FeedPlaces) async throws(FeedError) -> [ShardID: FeedShard] {
        var shards = places.shards.mapValues { FeedShard(place: $0) }
        var parts: [FeedPart] = []
        var boardCount = 0
        for number in 0..<environment.configuration.shardCount {
            let id = ShardID(UInt16(number))
            guard shards[id] == nil else { continue }
            var shard = FeedShard(beginningAt: try await .newest(of: id, environment))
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

    /// Stores parts, all of them if the whole log up to `end` was read.
    @discardableResult
    func store(_ parts: [FeedPart], upTo end: LogPosition?) async throws(FeedError) -> Set<ShardID> {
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

    var lag: Duration { environment.clock.uptime() - caughtUp.withLock { $0 } }

    /// Logs each new problem once, and its end.
    private func note(_ reason: String?) {
        let last = problem.withLock { problem in
            defer { problem = reason }
            return problem
        }
        guard reason != last else { return }
        if let reason {
            environment.logger.warning("the history waits: \(reason)")
        } else if last != nil {
            environment.logger.notice("the history goes on")
        }
    }

    func status() async -> FeedStatus {
        let problem = problem.withLock { $0 }
        guard environment.ownership == nil else { return FeedStatus(problem: problem) }
        return FeedStatus(
            waitingBytes: hold.waitingBytes(end: await environment.log.end), heldBytesMax: hold.byteCountMax,
            problem: problem)
    }

    /// How many records of a shared log the reader hasn't taken. Nil if it can't be asked.
    ///
    /// - Parameter ends: the number of each shard's last record
    func waitingRecords(before ends: [ShardID: UInt64]) async -> UInt64? {
        guard let places = try? await feed.reader.places().shards else { return nil }
        return ends.reduce(0) { count, end in
            let taken = places[end.key]?.number ?? 0
            return count + (end.value > taken ? end.value - taken : 0)
        }
    }

    /// The reader as a consumer of each shard's log. The reader has no name among a log's consumers, since its place is
    /// in its own database.
    func needs() async -> [LogConsumer] {
        do throws(FeedError) {
            return try await feed.reader.places().shards.map { id, place in
                LogConsumer("history", shards: [id], floor: LogPosition(place.position.value + 1))
            }
        } catch {
            return [LogConsumer("history", floor: nil)]
        }
    }
}

extension CommitLog {
    /// The position of the last record.
    var end: LogPosition {
        get async { await lastPositions().values.max() ?? .start }
    }
}

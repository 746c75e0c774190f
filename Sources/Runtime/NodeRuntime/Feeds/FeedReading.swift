internal import CommitLogs
internal import Feeds
internal import Leaderboards
internal import LogRecords
internal import Logging
import NodeCalls
internal import ShardModel

/// Reads a node's records, starting at the places that the reader has stored.
protocol FeedReading: Sendable {
    /// Takes everything that is durable now.
    mutating func readToEnd() async throws(FeedError)

    /// Why a shard was left out.
    var problem: String? { get }
}

/// How much the reader takes at once.
enum FeedBatch {
    /// How many events one transaction stores.
    static let eventCountMax = 5000
    /// How many leaderboards one transaction stores, if they are all new to the reader.
    static let boardCountMax = 10_000
    /// Places without events are stored this often.
    static let placesInterval = Duration.seconds(10)
}

/// Reads the log of a standalone node.
struct OwnFeedReading: FeedReading {
    /// The rest after work, as a multiple of it, while commands come: a ninth of one core is for the reader.
    private static let restFactor = 8
    /// In a flood the reader falls behind anyway, and the time that it takes is lost to commands.
    private static let flood = (bytesPerSecond: 1_048_576.0, restFactor: 32)
    private static let restMax = Duration.seconds(2)
    /// How many events one transaction stores while commands come: durable scores wait for the same disk.
    private static let busyEventCountMax = 1000
    /// Below this growth of the log the node counts as idle: a node without requests writes a little, too.
    private static let busyBytesPerSecond = 4096.0

    private let keeper: FeedKeeper
    private var shards: [ShardID: FeedShard] = [:]
    /// Everything before was read.
    private var position: LogPosition
    private var eventCount = 0
    private var eventCountMax = FeedBatch.eventCountMax
    private var lastStored: Duration
    /// The log's end when the reader looked last.
    private var lastEnd = LogPosition.start
    private var lastLook: Duration
    private var workSince: Duration

    private var environment: ShardEnvironment { keeper.environment }

    init(_ keeper: FeedKeeper) async throws(FeedError) {
        self.keeper = keeper
        position = await keeper.environment.log.firstPosition()
        lastStored = keeper.environment.clock.uptime()
        workSince = lastStored
        lastLook = lastStored
        let places = try await keeper.feed.reader.places()
        shards = try await keeper.shards(at: places)
        let known = places.end ?? places.shards.values.map(\.position).min() ?? .start
        // A log that ends earlier is another one, as after a restore. Its records show what is missing.
        if known.value <= (await environment.log.end).value + 1 { position = max(position, known) }
        try await leaveOtherHistories()
        keeper.hold.move(to: position)
    }

    /// All shards share one position, so none is left out.
    var problem: String? { nil }

    mutating func readToEnd() async throws(FeedError) {
        workSince = environment.clock.uptime()
        let entries: any LogEntries
        do throws(ReadError) {
            entries = try await environment.log.entries(from: position)
        } catch .truncated(let first) {
            // If a record is missing, it shows in the next one of its shard.
            position = first
            return
        } catch {
            throw error.forReaders
        }
        var iterator = entries.makeRecoveryIterator()
        while !Task.isCancelled {
            let batch: [LogEntry]?
            do throws(ReadError) { batch = try await iterator.next() } catch { throw error.forReaders }
            guard let batch else { break }
            for entry in batch {
                try await take(entry)
                position = LogPosition(entry.position.value + 1)
                if eventCount >= eventCountMax { try await store() }
            }
        }
        let isDue = environment.clock.uptime() - lastStored >= FeedBatch.placesInterval
        if eventCount > 0 || isDue || shards.values.contains(where: \.hasNews) { try await store() }
    }

    private mutating func take(_ entry: LogEntry) async throws(FeedError) {
        let id = entry.record.shard
        guard var shard = shards.removeValue(forKey: id) else { return }
        defer { shards[id] = shard }
        if shard.fit(entry) == .broken {
            shard.beginAgain(at: try await .newest(of: id, environment))
            keeper.tell(of: shard, id)
        }
        // Skips records that the checkpoint includes.
        guard shard.fit(entry) == .next else { return }
        eventCount += try await shard.take(entry, for: keeper.feed)
    }

    /// Stores what was read since the last time.
    private mutating func store() async throws(FeedError) {
        var parts: [FeedPart] = []
        for id in shards.keys.sorted() where shards[id]!.canBeStored { parts.append(shards[id]!.takePart(of: id)) }
        lastStored = environment.clock.uptime()
        if parts.isEmpty { return }
        try await keeper.store(parts, upTo: position)
        eventCount = 0
        keeper.hold.move(to: position)
        await rest()
    }

    /// Leaves processor and disk to commands, if there are any.
    private mutating func rest() async {
        let now = environment.clock.uptime()
        let end = await environment.log.end
        let growth = (Double(end.value) - Double(lastEnd.value)) / max((now - lastLook) / .seconds(1), 0.1)
        let isBusy = growth > Self.busyBytesPerSecond
        eventCountMax = isBusy ? Self.busyEventCountMax : FeedBatch.eventCountMax
        if isBusy {
            let factor = growth > Self.flood.bytesPerSecond ? Self.flood.restFactor : Self.restFactor
            try? await environment.clock.sleep(for: min((now - workSince) * factor, Self.restMax))
        }
        (lastEnd, lastLook) = (end, now)
        workSince = environment.clock.uptime()
    }

    /// Begins again with shards of which the reader has taken more than there is, as after a restore.
    private mutating func leaveOtherHistories() async throws(FeedError) {
        let ends = await environment.log.lastPositions()
        for id in shards.keys.sorted() where ends[id] ?? .start < shards[id]!.latest.position {
            let foundation = try await FeedFoundation.newest(of: id, environment)
            guard foundation.place.number < shards[id]!.latest.number else { continue }
            shards[id]!.beginAgain(at: foundation)
            keeper.tell(of: shards[id]!, id)
        }
    }
}

extension ReadError {
    var forReaders: FeedError { .unavailable("the log can't be read: \(self)") }
}

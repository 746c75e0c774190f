internal import EventHistories
internal import Leaderboards
internal import Logging
import NodeCalls
internal import ShardModel
internal import StoragePorts

/// Reads a node's records, starting at the places that the reader has stored.
protocol FeedReading: Sendable {
    /// Takes everything that is durable now.
    ///
    /// - Parameter isAwaited: whether somebody waits for `pending`
    mutating func readToEnd(isAwaited: Bool) async throws(FeedError)

    /// Stores some deferred scores. Returns whether more can be stored at once.
    mutating func drainBacklogs() async throws(FeedError) -> Bool

    var drain: BacklogDrain { get }

    /// Why a shard was left out.
    var problem: String? { get }

    /// What the last round hasn't stored.
    var pending: [PendingWork] { get }
}

extension [ShardID: FeedShard] {
    var pendingBacklogs: [PendingWork] {
        Set(values.flatMap(\.backlogs.open.values).map(\.project)).map {
            PendingWork(project: $0, "scores wait in a backlog")
        }
    }
}

/// How much the reader takes at once.
enum FeedBatch {
    /// How many events one transaction stores.
    static let eventCountMax = 5000
    /// How many leaderboards one transaction stores, if they are all new to the reader.
    static let boardCountMax = 10_000
    /// Places without events are stored this often.
    static let placesInterval = Duration.seconds(10)
    /// They are also stored after this much log, which a restart would read again.
    static let placesByteCount = 8 << 20
    /// In a long round, events are stored this often.
    static let eventsInterval = Duration.milliseconds(500)
}

/// Reads the log of a standalone node.
struct OwnFeedReading: FeedReading {
    private let keeper: FeedKeeper
    private var shards: [ShardID: FeedShard] = [:]
    /// Everything before was read.
    private var position: LogPosition
    private var eventCount = 0
    private var byteCount = 0
    private var lastStored: Duration
    private var hasUnstored = true
    private var isBehind = false
    private var load: FeedLoad
    private(set) var drain: BacklogDrain

    private var environment: ShardEnvironment { keeper.environment }

    init(_ keeper: FeedKeeper) async throws(FeedError) {
        self.keeper = keeper
        position = await keeper.environment.log.firstPosition()
        lastStored = keeper.environment.clock.uptime()
        (load, drain) = (keeper.makeLoad(), BacklogDrain(keeper))
        let places = try await keeper.feed.reader.places()
        shards = try await keeper.shards(at: places)
        let known = places.end ?? places.shards.values.map(\.position).min() ?? .start
        // A log that ends earlier is another one, as after a restore. Its records show what is missing.
        if known.value <= (await environment.log.end).value + 1 { position = max(position, known) }
        try await leaveOtherHistories()
        moveHold()
    }

    /// All shards share one position, so none is left out.
    var problem: String? { nil }

    var pending: [PendingWork] {
        shards.pendingBacklogs + (isBehind ? [PendingWork(failure: "it hasn't reached the end of the log")] : [])
    }

    mutating func readToEnd(isAwaited: Bool) async throws(FeedError) {
        let end = await environment.log.end
        if end >= position { try await readLog() }
        isBehind = end > .start && end >= position
        guard hasUnstored else { return }
        let isDue =
            environment.clock.uptime() - lastStored >= FeedBatch.placesInterval
            || byteCount >= FeedBatch.placesByteCount
        if eventCount > 0 || isDue || shards.values.contains(where: \.hasNews) { try await store() }
    }

    mutating func drainBacklogs() async throws(FeedError) -> Bool {
        if keeper.knownBacklogs.isEmpty, drain.problem == nil { return false }
        let hasMore = try await drain.step(&shards)
        try await store()
        return hasMore
    }

    private mutating func readLog() async throws(FeedError) {
        load = keeper.makeLoad()
        let begun = environment.clock.uptime()
        let entries: any LogEntries
        do throws(ReadError) {
            entries = try await environment.log.entries(from: position)
        } catch .truncated(let first) {
            // If a record is missing, it shows in the next one of its shard.
            position = first
            return
        } catch {
            return try await skipDamage(error)
        }
        var iterator = entries.makeRecoveryIterator()
        while !Task.isCancelled {
            let batch: [LogEntry]?
            do throws(ReadError) { batch = try await iterator.next() } catch { return try await skipDamage(error) }
            guard let batch else { break }
            for entry in batch {
                if shards[entry.record.shard]?.skipIfSilent(entry) != true { try await take(entry) }
                position = LogPosition(entry.position.value + 1)
                hasUnstored = true
                byteCount += entry.record.payload.count
                if eventCount >= FeedBatch.eventCountMax { try await store() }
            }
            if environment.clock.uptime() - max(begun, lastStored) >= FeedBatch.eventsInterval { try await store() }
        }
    }

    /// The records after a damaged one can't be found, so reading continues behind checkpoints, once all are later.
    private mutating func skipDamage(_ error: ReadError) async throws(FeedError) {
        guard case .corrupted(let damaged, _) = error else { throw error.forReaders }
        try await store()
        var foundations: [ShardID: FeedFoundation] = [:]
        for (id, end) in await environment.log.lastPositions() where end >= position {
            guard let read = shards[id]?.latest, read.position < end else { continue }
            let foundation = try await FeedFoundation.newest(of: id, environment)
            guard foundation.place.position >= min(damaged, end), foundation.place.number >= read.number else {
                throw error.forReaders
            }
            foundations[id] = foundation
        }
        guard let first = foundations.values.map(\.place.position).min() else { throw error.forReaders }
        for (id, foundation) in foundations {
            shards[id]!.beginAgain(at: foundation)
            keeper.tell(of: shards[id]!, id)
        }
        position = max(position, LogPosition(max(first, damaged).value + 1))
        try await store()
    }

    private mutating func take(_ entry: LogEntry) async throws(FeedError) {
        let id = entry.record.shard
        guard var shard = shards.removeValue(forKey: id) else { return }
        defer { shards[id] = shard }
        if shard.fit(entry) == .broken {
            if await keeper.spool?.has(record: shard.latest.number + 1, of: id) == true { throw .awaitsSpool }
            shard.beginAgain(at: try await .newest(of: id, environment))
            keeper.tell(of: shard, id)
        }
        // Skips records that the checkpoint includes.
        guard shard.fit(entry) == .next else { return }
        eventCount += try await shard.take(entry, under: &load, for: keeper)
    }

    /// Stores what was read since the last time.
    private mutating func store() async throws(FeedError) {
        _ = try await keeper.store(&shards, upTo: position)
        (eventCount, byteCount, hasUnstored, lastStored) = (0, 0, false, environment.clock.uptime())
        moveHold()
    }

    private func moveHold() {
        let backlogs = shards.values.flatMap(\.backlogs.open.values)
        keeper.knownBacklogs = backlogs
        keeper.hold.move(to: position, backlog: backlogs.map(\.position).min())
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

extension FeedError {
    static let awaitsSpool = FeedError.unavailable("the log was cut, and the events that were saved come first")
}

extension ReadError {
    var forReaders: FeedError { .unavailable("the log can't be read: \(self)") }
}

internal import ClusterTopology
internal import EventHistories
internal import Leaderboards
internal import Logging
import NodeCalls
internal import ShardModel
internal import StoragePorts

/// Reads the records of the shards that this node owns in a cluster.
///
/// Nobody hands the reading over: a new owner goes on at the place in the reader's database. If two nodes believe that
/// they own a shard, both read the same records, and only one of them moves the place.
struct SharedFeedReading: FeedReading {
    /// How often the shards are looked at while no records come, and how often the backlogs of other nodes.
    private static let idleInterval = Duration.seconds(2)
    /// How long a cut log waits for absent nodes, which may have saved its events.
    private static let spoolWaitMax = Duration.seconds(900)
    /// How long the reader may be ahead of a shard before it checks whether the log was replaced, as by a restore.
    private static let doubtMax = Duration.seconds(10)
    private static let retryPause = Duration.seconds(5)

    private let keeper: FeedKeeper
    private let ownership: SharedOwnership
    private var shards: [ShardID: FeedShard] = [:]
    /// The last record of each shard in the last round.
    private var ends: [ShardID: LastWord] = [:]
    /// The last record of each shard that an awaited round must have read. The newest ones may wait for the next round.
    private var dueNumbers: [ShardID: UInt64] = [:]
    private var doubtedSince: [ShardID: Duration] = [:]
    /// Shards whose records can't be read. They don't hold up the others.
    private var failures: [ShardID: (reason: String, retryAt: Duration)] = [:]
    /// Whether events were taken from the shards and aren't stored. An error then ends the whole reading.
    private var isStoring = false
    private var eventCount = 0
    private var lastStored: Duration
    private var nextIdleRound = Duration.zero
    private var nextBacklogLook = Duration.zero
    /// Since when the log is known to be cut after a shard's stored record.
    private var cuts: [ShardID: (record: UInt64?, since: Duration)] = [:]
    private var load: FeedLoad
    private(set) var drain: BacklogDrain

    private var environment: ShardEnvironment { keeper.environment }
    private var now: Duration { environment.clock.uptime() }

    init(_ keeper: FeedKeeper, _ ownership: SharedOwnership) {
        self.keeper = keeper
        self.ownership = ownership
        lastStored = keeper.environment.clock.uptime()
        (load, drain) = (keeper.makeLoad(), BacklogDrain(keeper))
    }

    var problem: String? { failures.min { $0.key < $1.key }?.value.reason }

    var pending: [PendingWork] {
        let unread = dueNumbers.filter { id, number in
            shards[id].map { $0.parent != nil || $0.latest.number < number } ?? true
        }
        return shards.pendingBacklogs + failures.map { PendingWork(shard: $0, $1.reason) }
            + unread.keys.map { PendingWork(shard: $0, "records haven't been read") }
    }

    mutating func readToEnd(isAwaited: Bool) async throws(FeedError) {
        let hasNews = keeper.inbox.takeNews()
        guard hasNews || isAwaited || now >= nextIdleRound else { return }
        load = keeper.makeLoad()
        var owned: [ShardID: LastWord] = [:]
        let actors = environment.table.all
        let words = await actors.inspect { $0.lastWord() }
        for (actor, word) in zip(actors, words) { owned[actor.id] = word }
        failures = failures.filter { owned[$0.key] != nil }
        for (id, failure) in failures where now < failure.retryAt { owned[id] = nil }
        for id in shards.keys where owned[id] == nil { forget(id) }
        if isAwaited { dueNumbers = owned.reduce(into: [:]) { $0[$1.key] = (ends[$1.key] ?? $1.value).number } }
        keeper.inbox.want(Set(owned.keys))
        try await begin(Set(owned.keys).subtracting(shards.keys))
        try await endWaitsForParents()
        for (id, end) in owned.sorted(by: { $0.key < $1.key }) {
            if Task.isCancelled { return }
            do throws(FeedError) { try await read(id, through: end) } catch { try postpone(id, after: error) }
        }
        let isDue = now - lastStored >= FeedBatch.placesInterval
        if isDue || shards.values.contains(where: \.hasNews) { try await store() }
        let isSettled = owned.allSatisfy { id, end in
            shards[id].map { $0.parent == nil && $0.latest.number >= end.number } ?? false
        }
        nextIdleRound = isSettled && !hasNews ? now + Self.idleInterval : now
    }

    mutating func drainBacklogs() async throws(FeedError) -> Bool {
        var hasMore = false
        if drain.problem != nil || shards.values.contains(where: { !$0.backlogs.open.isEmpty }) {
            hasMore = try await drain.step(&shards)
            try await store()
        }
        if now >= nextBacklogLook {
            keeper.knownBacklogs = try await keeper.feed.reader.backlogs()
            nextBacklogLook = now + Self.idleInterval
        }
        return hasMore
    }

    /// The events of a leaderboard are in order: a child's follow those that its parent had before the division.
    private mutating func endWaitsForParents() async throws(FeedError) {
        guard shards.values.contains(where: { $0.parent != nil }) else { return }
        let places = try await keeper.feed.reader.places().shards
        let backlogs = try await keeper.feed.reader.backlogs()
        for (id, shard) in shards {
            guard let parent = shard.parent, places[parent.shard]?.number ?? 0 >= parent.record else { continue }
            shards[id]?.inherit(backlogs, as: id)
        }
    }

    /// Leaves a shard out for a while. It then continues at its stored place.
    private mutating func postpone(_ id: ShardID, after error: FeedError) throws(FeedError) {
        if isStoring || Task.isCancelled { throw error }
        forget(id)
        failures[id] = ("the events of shard \(id) can't be read: \(error.reason)", now + Self.retryPause)
    }

    private mutating func forget(_ id: ShardID) {
        shards[id] = nil
        ends[id] = nil
        doubtedSince[id] = nil
    }

    /// Goes on with shards where their last owner stopped, or behind the newest checkpoint of those that are new to the
    /// reader.
    private mutating func begin(_ ids: Set<ShardID>) async throws(FeedError) {
        if ids.isEmpty { return }
        let places = try await keeper.feed.reader.places().shards
        let resumed = try await keeper.resume(places.filter { ids.contains($0.key) })
        for id in ids.sorted() {
            if let shard = resumed[id] {
                shards[id] = shard
            } else if id.number >= environment.configuration.shardCount, !places.isEmpty {
                // A child: the reader is older than its first record.
                shards[id] = FeedShard(beginningAt: FeedFoundation())
            } else {
                do throws(FeedError) {
                    shards[id] = try await keeper.beginning(of: id)
                } catch {
                    try postpone(id, after: error)
                }
                if shards[id]?.changedBoardCount ?? 0 >= FeedBatch.boardCountMax { try await store() }
            }
        }
    }

    private mutating func read(_ id: ShardID, through end: LastWord) async throws(FeedError) {
        if shards[id]?.parent != nil { return }
        let later = try await take(keeper.inbox.take(of: id)[...], id)
        guard let latest = shards[id]?.latest, shards[id]?.parent == nil else { return }
        if ownership.losses(of: id).voids(number: latest.number, epoch: latest.epoch) {
            return try await beginAgain(id)
        }
        if latest.number >= end.number { failures[id] = nil }
        guard end.number >= latest.number else { return try await doubt(id, having: latest.number) }
        doubtedSince[id] = nil
        // Records that the log had in the last round should be in the inbox by now, and so should those before its first.
        if let due = later.isEmpty ? ends[id] : end, due.number > latest.number {
            try await readLog(of: id, through: due.position)
            _ = try await take(later, id)
        }
        if ends.updateValue(end, forKey: id) != nil { failures[id] = nil }
    }

    /// Returns the entries that must wait for missing records.
    private mutating func take(_ entries: ArraySlice<LogEntry>, _ id: ShardID) async throws(FeedError) -> ArraySlice<
        LogEntry
    > {
        for index in entries.indices {
            guard let fit = shards[id]?.fit(entries[index]), shards[id]?.parent == nil else { break }
            if fit == .broken { return entries[index...] }
            try await take(entries[index], id)
        }
        return []
    }

    /// Reads records that this node has missed.
    private mutating func readLog(of id: ShardID, through end: LogPosition) async throws(FeedError) {
        let latest = shards[id]!.latest
        var from = latest.number == 0 ? .start : LogPosition(latest.position.value + 1)
        // A log that has lost records may use their positions again.
        for loss in ownership.losses(of: id).all where loss.number > latest.number { from = min(from, loss.position) }
        // If the log was cut, the next record may still be the first one left.
        while let first = try await readLog(of: id, from: from, through: end) { from = first }
    }

    /// Returns where the log begins if that is later.
    private mutating func readLog(
        of id: ShardID, from: LogPosition, through end: LogPosition
    ) async throws(FeedError) -> LogPosition? {
        var iterator: AnyEntriesIterator?
        while !Task.isCancelled {
            let batch: [LogEntry]?
            do throws(ReadError) {
                if iterator == nil {
                    iterator = try await ownership.records(of: id, from: min(from, end), through: end)
                }
                batch = try await iterator?.next()
            } catch {
                return try await beginning(of: id, behind: from, after: error)
            }
            guard let batch else { break }
            for entry in batch {
                if shards[id]?.parent != nil { return nil }
                if shards[id]?.fit(entry) == .broken {
                    if await awaitsSpool(id, before: entry) { throw .awaitsSpool }
                    try await beginAgain(id, at: entry.hash)
                }
                if shards[id]?.fit(entry) == .broken {
                    throw .unavailable("the log of shard \(id) doesn't continue its newest checkpoint")
                }
                try await take(entry, id)
            }
        }
        return nil
    }

    /// Whether a node may have saved the records that are missing before an entry.
    private mutating func awaitsSpool(_ id: ShardID, before entry: LogEntry) async -> Bool {
        guard let spool = keeper.spool, let shard = shards[id], entry.record.number > shard.latest.number + 1 else {
            return false
        }
        if await spool.has(record: shard.latest.number + 1, of: id) { return true }
        if ownership.losses(of: id).all.contains(where: { $0.number >= shard.latest.number }) { return false }
        if let isSpooled = await keeper.isSpooled(record: shard.latest.number + 1, of: id) { return isSpooled }
        if cuts[id] == nil || cuts[id]?.record != shard.place?.number { cuts[id] = (shard.place?.number, now) }
        return now - cuts[id]!.since < Self.spoolWaitMax
    }

    /// Where the log can be read again: at its beginning, or behind a checkpoint that bridges a hole.
    private mutating func beginning(of id: ShardID, behind position: LogPosition, after error: ReadError)
        async throws(FeedError) -> LogPosition?
    {
        guard case .corrupted = error, let read = shards[id]?.latest.number,
            try await FeedFoundation.newest(of: id, environment).place.number > read
        else { return try error.beginning(behind: position) }
        try await beginAgain(id)
        return nil
    }

    private mutating func take(_ entry: LogEntry, _ id: ShardID) async throws(FeedError) {
        if shards[id]?.fit(entry) == .next {
            eventCount += try await shards[id]!.take(entry, under: &load, for: keeper)
        }
        if eventCount >= FeedBatch.eventCountMax { try await store() }
    }

    /// The reader is ahead of the shard's end as of the start of this round.
    ///
    /// That proves nothing, however long it lasts: under constant writes the inbox always has newer records, and another
    /// owner may have been faster. Only the log can say that it lacks the reader's last record.
    private mutating func doubt(_ id: ShardID, having number: UInt64) async throws(FeedError) {
        let since = doubtedSince[id] ?? now
        doubtedSince[id] = since
        guard now - since >= Self.doubtMax else { return }
        let tail: LogTail?
        do throws(ReadError) { tail = try await ownership.log(of: id).tail(of: id) } catch { throw error.forReaders }
        doubtedSince[id] = nil
        if tail?.number ?? 0 < number { try await beginAgain(id) }
    }

    /// Goes on behind the newest checkpoint, because the log doesn't continue what the reader has.
    private mutating func beginAgain(_ id: ShardID, at hash: ChainHash? = nil) async throws(FeedError) {
        doubtedSince[id] = nil
        let foundation = try await FeedFoundation.newest(of: id, environment, unlessAt: hash)
        guard var shard = shards[id] else { return }
        let (number, epoch) = (shard.latest.number, shard.latest.epoch)
        let losses = ownership.losses(of: id).all.filter { $0.voids(number: number, epoch: epoch) }
        shard.beginAgain(at: foundation, sharing: losses.map(\.number).min())
        keeper.tell(of: shard, id)
        shards[id] = shard
    }

    /// Stores what was read since the last time. Forgets shards of which another node has stored something.
    private mutating func store() async throws(FeedError) {
        (eventCount, lastStored, isStoring) = (0, now, true)
        for id in try await keeper.store(&shards, upTo: nil) { forget(id) }
        isStoring = false
    }
}

extension ReadError {
    /// Where the log begins, if that is why it can't be read from a position.
    func beginning(behind position: LogPosition) throws(FeedError) -> LogPosition {
        guard case .truncated(let first) = self, first > position else { throw forReaders }
        return first
    }
}

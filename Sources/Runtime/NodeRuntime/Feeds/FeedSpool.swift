internal import EventHistories
internal import Leaderboards
internal import Logging
internal import NIOPosix
import NodeCalls
internal import ShardModel
internal import StoragePorts

/// Saves excerpts of the log before it is cut past the history's place, and stores their events once it can.
///
/// Any node may store an excerpt that continues a shard's place, so it needn't own the shard any more.
actor FeedSpool {
    /// Beyond this size, each project gets only the smallest allowance. Rare events are limited by the disk alone.
    private static let largeByteCount = 512 << 20
    private static let retryPause = Duration.seconds(5)
    /// How much of the log one file covers.
    private static let stepByteCountMax = 32 << 20

    private struct Summary {
        let byteCount: Int
        var records: [ShardID: ClosedRange<UInt64>] = [:]

        init(_ file: SpoolFile, byteCount: Int) {
            self.byteCount = byteCount
            for excerpt in file.excerpts { records[excerpt.shard] = excerpt.records }
        }
    }

    private let store: any SpoolStore
    private let environment: ShardEnvironment
    private var files: [UInt64: Summary] = [:]
    private var lastNumber: UInt64 = 0
    private var isOpen = false
    private var isSaving = false
    private var retryAt = Duration.zero
    private var condenser = LogCondenser()
    /// Where saving continues in each shard's log. A node's own log counts as that of shard 0.
    private var saved: [ShardID: LogPosition] = [:]

    init(_ store: any SpoolStore, _ environment: ShardEnvironment) {
        self.store = store
        self.environment = environment
    }

    /// Finds the files of earlier runs.
    private func open() async throws(FeedError) {
        if isOpen { return }
        var found: [UInt64: Summary] = [:]
        for number in try await onDisk({ try $0.numbers() }) {
            lastNumber = max(lastNumber, number)
            if let (file, byteCount) = try await read(number) { found[number] = Summary(file, byteCount: byteCount) }
        }
        if !isOpen { (files, isOpen) = (found, true) }
    }

    /// True also while that isn't known.
    func has(record: UInt64, of id: ShardID) -> Bool {
        !isOpen || files.values.contains { $0.records[id]?.contains(record) == true }
    }

    // MARK: Saving

    /// Saves the first records of a range. Returns the position below which the log may now be cut, or nil if it must
    /// be kept.
    func save(_ range: Range<LogPosition>, of id: ShardID, for keeper: FeedKeeper) async -> LogPosition? {
        while isSaving {
            do { try await environment.clock.sleep(for: .milliseconds(20)) } catch { return nil }
        }
        guard environment.clock.uptime() >= retryAt else { return nil }
        isSaving = true
        defer { isSaving = false }
        do throws(FeedError) {
            try await open()
            return try await condense(range, of: id, for: keeper)
        } catch {
            retryAt = environment.clock.uptime() + Self.retryPause
            environment.logger.warning("can't truncate the log until its events are saved: \(error.reason)")
            return nil
        }
    }

    private func condense(_ range: Range<LogPosition>, of id: ShardID, for keeper: FeedKeeper) async throws(FeedError)
        -> LogPosition
    {
        let start = max(range.lowerBound, saved[id] ?? .start)
        guard start < range.upperBound else { return range.upperBound }
        var condenser = files.isEmpty ? LogCondenser() : condenser
        for (id, known) in keeper.storedShards {
            condenser.skip(id, through: known.place.number, knowing: known.boards)
        }
        for (id, records) in files.values.flatMap(\.records) { condenser.skip(id, through: records.upperBound) }
        let (feed, used) = (keeper.feed, files.values.reduce(0) { $0 + $1.byteCount })
        let isLarge = used >= Self.largeByteCount
        // A released reserve only looks like free space.
        let isNearlyFull = feed.isDiskNearlyFull() || environment.configuration.diskReserve?.isInUse == true
        // On a standalone node, the excerpt replaces more of the log than it takes.
        if isLarge, isNearlyFull, environment.ownership != nil { throw .unavailable("the disk is nearly full") }
        let share = min(feed.heldBytesMax / 128, isLarge || isNearlyFull ? 1 << 20 : 64 << 20)
        let allowance: @Sendable (String) -> Int = {
            feed.hasBackpressure($0) && !(isLarge && isNearlyFull) ? .max : share
        }
        var (end, byteCount) = (range.upperBound, 0)
        var scan = LogScan(of: id, from: start, environment)
        reading: while let batch = try await scan.next() {
            for entry in batch {
                if byteCount >= Self.stepByteCountMax { end = min(end, entry.position) }
                guard entry.position < end else { break reading }
                byteCount += LogRecord.encodedByteCount(payload: entry.record.payload.count)
                await condenser.add(entry, allowance: allowance, feed, environment)
            }
        }
        let file = SpoolFile(condenser.takeExcerpts())
        if !file.excerpts.isEmpty {
            lastNumber += 1
            let (bytes, number) = (file.encoded, lastNumber)
            try await onDisk { try $0.write(bytes, as: number) }
            files[number] = Summary(file, byteCount: bytes.count)
        }
        (self.condenser, saved[id]) = (condenser, end)
        return end
    }

    // MARK: Storing

    /// Stores the excerpts that continue their shards' places. Returns whether there were any.
    func deliver(to keeper: FeedKeeper) async throws(FeedError) -> Bool {
        try await open()
        if files.isEmpty { return false }
        var places = try await keeper.feed.reader.places().shards
        var isMoved = false
        for (number, summary) in files.sorted(by: { $0.key < $1.key }) where !Task.isCancelled {
            if summary.records.contains(where: { $1.contains((places[$0]?.number ?? 0) + 1) }) {
                guard let (file, _) = try await read(number) else { continue }
                for excerpt in file.excerpts {
                    let place = places[excerpt.shard]
                    if excerpt.continues(place ?? FeedFoundation().place) {
                        try await deliver(excerpt, after: place, keeper)
                        isMoved = true
                    } else if excerpt.first == (place?.number ?? 0) + 1 {
                        // The database has another history.
                        files[number]?.records[excerpt.shard] = nil
                    }
                }
                places = try await keeper.feed.reader.places().shards
            }
            if files[number]?.records.allSatisfy({ $1.upperBound <= places[$0]?.number ?? 0 }) == true {
                await remove(number)
            }
        }
        return isMoved
    }

    private func deliver(_ excerpt: LogExcerpt, after place: ShardPoint?, _ keeper: FeedKeeper) async throws(FeedError)
    {
        let id = excerpt.shard
        var shards = [id: FeedShard(beginningAt: FeedFoundation())]
        if let place { shards = try await keeper.resume([id: place]) }
        var eventCount = 0
        for entry in excerpt.entries where entry.record.number > place?.number ?? 0 {
            eventCount += try await shards[id]!.take(entry, of: excerpt, for: keeper)
            guard eventCount >= FeedBatch.eventCountMax || entry.record.number == excerpt.records.upperBound else {
                continue
            }
            guard try await keeper.store(&shards, upTo: nil).isEmpty else { return }
            eventCount = 0
        }
    }

    // MARK: Files

    /// Nil if it is damaged or gone. A damaged file stays on disk, and the history gets a gap.
    private func read(_ number: UInt64) async throws(FeedError) -> (SpoolFile, byteCount: Int)? {
        let bytes: [UInt8] = try await onDisk { store in
            do { return try store.read(number) } catch {
                if try store.numbers().contains(number) { throw error }
                return []
            }
        }
        do { return (try SpoolFile.decode(bytes), bytes.count) } catch {
            environment.logger.error("event spool file \(number) is damaged or missing: \(error)")
            files[number] = nil
            return nil
        }
    }

    private func remove(_ number: UInt64) async {
        files[number] = nil
        do { try await onDisk { try $0.remove(number) } } catch {
            environment.logger.warning("can't delete event spool file \(number) until the next start: \(error)")
        }
    }

    private func onDisk<Value: Sendable>(_ body: @escaping @Sendable (any SpoolStore) throws -> Value)
        async throws(FeedError)
        -> Value
    {
        do { return try await environment.threads.runIfActive { [store] in try body(store) } } catch {
            throw .unavailable("the feed's spool is unavailable: \(error)")
        }
    }
}

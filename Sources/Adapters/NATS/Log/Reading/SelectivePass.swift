internal import AsyncIO
internal import Leaderboards
internal import ShardModel
internal import StoragePorts
internal import Synchronization

/// Follows the selected shards of a stream, with one poll for all of them (docs/internals/log.md).
///
/// Invariant: `next` passes a sequence only after a replica that has reached it has named the heads of all selected
/// shards, and each shard's hash chain was read up to its head.
struct SelectivePass {
    private let log: StreamLog
    private let selection: ShardSelection
    private let take: @Sendable (LogProgress) async -> Void
    private var next: UInt64
    private var tails: [ShardID: LogTail] = [:]
    private var choice = 0
    private var pace = PollPace()
    /// When a poll last reached `next`.
    private var polledAt: ContinuousClock.Instant?
    /// When the stream last had a new record of any shard.
    private var activeAt = ContinuousClock.now

    /// A replica can lose records in a restart without knowing it. If this much time has passed since the last poll, one
    /// may have restarted, so all are asked.
    private static let trustTime = Duration.seconds(1)
    /// Short, since another replica can answer instead. It doubles while none does.
    private static let shortTimeout = Duration.milliseconds(400)
    private static let backfillsAtOnce = 12

    private var reader: LogReader { log.reader }

    init(
        _ log: StreamLog, _ selection: ShardSelection, from position: LogPosition,
        _ take: @escaping @Sendable (LogProgress) async -> Void
    ) {
        self.log = log
        self.selection = selection
        self.take = take
        next = max(position.value, 1)
    }

    mutating func run() async throws(ReadError) {
        while !Task.isCancelled {
            // Read before the selection, so that it can't pass a record of a shard that is selected in between.
            let end = log.lastKnown.withLock { $0 }
            guard let shards = selection.shards else {
                try await readEverything()
                continue
            }
            tails = tails.filter { shards.contains($0.key) }
            if shards.isEmpty {
                await advance(through: end.value)
                try? await Task.sleep(for: log.options.pollInterval * 4)
                continue
            }
            let isQuiet = ContinuousClock.now >= activeAt + AppendSignal.quietTime
            let signals = isQuiet ? log.replicas.main.subscribe(log.group.signalSubject) : nil
            let heads = try await poll(shards.sorted())
            try await read(upTo: heads)
            // The reply says nothing about shards that were selected in the meantime.
            if selection.shards?.isSubset(of: shards) == true { await advance(through: heads.through) }
            await pause(for: signals)
        }
    }

    /// While all shards are selected, plain batches take fewer requests.
    private mutating func readEverything() async throws(ReadError) {
        (tails, polledAt) = ([:], nil)
        var run = LogPass(reader, .everything, from: LogPosition(next), .never, following: nil)
        while selection.shards == nil, let entries = try await run.nextBatch() {
            let readAt = ContinuousClock.now
            next = run.next
            await take(LogProgress(entries, next: LogPosition(next)))
            if run.isAtEnd { await reader.waitForPoll(from: next, at: run.pace, after: readAt) }
        }
    }

    private mutating func advance(through sequence: UInt64) async {
        guard sequence >= next else { return }
        next = sequence + 1
        activeAt = .now
        await take(LogProgress([], next: LogPosition(next)))
    }

    private var neededAnswerCount: Int {
        polledAt.map { ContinuousClock.now < $0 + Self.trustTime } == true ? 1 : reader.askCount
    }

    private mutating func poll(_ shards: [ShardID]) async throws(ReadError) -> Heads {
        let deadline = ContinuousClock.now + log.options.readPatience
        var heads = Heads()
        var answerCount = 0
        var time = Self.shortTimeout
        while case let count = neededAnswerCount - answerCount, count > 0 {
            let answers = await (0..<count).concurrentResults {
                [reader, next, choice, time] _ throws(LogReader.Trouble) in
                try await reader.heads(
                    of: shards, from: next, choice: choice, within: time,
                    answerByteCount: LogReader.batchByteCount / min(count, 4))
            }
            let previousCount = answerCount
            for case .success(let found) in answers {
                heads.merge(found)
                answerCount += 1
            }
            if answerCount == previousCount { time = min(time * 2, LogReader.timeout * 2) }
            for case .failure(let trouble) in answers {
                if trouble.isClosed || Task.isCancelled || ContinuousClock.now > deadline {
                    throw .failed("reading from \(next): \(trouble.reason)")
                }
                choice = (choice + 1) % log.replicas.count
                await reader.pause()
                break
            }
        }
        if heads.through + 1 >= next || answerCount > 1 { polledAt = .now }
        return heads
    }

    private mutating func read(upTo heads: Heads) async throws(ReadError) {
        var open = heads.messages.sorted { $0.key < $1.key }
            .map { ShardBackfill(reader, $0.key, from: next, following: tails[$0.key], to: $0.value) }
            .filter { !$0.isDone }
        while !open.isEmpty {
            let advanced = try await open.prefix(Self.backfillsAtOnce).concurrentMap { backfill throws(ReadError) in
                try await backfill.advanced()
            }
            open.replaceSubrange(..<advanced.count, with: advanced.filter { !$0.isDone })
            for backfill in advanced { tails[backfill.shard] = backfill.tail }
            let entries = advanced.flatMap(\.entries)
            pace.note(entries, at: .now)
            await take(LogProgress(entries, next: LogPosition(next)))
        }
    }

    private mutating func pause(for signals: NATSConnection.Subscription?) async {
        guard let signals, ContinuousClock.now >= activeAt + AppendSignal.quietTime else {
            return await reader.waitForPoll(from: next, at: pace)
        }
        let signal = await within(.now + log.options.quietPollInterval) { await signals.first { _ in true } }
        if signal != nil { activeAt = .now }
    }
}

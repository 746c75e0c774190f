internal import Leaderboards
internal import NIOCore
internal import ShardModel
internal import StoragePorts

/// Reads the records of a subject in order and verifies them.
///
/// Every reply may be short, outdated or wrong. Verified records are returned; for the rest the next replica is asked.
/// If replicas are behind, the run waits. If no replica has a record as it was written, the run fails.
struct LogPass {
    enum End: Hashable {
        /// Ends with the record at this sequence, which is known to be committed.
        case through(UInt64)
        /// Waits for new records.
        case never
    }

    let reader: LogReader
    let scope: WatchScope
    let end: End
    private(set) var next: UInt64
    /// How many records to request at once.
    var batchCount = LogReader.batchCount
    /// Whether the last batch was probably all that its replica had.
    private(set) var isAtEnd = false
    private(set) var pace = PollPace()
    private var verifier = ChainVerifier()
    private var choice = 0

    init(_ reader: LogReader, _ scope: WatchScope, from position: LogPosition, _ end: End, following tail: LogTail?) {
        self.reader = reader
        self.scope = scope
        self.end = end
        next = max(position.value, 1)
        if case .shard(let shard) = scope, let tail {
            verifier = ChainVerifier([shard: tail])
            next = max(next, tail.position.value + 1)
        }
    }

    private var subject: String {
        switch scope {
        case .everything: reader.group.subjects
        case .shard(let shard): reader.group.subject(of: shard)
        }
    }

    /// The next records. Nil at the end.
    mutating func nextBatch() async throws(ReadError) -> [LogEntry]? {
        var deadline = ContinuousClock.now + reader.options.readPatience
        var activeAt = ContinuousClock.now
        var damage: [RecordProblem] = []
        var trouble = "no replica has it yet"
        while true {
            if case .through(let last) = end, next > last { return nil }
            if Task.isCancelled { throw .failed("the task was cancelled") }
            switch try await step() {
            case .entries(let entries):
                pace.note(entries, at: .now)
                return entries
            case .skipped: continue
            case .behind:
                if end == .never {
                    let problem = await pause(since: &activeAt)
                    deadline = .now + reader.options.readPatience
                    guard let problem else { continue }
                    trouble = problem.reason
                }
            case .damaged(let problem):
                damage.append(problem)
                if damage.count >= reader.askCount {
                    throw .corrupted(at: LogPosition(next), problem.description)
                }
            case .truncated(let first): throw .truncated(first: first)
            case .trouble(let reason): trouble = reason
            }
            if ContinuousClock.now > deadline {
                if let problem = damage.first { throw .corrupted(at: LogPosition(next), problem.description) }
                throw .failed("reading from \(next): \(trouble)")
            }
            choice = (choice + 1) % reader.replicas.count
            await reader.pause()
        }
    }

    /// Waits until it is worth asking again.
    private func pause(since activeAt: inout ContinuousClock.Instant) async -> LogReader.Trouble? {
        // A mirror gets no signals, and a run of one shard doesn't see all the records that send them.
        guard reader.options.originDomain == nil, scope == .everything, .now >= activeAt + AppendSignal.quietTime else {
            await reader.waitForPoll(from: next, at: pace)
            return nil
        }
        defer { activeAt = .now }
        return await reader.waitForRecords(from: next, subject: subject, choice: choice)
    }

    private enum Step {
        case entries([LogEntry])
        /// The missing records were truncated.
        case skipped
        case behind
        case damaged(RecordProblem)
        case truncated(LogPosition)
        case trouble(String)
    }

    /// Asks one replica.
    private mutating func step() async throws(ReadError) -> Step {
        let messages: [StoredMessage]
        do throws(LogReader.Trouble) {
            messages = try await reader.batch(from: next, subject: subject, count: batchCount, choice: choice)
        } catch {
            if error.isClosed { throw .failed(error.reason) }
            return .trouble(error.reason)
        }
        let (entries, stop) = take(messages)
        let byteCount = messages.reduce(0) { $0 + $1.payload.readableBytes }
        isAtEnd = stop == nil && messages.count < batchCount && byteCount < LogReader.batchByteCount / 2
        if !entries.isEmpty { return .entries(entries) }
        guard let stop else { return .behind }
        if case .newer(let shard, let sequence, let what) = stop {
            throw .newer(shard, at: LogPosition(sequence), what)
        }
        do throws(LogReader.Trouble) {
            // Truncated records are missing, too.
            let first = try await firstSequence()
            if first > next { return .truncated(LogPosition(first)) }
            if case .gap(let sequence) = stop, try await isEmpty(subject, from: next, upTo: sequence) {
                next = sequence
                return .skipped
            }
            if case .hole(let shard, let known, let sequence) = stop,
                try await isEmpty(reader.group.subject(of: shard), from: known + 1, upTo: sequence)
            {
                return .truncated(LogPosition(sequence))
            }
        } catch {
            if error.isClosed { throw .failed(error.reason) }
            return .trouble(error.reason)
        }
        let problem = stop.problem(next)
        reader.notice(.replicaDamaged(problem.description))
        return .damaged(problem)
    }

    // MARK: Verifying

    /// Why the rest of a reply wasn't accepted.
    private enum Stop {
        case damage(RecordProblem)
        /// In a run through all shards, the sequences before this one are missing.
        case gap(UInt64)
        /// In a mirror, a shard's records between these two sequences are missing.
        case hole(ShardID, UInt64, UInt64)
        /// An intact record of a newer version.
        case newer(ShardID, UInt64, String)

        func problem(_ next: UInt64) -> RecordProblem {
            switch self {
            case .damage(let problem): problem
            case .newer(_, _, let what): RecordProblem(what)
            case .gap(let sequence): RecordProblem("nothing from \(next) to \(sequence)")
            case .hole(let shard, let known, let sequence):
                RecordProblem("nothing of shard \(shard) between \(known) and \(sequence)")
            }
        }
    }

    /// Accepts what can be verified, up to the end of the run.
    private mutating func take(_ messages: [StoredMessage]) -> (entries: [LogEntry], stop: Stop?) {
        var entries: [LogEntry] = []
        for message in messages {
            if case .through(let last) = end, next > last { break }
            if message.sequence < next {
                return (entries, .damage(RecordProblem("\(message.sequence) before \(next)")))
            }
            if scope == .everything, message.sequence > next { return (entries, .gap(message.sequence)) }
            if case .through(let last) = end, message.sequence > last {
                return (entries, .damage(RecordProblem("\(last) is missing")))
            }
            switch message.entry(in: reader.group) {
            case .failure(let problem):
                if let shard = problem.newerRecordOf {
                    return (entries, .newer(shard, message.sequence, problem.description))
                }
                return (entries, .damage(problem))
            case .success(let entry):
                if isBehindHole(entry), let known = verifier[entry.record.shard]?.position.value {
                    return (entries, .hole(entry.record.shard, known, message.sequence))
                }
                if let problem = verifier.take(entry) { return (entries, .damage(problem)) }
                reader.witness.note(entry)
                entries.append(entry)
                next = message.sequence + 1
            }
        }
        return (entries, nil)
    }

    /// The origin may have truncated records before the mirror had copied them.
    private func isBehindHole(_ entry: LogEntry) -> Bool {
        guard reader.options.originDomain != nil, let known = verifier[entry.record.shard] else { return false }
        return entry.record.number > known.number + 1 && entry.position > known.position
    }

    /// The oldest sequence that is left for this run.
    private func firstSequence() async throws(LogReader.Trouble) -> UInt64 {
        switch scope {
        case .everything: return try await reader.leadership().state.first_seq
        case .shard(let shard):
            let request = JetStreamAPI.GetRequest(seq: 1, next_by_subj: reader.group.subject(of: shard))
            return try await reader.askLeader(request)?.sequence ?? 0
        }
    }

    /// Whether neither the leader nor any replica has a record of the subject from `first` to before `sequence`.
    /// Truncating single shards leaves such gaps on all replicas; damage leaves them on one.
    private func isEmpty(
        _ subject: String, from first: UInt64, upTo sequence: UInt64
    ) async throws(LogReader.Trouble) -> Bool {
        let request = JetStreamAPI.GetRequest(seq: first, next_by_subj: subject)
        if let found = try await reader.askLeader(request), found.sequence < sequence { return false }
        for ask in 0..<reader.askCount {
            let found = try await reader.batch(from: first, subject: subject, count: 1, choice: ask)
            if let found = found.first, found.sequence < sequence { return false }
        }
        return true
    }
}

internal import AsyncIO
internal import Leaderboards
internal import StoragePorts

extension LogReader {
    /// The shard's last record: the newest over many replies of the leader and the replicas, and never one before what
    /// is known to be committed.
    ///
    /// The leader alone isn't enough: if its file was truncated, it doesn't know what it lost, and a claim after its
    /// last record would start a second history. What a replica has is committed, so such a leader refuses an append
    /// after it.
    func tail(of shard: ShardID) async throws(ReadError) -> LogTail? {
        switch await tailBatches.entry(of: shard, lookUp: lastEntries) {
        case .record(let entry)? where entry.position >= witness[shard]?.position ?? .start:
            witness.note(entry)
            return LogTail(entry)
        case .empty? where witness[shard] == nil: return nil
        case .unseen? where witness[shard] == nil:
            if case .empty = await answer(of: 0, shard, within: Self.timeout) { return nil }
        default: break
        }
        let start = ContinuousClock.now
        let end = start + options.readPatience
        var time = Self.replicaTimeout
        while true {
            let answers = await answers(shard, within: time)
            var newest: LogEntry?
            for case .tail(let entry) in answers where entry.position > newest?.position ?? .start { newest = entry }
            for case .damaged(let position, let problem) in answers
            where problem.newerRecordOf != nil && position > newest?.position ?? .start {
                throw .newer(shard, at: position, problem.description)
            }
            let known = witness[shard]?.position
            let answerCount = answers.dropFirst().count { if case .trouble = $0 { false } else { true } }
            let isEnough = answerCount * 2 >= askCount
            // Overloaded servers would otherwise spend all their time on replies that come too late.
            if !isEnough { time = min(time * 2, Self.timeout * 2) }
            if isEnough, let newest, newest.position >= known ?? .start {
                witness.note(newest)
                return LogTail(newest)
            }
            // Only the leader can tell that there is none: a replica may not have the first record yet.
            if isEnough, newest == nil, known == nil, case .empty = answers[0] { return nil }
            for case .trouble(let trouble) in answers where trouble.isClosed { throw .failed(trouble.reason) }
            if ContinuousClock.now > end || Task.isCancelled {
                throw verdict(on: answers, shard, newest?.position ?? .start)
            }
            // Without a connection all requests fail at once, and every shard would repeat them 80 times a second.
            if answerCount == 0 { try? await Task.sleep(for: min(start.duration(to: .now) / 20, Self.outagePauseMax)) }
            await pause()
        }
    }

    /// The newest record over the replies of the leader and the replicas, regardless of what was known before. All must
    /// answer, since one that doesn't may have more.
    func visibleTail(of shard: ShardID) async throws(ReadError) -> LogTail? {
        let end = ContinuousClock.now + options.readPatience
        while true {
            let answers = await answers(shard, within: Self.replicaTimeout)
            var newest: LogEntry?
            var trouble: Trouble?
            for answer in answers {
                switch answer {
                case .tail(let entry): if entry.position > newest?.position ?? .start { newest = entry }
                case .empty: break
                case .damaged(let position, let problem): throw .corrupted(at: position, problem.description)
                case .trouble(let found): trouble = found
                }
            }
            guard let trouble else { return newest.map { LogTail($0) } }
            if trouble.isClosed || ContinuousClock.now > end || Task.isCancelled {
                throw .failed("shard \(shard): \(trouble.reason)")
            }
            await pause()
        }
    }

    static let replicaTimeout = Duration.milliseconds(500)
    private static let outagePauseMax = Duration.milliseconds(250)

    private enum Answer {
        case tail(LogEntry)
        case empty
        case damaged(LogPosition, RecordProblem)
        case trouble(Trouble)
    }

    /// The leader's answer, then those of replicas.
    private func answers(_ shard: ShardID, within time: Duration) async -> [Answer] {
        await (0...askCount).concurrentMap { await answer(of: $0, shard, within: time) }
    }

    private func answer(of source: Int, _ shard: ShardID, within time: Duration) async -> Answer {
        let request = JetStreamAPI.GetRequest(last_by_subj: group.subject(of: shard))
        do throws(Trouble) {
            let found =
                source == 0 ? try await askLeader(request) : try await askReplica(request, choice: source, within: time)
            guard let found else { return .empty }
            switch found.entry(in: group) {
            case .success(let entry): return .tail(entry)
            case .failure(let problem): return .damaged(LogPosition(found.sequence), problem)
            }
        } catch {
            return .trouble(error)
        }
    }

    private func askReplica(
        _ request: JetStreamAPI.GetRequest, choice: Int, within time: Duration
    ) async throws(Trouble) -> StoredMessage? {
        let outcome = await replicas.connection(choice).request(directGet(request, within: time))
        guard case .reply(let message) = outcome else { throw Trouble(outcome) }
        if message.status == 404 { return nil }
        guard let stored = StoredMessage(message) else { throw Trouble(outcome) }
        return stored
    }

    /// The record counts as lost only if all have answered and none has it.
    private func verdict(on answers: [Answer], _ shard: ShardID, _ newest: LogPosition) -> ReadError {
        for case .trouble(let trouble) in answers { return .failed("shard \(shard): \(trouble.reason)") }
        for case .damaged(let position, let problem) in answers {
            return .corrupted(at: position, problem.description)
        }
        let known = witness[shard]?.position ?? .start
        return .corrupted(at: known, "shard \(shard) ends at \(newest), but \(known) was acknowledged")
    }
}

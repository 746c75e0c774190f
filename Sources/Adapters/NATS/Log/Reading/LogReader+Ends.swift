import AsyncIO
internal import Leaderboards
internal import StoragePorts

// The ends of all shards.
extension LogReader {
    /// The last position of each shard: the newest over many replies of replicas.
    func lastPositionsOfReplicas() async throws(Trouble) -> [ShardID: LogPosition] {
        // One reply at a time on each connection, since appends share it and a server limits what it has yet to
        // send.
        let results = await (0..<min(replicas.count, askCount)).concurrentMap { connection in
            var (answers, trouble) = ([[ShardID: LogPosition]](), Trouble?.none)
            for choice in stride(from: connection, to: askCount, by: replicas.count) {
                do throws(Trouble) { answers.append(try await ends(choice: choice)) } catch { trouble = error }
            }
            return (answers: answers, trouble: trouble)
        }
        let answers = results.flatMap(\.answers)
        if answers.count * 2 < askCount, let trouble = results.compactMap(\.trouble).last { throw trouble }
        return answers.reduce(into: witness.all.mapValues(\.position)) { $0.merge($1, uniquingKeysWith: max) }
    }

    /// Like `lastPositionsOfReplicas`, but retries until it succeeds. Nil once the log is closed.
    func lastPositions() async -> [ShardID: LogPosition]? {
        await insist { () throws(Trouble) in try await lastPositionsOfReplicas() }
    }

    /// The last position of each shard, according to one connection.
    func ends(
        choice: Int, answerByteCount: Int = LogReader.batchByteCount
    ) async throws(Trouble) -> [ShardID: LogPosition] {
        if let all = try await ends(of: [group.subjects], choice, answerByteCount) { return all }
        let subjects = (0..<Self.shardCountMax).map { ShardID($0) }.filter(group.contains)
            .map(group.subject)
        var positions: [ShardID: LogPosition] = [:]
        for start in stride(from: 0, to: subjects.count, by: Self.subjectCountMax) {
            let some = Array(subjects[start...].prefix(Self.subjectCountMax))
            guard let found = try await ends(of: some, choice, answerByteCount) else {
                throw Trouble(reason: "the server can't return the last records of \(some.count) shards in one request")
            }
            positions.merge(found) { $1 }
        }
        return positions
    }

    /// A server refuses a request that matches more subjects, with the status 413.
    static let subjectCountMax = 1024
    /// The most that a cluster can have.
    private static let shardCountMax: UInt16 = 4096

    /// Collects the last positions over several replies of limited size. Nil if too many subjects match.
    ///
    /// The replies may come from different replicas, and one that is behind would omit shards. So the counts of
    /// remaining records must match.
    private func ends(
        of subjects: [String], _ choice: Int, _ answerByteCount: Int
    ) async throws(Trouble) -> [ShardID: LogPosition]? {
        var request = JetStreamAPI.GetRequest(max_bytes: answerByteCount, multi_last: subjects)
        var positions: [ShardID: LogPosition] = [:]
        var due: UInt64?
        while true {
            let (messages, outcome) = await askMany(request, choice)
            guard case .reply(let end) = outcome else { throw Trouble(outcome) }
            if end.status == 413 { return nil }
            if end.status == 404, due == nil { return [:] }
            guard end.status == 204, let left = end.headers.number("Nats-Num-Pending") else { throw Trouble(outcome) }
            if let due, due != UInt64(messages.count) + left {
                throw Trouble(reason: "replicas disagree about the ends of shards")
            }
            for message in messages {
                guard let shard = group.shard(of: message.subject) else { continue }
                positions[shard] = LogPosition(message.sequence)
            }
            if left == 0 { return positions }
            guard let last = messages.last, let bound = end.headers.number("Nats-UpTo-Sequence") else {
                throw Trouble(reason: "the reply has no end marker")
            }
            due = left
            request.seq = last.sequence + 1
            request.up_to_seq = bound
        }
    }
}

internal import Leaderboards

/// The newest message of each shard that has changed, and how far the replica that says so has come.
struct Heads: Sendable {
    var messages: [ShardID: StoredMessage] = [:]
    /// The replica's last sequence. 0 if it has no record of any of the shards, in which case it doesn't say.
    var through = UInt64.max

    /// Keeps the newer message of each shard, and the sequence that both have reached.
    mutating func merge(_ other: Heads) {
        messages.merge(other.messages) { $1.sequence > $0.sequence ? $1 : $0 }
        through = min(through, other.through)
    }
}

extension LogReader {
    /// Asks a replica for the last message of each of these shards that has one from `sequence` on.
    ///
    /// Precondition: `shards` isn't empty.
    func heads(
        of shards: [ShardID], from sequence: UInt64, choice: Int, within time: Duration = LogReader.timeout,
        answerByteCount: Int = LogReader.batchByteCount
    ) async throws(Trouble) -> Heads {
        var heads = Heads()
        for start in stride(from: 0, to: shards.count, by: Self.subjectCountMax) {
            var request = JetStreamAPI.GetRequest(
                seq: sequence, max_bytes: answerByteCount,
                multi_last: shards[start...].prefix(Self.subjectCountMax).map(group.subject))
            var reached: UInt64 = 0
            while true {
                let page = try await page(request, choice, within: time)
                // A replica that is behind would omit shards that the previous page has left for this one.
                guard page.heads.through >= reached else { throw Trouble(reason: "a replica is behind") }
                reached = page.heads.through
                heads.merge(page.heads)
                guard let rest = page.rest else { break }
                request.seq = rest
            }
        }
        return heads
    }

    private struct Page {
        var heads = Heads(through: 0)
        /// Where the next page begins, if there is one.
        var rest: UInt64?
    }

    private func page(
        _ request: JetStreamAPI.GetRequest, _ choice: Int, within time: Duration
    ) async throws(Trouble) -> Page {
        let (parts, outcome) = await replicas.connection(choice).requestMany(directGet(request, within: time))
        guard case .reply(let end) = outcome else { throw Trouble(outcome) }
        // A replica that can't read one of its messages also returns 404, with another text.
        if end.status == 404, end.headers.statusText == "No Results" { return Page() }
        guard end.status == 204, let left = end.headers.number("Nats-Num-Pending"),
            let through = end.headers.number("Nats-UpTo-Sequence")
        else { throw Trouble(outcome) }
        var page = Page(heads: Heads(through: through))
        var last: UInt64 = 0
        // Each part names the one before it. Parts get lost when a route between servers breaks.
        for part in parts + [end] {
            guard part.headers.number("Nats-Last-Sequence") == last else {
                throw Trouble(reason: "a part of the reply is missing")
            }
            guard let message = StoredMessage(part), let shard = group.shard(of: message.subject) else { continue }
            page.heads.messages[shard] = message
            last = message.sequence
        }
        if left > 0, last > 0 { page.rest = last + 1 }
        return page
    }
}

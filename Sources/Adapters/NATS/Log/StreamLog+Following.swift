package import Leaderboards
internal import NIOCore
internal import ShardModel
package import StoragePorts

// Following some shards, and learning who owns the others.
extension StreamLog {
    @concurrent package func follow(
        _ selection: ShardSelection, from position: LogPosition,
        _ take: @escaping @Sendable (LogProgress) async -> Void
    ) async throws(ReadError) {
        var run = SelectivePass(self, selection, from: position, take)
        try await run.run()
    }

    package func hurry(through position: LogPosition) { reader.alarm.ring(for: position.value) }

    @concurrent package func survey(
        _ shards: [ShardID], from position: LogPosition
    ) async throws(ReadError) -> LogSurvey {
        if shards.isEmpty { return LogSurvey(next: position) }
        do throws(LogReader.Trouble) {
            let heads = try await reader.heads(of: shards, from: position.value, choice: 0)
            var survey = LogSurvey(next: max(position, LogPosition(heads.through + 1)))
            for (shard, message) in heads.messages {
                switch message.entry(in: group) {
                case .success(let entry): survey.tails[shard] = LogTail(entry)
                case .failure(let problem): survey.problems[shard] = "at \(message.sequence): \(problem)"
                }
            }
            return survey
        } catch {
            throw .failed(error.reason)
        }
    }

    package func listenForOwners(_ hear: @escaping @Sendable (LogEntry) async -> Void) async {
        for await message in replicas.main.subscribe(group.ownerSubject) {
            if case .success(let entry)? = StoredMessage(message)?.entry(in: group) { await hear(entry) }
        }
    }

    /// What nodes tell each other when their own links are broken. Any message may be missing.
    package func listenForSignals(_ hear: @Sendable ([UInt8]) async -> Void) async {
        for await message in replicas.main.subscribe(group.reachSubject) {
            await hear(Array(message.payload.readableBytesView))
        }
    }

    package func signal(_ bytes: [UInt8]) {
        let request = Request(subject: group.reachSubject, payload: ByteBuffer(bytes: bytes), replies: .none)
        replicas.main.send(request, as: replicas.main.makeRequestID()) { _ in }
    }

    /// Broadcasts a committed claim or release, in the form of a reply to a direct get.
    func announce(_ record: EncodedRecord, at position: LogPosition) {
        let headers = MessageHeaders([
            "Nats-Sequence": String(position.value), "Nats-Subject": group.subject(of: record.shard),
        ])
        let request = Request(
            subject: group.ownerSubject, headers: headers, payload: ByteBuffer(bytes: record.bytes), replies: .none)
        replicas.main.send(request, as: replicas.main.makeRequestID()) { _ in }
    }
}

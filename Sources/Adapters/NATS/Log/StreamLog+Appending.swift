package import Leaderboards
internal import NIOCore
package import ShardModel
package import StoragePorts

extension StreamLog {
    package func append(
        _ record: EncodedRecord, after expected: LogPosition?
    ) async throws(AppendError) -> LogPosition {
        if options.originDomain != nil { throw .failed("the log is a mirror and accepts no records") }
        let decoded = try check(record)
        try await gates.enter(record.shard)
        defer { gates.leave(record.shard) }
        try gates.checkQuarantine(record.shard)
        try await admit(decoded, after: expected)

        let mailbox = AppendMailbox()
        gates.register(mailbox, for: record.shard)
        let attempts = AppendAttempts(
            record: record, request: request(record, decoded, after: expected), reader: reader)
        let verdict = await attempts.run(expected: expected?.value ?? 0, mailbox: mailbox)
        switch verdict {
        case .committed(let sequence):
            let position = LogPosition(sequence)
            witness.note(LogEntry(position: position, record: decoded, hash: record.hash))
            signal.send(for: group, on: replicas.main)
            if decoded.kind == .claim || decoded.kind == .release { announce(record, at: position) }
            return position
        case .refused(.quarantined(let reason)): throw quarantine(record.shard, reason)
        case .refused(let error): throw error
        }
    }

    private func quarantine(_ shard: ShardID, _ reason: String) -> AppendError {
        gates.quarantine(shard, reason)
        notice(.quarantined(shard: shard.number, reason))
        return .quarantined(reason)
    }

    // MARK: Before it is sent

    /// Checks that need only the record.
    private func check(_ record: EncodedRecord) throws(AppendError) -> LogRecord {
        if record.bytes.count > recordByteCountMax {
            throw .invalid("a record has \(record.bytes.count) bytes; the limit is \(recordByteCountMax)")
        }
        guard let (decoded, count, hash) = try? record.bytes.withUnsafeBytes({ try LogRecord.decode($0) }),
            count == record.bytes.count, hash == record.hash, decoded.shard == record.shard,
            decoded.number == record.number
        else { throw .invalid("the record's bytes don't match its description") }
        guard group.contains(record.shard) else { throw .invalid("shard \(record.shard) belongs to another group") }
        return decoded
    }

    /// Checks that the record continues the one it names. The log compares only sequences, so this must be known before
    /// the record is sent.
    private func admit(_ record: LogRecord, after expected: LogPosition?) async throws(AppendError) {
        let known = witness[record.shard]
        // There is a newer record than the one named, so that can't be the last.
        if let known, expected ?? .start < known.position { throw .conflict(last: known.position) }
        var predecessor = known?.position == expected ? known : try await look(at: expected, of: record.shard)
        if let expected, predecessor == nil {
            // The leader doesn't have it. Another server may, if the leader is behind or lost it.
            predecessor = try await readTail(of: record.shard, reaching: expected)
            guard predecessor?.position == expected else { throw .conflict(last: predecessor?.position) }
        }
        guard let problem = LogTail.problem(of: record, following: predecessor) else { return }
        let last = predecessor == known && known != nil ? known : try await readTail(of: record.shard)
        throw last?.position == expected ? .invalid(problem) : .conflict(last: last?.position)
    }

    /// The shard's record at `position`. Nil if there is none.
    private func look(at position: LogPosition?, of shard: ShardID) async throws(AppendError) -> LogTail? {
        guard let position, position > .start else { return nil }
        guard let found = await reader.insistOnLeader(.init(seq: position.value)) else { throw .closed }
        guard let message = found, group.shard(of: message.subject) == shard else { return nil }
        switch message.entry(in: group) {
        case .success(let entry):
            witness.note(entry)
            return LogTail(entry)
        case .failure(let problem): throw .quarantined("the record at \(position): \(problem)")
        }
    }

    /// The shard's last record. Retries for a moment if it is before `position`: right after an election, replicas may
    /// return less than was acknowledged.
    private func readTail(
        of shard: ShardID, reaching position: LogPosition
    ) async throws(AppendError) -> LogTail? {
        let end = ContinuousClock.now + options.attemptTimeout * 2
        while true {
            let tail = try await readTail(of: shard)
            if tail?.position ?? .start >= position || ContinuousClock.now > end { return tail }
            await reader.pause()
        }
    }

    private func readTail(of shard: ShardID) async throws(AppendError) -> LogTail? {
        do throws(ReadError) {
            return try await reader.tail(of: shard)
        } catch {
            if case .corrupted(let position, let problem) = error {
                throw quarantine(shard, "at \(position): \(problem)")
            }
            // Nothing was sent.
            throw .conflict(last: witness[shard]?.position)
        }
    }

    private func request(_ record: EncodedRecord, _ decoded: LogRecord, after expected: LogPosition?) -> Request {
        let headers = MessageHeaders([
            // Required: without it the log would accept the record after any other.
            "Nats-Expected-Last-Subject-Sequence": String(expected?.value ?? 0),
            "Nats-Msg-Id": "\(record.shard).\(decoded.epoch).\(decoded.incarnation).\(record.number)",
            "Nats-Expected-Stream": group.stream,
        ])
        return Request(
            subject: group.subject(of: record.shard), headers: headers, payload: ByteBuffer(bytes: record.bytes),
            timeout: options.attemptTimeout, lingers: true)
    }
}

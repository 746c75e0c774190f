internal import Leaderboards
internal import ShardModel
internal import StoragePorts

/// Whether a checkpoint and the log belong together.
enum LogFit: Hashable {
    /// The log has the checkpoint's last record, or the one after it, as it should be.
    case fits
    /// The log was cut beyond the checkpoint's end, or has a hole there.
    case tooOld
    case contradicts(String)
}

extension ShardRecovery {
    /// Compares a checkpoint with the log. The log always keeps a shard's last record, so there is something to compare
    /// with.
    ///
    /// - Parameter record: the last record that the checkpoint reflects; nil if there is no checkpoint, so that
    ///   everything must be in the log
    func fit(
        _ record: ShardPoint?, of id: ShardID, before end: LogTail
    ) async throws(RecoveryError) -> LogFit {
        guard let record, record.number > 0 else {
            return try await firstEntry(of: id, from: .start, before: end)?.record.number == 1 ? .fits : .tooOld
        }
        if record.number > end.number {
            return .contradicts("the log ends with record \(end.number), a checkpoint has \(record.number)")
        }
        guard let found = try await firstEntry(of: id, from: record.position, before: end) else { return .tooOld }
        switch found.record.number {
        case record.number:
            let isSame = found.position == record.position && found.hash == record.hash
            return isSame ? .fits : .contradicts("the log has a different record \(record.number)")
        case record.number + 1:
            return found.record.previousHash == record.hash && found.position > record.position
                ? .fits : .contradicts("record \(record.number + 1) of the log has a different predecessor")
        case ...record.number:
            return .contradicts("record \(found.record.number) is behind the place of record \(record.number)")
        default: return .tooOld
        }
    }

    /// The first record that the log still has at or after a position. Nil if the log is being cut right now, or is damaged there.
    func firstEntry(
        of id: ShardID, from position: LogPosition, numberMin: UInt64 = 0, before end: LogTail
    ) async throws(RecoveryError) -> LogEntry? {
        var from = position
        for _ in 0..<4 {
            do throws(ReadError) {
                var iterator = try await environment.ownership!.records(
                    of: id, from: min(from, end.position), through: end.position)
                while let batch = try await iterator.next() {
                    if let entry = batch.first(where: { $0.record.number >= numberMin }) { return entry }
                }
                return nil
            } catch {
                if case .corrupted = error { return nil }
                guard case .truncated(let first) = error else { throw RecoveryError(error) }
                from = first
            }
        }
        return nil
    }
}

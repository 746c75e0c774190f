package import Leaderboards
internal import ShardModel
package import StoragePorts
internal import Synchronization

extension StreamLog {
    package func lastPositions() async -> [ShardID: LogPosition] {
        await reader.lastPositions() ?? witness.all.mapValues(\.position)
    }

    package func firstPosition() async -> LogPosition {
        raiseFirst(to: await reader.state()?.first_seq ?? 0)
    }

    /// Notes the stream's first sequence. 0 (an empty stream) and 1 both count as the start.
    func raiseFirst(to sequence: UInt64) -> LogPosition {
        firstKnown.withLock { first in
            if sequence > 1 { first = max(first, LogPosition(sequence)) }
            return first
        }
    }

    package func entries(from position: LogPosition) async throws(ReadError) -> any LogEntries {
        guard let state = await reader.state(), let lasts = await reader.lastPositions() else {
            throw .failed("the log is closed")
        }
        let first = raiseFirst(to: state.first_seq)
        if position < first { throw .truncated(first: first) }
        // The server may be behind what was acknowledged, if it is no longer the leader or lost its last records.
        let last = max(state.last_seq, lasts.values.map(\.value).max() ?? 0)
        return LogPassEntries(pass: LogPass(reader, .everything, from: position, .through(last), following: nil))
    }

    package func entries(
        of shard: ShardID, from position: LogPosition, through barrier: LogPosition, following predecessor: LogTail?
    ) async throws(ReadError) -> any LogEntries {
        if predecessor == nil { try await expectBeginning(of: shard, at: position) }
        return LogPassEntries(
            pass: LogPass(
                reader, .shard(shard), from: position, .through(barrier.value), following: predecessor))
    }

    package func watch(_ scope: WatchScope, from position: LogPosition) async throws(ReadError) -> any LogEntries {
        switch scope {
        case .everything:
            let first = await firstPosition()
            if position < first { throw .truncated(first: first) }
        case .shard(let shard): try await expectBeginning(of: shard, at: position)
        }
        return LogPassEntries(pass: LogPass(reader, scope, from: position, .never, following: nil))
    }

    package func tail(of shard: ShardID) async throws(ReadError) -> LogTail? { try await reader.tail(of: shard) }

    package func end() async throws(ReadError) -> LogEnd {
        let leadership: Leadership
        // A mirror is complete when it has everything of its origin.
        do throws(LogReader.Trouble) { leadership = try await reader.leadership(in: options.originDomain) } catch {
            throw .failed(error.reason)
        }
        if options.originDomain == nil { await replicas.note(leader: leadership.server) }
        let last = LogPosition(leadership.state.last_seq)
        let known = lastKnown.withLock { known in
            known = max(known, last)
            return known
        }
        if last < known { throw .failed("the stream's leader is behind \(known)") }
        return LogEnd(last: leadership.state.last_seq == 0 ? nil : last, age: leadership.age)
    }

    package func found(_ shard: ShardID, on foundation: LogFoundation) { witness.note(LogTail(foundation), of: shard) }

    package func fill() async throws(ReadError) -> LogFill {
        do throws(LogReader.Trouble) {
            let leadership = try await reader.leadership()
            let state = leadership.state
            return LogFill(
                byteCount: Int(clamping: state.bytes), byteCountMax: leadership.byteCountMax,
                end: LogPosition(state.last_seq + 1))
        } catch {
            throw .failed(error.reason)
        }
    }

    /// Throws if records of the shard from `position` on were truncated.
    private func expectBeginning(of shard: ShardID, at position: LogPosition) async throws(ReadError) {
        let request = JetStreamAPI.GetRequest(seq: 1, next_by_subj: group.subject(of: shard))
        guard let found = await reader.insistOnLeader(request) else { throw .failed("the log is closed") }
        guard let first = found, first.sequence > position.value, case .success(let entry) = first.entry(in: group)
        else { return }
        if entry.record.number > 1 { throw .truncated(first: entry.position) }
    }
}

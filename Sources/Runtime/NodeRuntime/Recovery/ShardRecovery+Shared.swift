internal import Leaderboards
internal import NIOPosix
import NodeCalls
import ShardEngine
internal import ShardModel
internal import StoragePorts

/// Recovery of a shard that other nodes write to as well.
extension ShardRecovery {
    /// Loads the newest checkpoint that fits the log, this node's own or another's, and applies the log after it.
    /// - Parameter generation: a checkpoint that turned out to be damaged, and isn't used
    func recoverShared(
        _ id: ShardID, before generation: UInt64? = nil
    ) async throws(RecoveryError) -> RecoveredShard {
        var recovered = try await load(id, before: generation)
        let number = recovered.tail.number
        let mark = environment.ownership!.mark(of: id).flatMap { $0.number > number ? $0 : nil }
        let end = try await tail(of: id)
        if let problem = environment.ownership!.losses(of: id).problem(of: end) { throw .gap(id, problem) }
        guard let end else {
            if number > 0 {
                throw isMirror ? .early(id) : .gap(id, "the log is empty, and a checkpoint has record \(number)")
            }
            try await require(mark, of: id, before: nil)
            return recovered
        }
        // A mirror that was made again may not have reached the old one's end yet.
        if isMirror, number > end.number { throw .early(id) }
        let fit = try await fit(recovered.tail.point, of: id, before: end)
        if case .contradicts(let reason) = fit { throw .gap(id, reason) }
        try await require(mark, of: id, before: end)
        if try await fetchIfOfUse(id, fit, from: number, before: end) {
            recovered = try await load(id, before: nil)
        }
        let generations = recovered.checkpoint.generations
        if end.number > recovered.tail.number {
            do throws(RecoveryError) {
                try await applyShared(to: &recovered, through: end.position)
            } catch {
                switch error {
                case .hole(_, let numbers):
                    guard try await fetch(id, reaching: numbers.upperBound, before: end) else {
                        throw .unreachable(id, "\(error), and its region has no later checkpoint")
                    }
                case .log where !isMirror:
                    if try await !bridge(behind: recovered.tail.number, of: id, before: end) { throw error }
                default: throw error
                }
                return try await recoverShared(id)
            }
        }
        if let damage = recovered.damage {
            guard let damaged = generations.last else { throw .gap(id, damage) }
            return try await recoverShared(id, before: damaged)
        }
        try await removeLeftovers(of: [recovered])
        return recovered
    }

    func load(_ id: ShardID, before generation: UInt64?) async throws(RecoveryError) -> RecoveredShard {
        try await onThread { () throws(RecoveryError) in try loadCheckpoint(id, before: generation) }
    }

    /// Fetches another node's checkpoint if this node's is too old for the log, or much older than the other's.
    private func fetchIfOfUse(
        _ id: ShardID, _ fit: LogFit, from number: UInt64, before end: LogTail
    ) async throws(RecoveryError) -> Bool {
        if fit == .tooOld {
            if try await bridge(behind: number, of: id, before: end) { return true }
            let own = number > 0 ? "this node's checkpoint ends with record \(number)" : "this node has no checkpoint"
            let others = isMirror ? "its region has none" : "no other node has one"
            throw .unreachable(id, "\(own), the log begins later, and \(others) that fits")
        }
        // Reading the mirror is cheaper than a checkpoint from the distant origin.
        if isMirror { return false }
        let distance = exchange.keeping.fetchDistance
        guard end.number - number > distance else { return false }
        return try await fetch(id, reaching: number + distance, before: end)
    }

    var exchange: CheckpointExchange { environment.ownership!.exchange }
    private var isMirror: Bool { exchange.isMirror }

    /// Fetches a checkpoint that reaches further than the log can be read. If there is none, the nodes that have the shard in
    /// memory are asked to take one, for the next attempt.
    private func bridge(behind number: UInt64, of id: ShardID, before end: LogTail) async throws(RecoveryError) -> Bool
    {
        if try await fetch(id, reaching: number + 1, before: end) { return true }
        _ = await exchange.holdings(HoldingsQuestion(shards: [Int(id.number)], wish: .newer))
        return false
    }

    /// Applies the log up to a record that is known to exist. After `.interrupted`, `recovered` has what could be read.
    func applyShared(
        to recovered: inout RecoveredShard, through position: LogPosition
    ) async throws(RecoveryError) {
        let id = recovered.shard.id
        var from = recovered.tail.position.map { LogPosition($0.value + 1) } ?? .start
        var cause: RecoveryError?
        while true {
            do throws(ReadError) {
                var iterator = try await environment.ownership!.records(of: id, from: from, through: position)
                while let batch = try await iterator.next() {
                    do throws(RecoveryError) {
                        recovered = try await applyShared(batch, to: recovered)
                    } catch {
                        if case .newer(let id, let what) = error { throw .newer(id, at: batch[0].position, what) }
                        if case .hole = error { cause = error }
                        if error == .stopping { cause = error }
                        throw .corrupted(at: batch[0].position, "\(error)")
                    }
                    if recovered.damage != nil { return }
                }
                return
            } catch {
                if let cause { throw cause }
                // The next record may still be the first one left; applying it shows that.
                guard case .truncated(let first) = error, first > from else { throw RecoveryError(error) }
                from = first
            }
        }
    }

    /// Applies consecutive records. Those applied before are skipped.
    func applyShared(
        _ entries: [LogEntry], to recovered: RecoveredShard
    ) async throws(RecoveryError) -> RecoveredShard {
        try await onThread { [self] () throws(RecoveryError) in try applying(entries, to: recovered) }
    }

    /// The same on the calling thread, which may block.
    func applying(_ entries: [LogEntry], to recovered: RecoveredShard) throws(RecoveryError) -> RecoveredShard {
        var recovered = recovered
        for entry in entries where entry.record.number > recovered.tail.number {
            let due = recovered.tail.number + 1
            if isMirror, entry.record.number > due { throw .hole(recovered.shard.id, due...entry.record.number - 1) }
            try apply(entry, to: &recovered)
            if recovered.damage != nil { break }
        }
        return recovered
    }

    private func tail(of id: ShardID) async throws(RecoveryError) -> LogTail? {
        do throws(ReadError) {
            return try await environment.ownership!.log(of: id).tail(of: id)
        } catch {
            throw RecoveryError(error)
        }
    }

    func onThread<Value: Sendable>(
        _ body: @escaping @Sendable () throws(RecoveryError) -> Value
    ) async throws(RecoveryError) -> Value {
        try await environment.threads.run(or: RecoveryError.stopping, body)
    }
}

extension ShardTail {
    /// Nil before the first record.
    var point: ShardPoint? {
        position.map { ShardPoint(position: $0, number: number, hash: hash, epoch: epoch) }
    }
}

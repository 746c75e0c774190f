package import Leaderboards
package import NodeCalls
import ShardModel
internal import StoragePorts

/// Checks the invariants of a shard's log record by record: numbers without gaps and a hash chain (I2); epochs never
/// fall, and every record's writer has claimed its epoch (I1).
struct RecordInvariants {
    private var last: (number: UInt64, hash: ChainHash, epoch: UInt64)?
    /// The claim of the latest epoch, if it was read.
    private var claim: (epoch: UInt64, node: UInt64, incarnation: UInt64)?

    /// The problems of the next record.
    mutating func problems(of entry: LogEntry) -> [String] {
        let record = entry.record
        var problems: [String] = []
        func problem(_ text: String) { problems.append("record \(record.number) at \(entry.position): \(text)") }
        let due = last.map { $0.number + 1 } ?? (record.number == 1 ? 1 : nil)
        if let due, record.number != due { problem("\(due) was due") }
        if let hash = last?.hash ?? (record.number == 1 ? ChainHash.zero : nil), record.previousHash != hash {
            problem("it does not continue the hash chain")
        }
        if let epoch = last?.epoch {
            if record.epoch < epoch { problem("epoch \(record.epoch) after \(epoch)") }
            if record.kind == .claim, record.epoch == epoch { problem("epoch \(epoch) is claimed again") }
            if record.kind != .claim, record.epoch > epoch { problem("epoch \(record.epoch) without a claim") }
        } else if record.number == 1, record.kind != .claim {
            problem("the first record isn't a claim")
        }
        if record.kind == .claim {
            claim = (record.epoch, record.node, record.incarnation)
        } else if let claim, claim.epoch == record.epoch,
            (claim.node, claim.incarnation) != (record.node, record.incarnation)
        {
            problem("written by node \(record.node), and node \(claim.node) claimed epoch \(record.epoch)")
        }
        last = (record.number, entry.hash, record.epoch)
        return problems
    }
}

extension Node {
    /// Reads the headers of at most `limit` records of a shard, and checks them.
    ///
    /// - Parameter position: the first position; nil for the oldest record
    package func inspectLog(
        of number: Int, from position: LogPosition?, limit: Int
    ) async throws(ServiceError) -> LogInspection {
        let id = try inspectedShard(number).id
        var inspection = LogInspection()
        do throws(ReadError) {
            do throws(ReadError) {
                try await read(id, from: position ?? .start, limit, into: &inspection)
            } catch {
                guard case .truncated(let first) = error, position == nil else { throw error }
                inspection = LogInspection()
                try await read(id, from: first, limit, into: &inspection)
            }
        } catch {
            switch error {
            case .corrupted(let at, let reason): inspection.problems.append("at \(at): \(reason)")
            case .truncated(let first):
                throw .unavailable("the log starts at \(first); earlier records were truncated", retryAfter: 60)
            case .newer(_, let at, let what):
                let problem = "the remaining records were written by a newer version: \(what)"
                inspection.problems.append("at \(at) \(problem)")
            case .failed(let reason): throw .unavailable("the log can't be read: \(reason)", retryAfter: 1)
            }
        }
        return inspection
    }

    /// Limits one reading of a log that many shards share.
    private static var inspectionTimeMax: Duration { .seconds(5) }

    private func read(
        _ id: ShardID, from position: LogPosition, _ limit: Int, into inspection: inout LogInspection
    ) async throws(ReadError) {
        let first = environment.ownership == nil ? await environment.log.firstPosition() : .start
        guard var iterator = try await environment.records(of: id, from: max(position, first)) else { return }
        let end = environment.clock.uptime() + Self.inspectionTimeMax
        var invariants = RecordInvariants()
        while let batch = try await iterator.next() {
            for entry in batch {
                guard inspection.lines.count < limit, environment.clock.uptime() < end else {
                    inspection.next = entry.position
                    return
                }
                let record = entry.record
                guard record.shard == id else { continue }
                inspection.problems += invariants.problems(of: entry)
                let line = LogInspection.Line(
                    number: record.number, position: entry.position, epoch: record.epoch, kind: record.kind,
                    node: record.node, incarnation: record.incarnation, byteCount: record.encoded().bytes.count,
                    hash: entry.hash)
                inspection.lines.append(line)
            }
        }
    }
}

import Leaderboards
import ShardModel

/// Operation 84 remembers the request key of a score with levels, whose outcome is complete only after several operations.
///
///   varint  leaderboard number
///   run     request key, then u64 fingerprint of the submission
///   run     the outcome (`SubmissionOutcome+Codec`)
struct ReceiptOperation: LeaderboardOperation {
    var tag: OperationTag { .receipt }
    let leaderboard: UInt32
    let requestKey: UnsafeRawBufferPointer
    let fingerprint: UInt64
    let outcome: UnsafeRawBufferPointer
}

extension ReceiptOperation {
    init(_ submission: SubmissionOperation, outcome: UnsafeRawBufferPointer) {
        (leaderboard, requestKey, fingerprint) = (submission.leaderboard, submission.requestKey, submission.fingerprint)
        self.outcome = outcome
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = UInt32(truncatingIfNeeded: try reader.readVarint())
        requestKey = try reader.readRun()
        fingerprint = try reader.read()
        outcome = try reader.readRun()
        guard !requestKey.isEmpty, outcome.count <= UInt16.max else { throw .invalid("receipt") }
    }

    func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(leaderboard))
        writer.writeRun(requestKey)
        writer.write(fingerprint)
        writer.writeRun(outcome)
    }
}

extension IdempotencyKeys {
    /// Remembers the outcome of a submission that was logged without its request key.
    func logReceipt(
        _ outcome: SubmissionOutcome, of submission: SubmissionOperation, in leaderboard: Leaderboard,
        into record: inout RecordBuilder
    ) {
        var writer = ByteWriter(capacity: 256)
        outcome.write(to: &writer, windowNames: leaderboard.form.windowNames)
        writer.withBytes { apply(shard.log(ReceiptOperation(submission, outcome: $0), into: &record)) }
    }

    func apply(_ operation: ReceiptOperation) {
        remember(operation, in: shard.residentLeaderboard(operation.leaderboard))
    }
}

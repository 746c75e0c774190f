package import Leaderboards
package import ShardEngine
package import ShardModel

/// One step of a transaction in one leaderboard.
package struct TransactionStep: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "transaction-step"

    package var key: LeaderboardKey
    package var transaction: Transaction
    package var kind: Kind
    package var batch = SubmissionBatch()
    package var partners: [String] = []

    /// Sent as its name.
    package enum Kind: String, Sendable {
        case prepare, decide, recall, commit, release
    }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        batch.count == 0
            ? shard.missing(for: key) : shard.missing(for: batch, project: key.project)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> [SubmissionOutcome] {
        try shard.fences.check(batch, in: key.project, at: record.time)
        return switch kind {
        case .prepare:
            try shard.jointSubmitter.prepare(
                transaction, batch, in: key, decider: partners.first ?? "", into: &record)
        case .decide: try shard.jointSubmitter.decide(transaction, batch, in: key, for: partners, into: &record)
        case .recall: try shard.jointSubmitter.recall(batch, in: key, into: &record)
        case .commit, .release:
            try shard.jointSubmitter.finish(transaction, isCommitted: kind == .commit, in: key, into: &record)
        }
    }

    package static let layout = Layout(
        Self.init, .value(\.key), .value(\.transaction), .caseName(\.kind), .value(\.batch), .texts(\.partners))
}

/// Asks a leaderboard whether it has decided a transaction. If not, it never will.
package struct DecisionRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "transaction-decision"

    package var key: LeaderboardKey
    package var transaction: Transaction

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Bool {
        try shard.atomicSubmissions.inquire(transaction, in: key, into: &record)
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.transaction))
}

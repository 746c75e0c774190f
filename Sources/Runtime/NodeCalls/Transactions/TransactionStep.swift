package import Leaderboards
package import ShardEngine
package import ShardModel

/// One step of a transaction in one leaderboard.
package struct TransactionStep: LeaderboardChange {
    package typealias Answer = [SubmissionOutcome]
    package static let operation: PeerOperation = "transaction-step"

    package var key: LeaderboardKey
    package var transaction: Transaction
    package var kind: Kind
    package var batch = SubmissionBatch()
    package var partners: [String] = []

    package init(_ key: LeaderboardKey, _ transaction: Transaction, _ kind: Kind) {
        self.key = key
        self.transaction = transaction
        self.kind = kind
    }

    /// Sent as its name.
    package enum Kind: String, PeerMessage {
        case prepare, decide, recall, commit, release

        package func write(to writer: inout ByteWriter) { writer.writeRun(rawValue) }

        package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
            guard let step = Self(rawValue: try reader.readString()) else { throw .invalid("step of a transaction") }
            self = step
        }
    }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        batch.count == 0
            ? shard.missing(for: key) : shard.missing(for: batch, at: batch.submissions.indices, project: key.project)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64) throws(Refusal)
        -> [SubmissionOutcome]
    {
        switch kind {
        case .prepare: try shard.prepare(transaction, batch, in: key, decider: partners.first ?? "", into: &record)
        case .decide: try shard.decide(transaction, batch, in: key, for: partners, into: &record)
        case .recall: try shard.recall(batch, in: key, into: &record)
        case .commit, .release: try shard.finish(transaction, isCommitted: kind == .commit, in: key, into: &record)
        }
    }
}

extension TransactionStep {
    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        transaction.write(to: &writer)
        kind.write(to: &writer)
        batch.write(to: &writer)
        writer.writeRuns(partners)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try reader.readValue()
        transaction = try reader.readValue()
        kind = try reader.readValue()
        batch = try reader.readValue()
        partners = try reader.readStrings()
    }
}

/// Asks a leaderboard whether it has decided a transaction. If not, it never will.
package struct DecisionRequest: LeaderboardChange, Hashable {
    package typealias Answer = PeerFlag
    package static let operation: PeerOperation = "transaction-decision"

    package var key: LeaderboardKey
    package var transaction: Transaction

    package init(_ key: LeaderboardKey, _ transaction: Transaction) {
        self.key = key
        self.transaction = transaction
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64) throws(Refusal)
        -> PeerFlag
    {
        PeerFlag(try shard.inquire(transaction, in: key, into: &record))
    }
}

extension DecisionRequest {
    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        transaction.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try reader.readValue()
        transaction = try reader.readValue()
    }
}

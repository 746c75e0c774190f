package import Leaderboards
package import ShardModel

/// One attempt to enter scores into several leaderboards, all or none. `docs/internals/transactions.md` has the
/// protocol.
package struct Transaction: Hashable, Sendable {
    package let startedAt: Timestamp
    let number: UInt64

    /// - Parameter number: a random one
    package init(startedAt: Timestamp, number: UInt64) {
        self.startedAt = startedAt
        self.number = number
    }

    /// How long a leaderboard waits for the node that began a transaction, before its own node settles it.
    package static let patience = Duration.seconds(3)
}

/// A leaderboard's open duty in a transaction: to enter scores if its partner decides so, or to tell its partners that
/// it has decided.
package struct Promise: Sendable {
    package let transaction: Transaction
    /// Ids of leaderboards.
    package let partners: [String]
    /// Empty once decided.
    let batch: SubmissionBatch
    var dueAt: Timestamp

    package var isDecided: Bool { batch.count == 0 }
}

package struct OverduePromise: Sendable {
    package let key: LeaderboardKey
    package let promise: Promise
}

// Stored as their properties in order.

extension Transaction: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.write(startedAt.milliseconds)
        writer.write(number)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        startedAt = try reader.readTime()
        number = try reader.read()
    }
}

extension Promise: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        transaction.write(to: &writer)
        writer.writeRuns(partners)
        batch.write(to: &writer)
        writer.write(dueAt.milliseconds)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        transaction = try reader.readValue()
        partners = try reader.readStrings()
        batch = try reader.readValue()
        dueAt = try reader.readTime()
    }
}

extension Note {
    static func promise(_ transaction: Transaction) -> NoteKey<Promise> { NoteKey("t", transaction.encoded) }
    static let promises = NoteKey<Promise>("t")
    /// The transaction that a user's entries wait for.
    static func hold(on user: [UInt8]) -> NoteKey<Transaction> { NoteKey("h", user) }
    /// The latest transaction that was given up. Neither it nor an earlier one can be decided any more.
    static let fence = NoteKey<Transaction>("f")
}

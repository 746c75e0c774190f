package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks what became of the submission with a request key.
package struct ReceiptQuestion: LeaderboardQuestion, Hashable, FieldCoded {
    package static let operation: PeerOperation = "receipt"

    package var key: LeaderboardKey
    package var requestKey: [UInt8]

    package init(_ key: LeaderboardKey, requestKey: [UInt8]) {
        self.key = key
        self.requestKey = requestKey
    }

    package var lookedUpKey: [UInt8]? { requestKey }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> SubmissionOutcome {
        try shard.idempotencyKeys.receipt(requestKey, of: key, now: now)
    }

    package static let layout = Layout(Self.init, .value(\.key), .bytes(\.requestKey))
}

package import Leaderboards
package import ShardModel

/// A step of a partial restore in one shard: a byte for the case, counted from 1, then its values in order.
package enum RestoreStep: Sendable {
    case listErasure(user: [UInt8], kind: ErasureKind = .complete)
    /// Returns an `ErasureList.Page`.
    case readErasures(from: Int)
    /// The same with the newest entries. Needs log revision 3.
    case readLastErasures
    /// Returns a `RestoreOutcome`.
    case lockErasures(count: Int, until: Timestamp)
    case unlockErasures(until: Timestamp)
    /// Returns a `RestoreSurvey`.
    case survey(RestoreBatch)
    /// Returns the next claims and strikes of a copy of the leaderboard, as a list of `ValueField`.
    case readNotes(deletedAt: Timestamp?, from: [UInt8])
    case receive(ParcelLabel, offset: Int, bytes: [UInt8])
    /// Returns a `RestoreOutcome`.
    case commit(RestoreCommit)
    case discard(ParcelLabel)
    case stage(StagedFields)
}

/// Keys of one shard that are restored in one step: a leaderboard with a definition, or some Redis keys.
package struct RestoreBatch: Sendable {
    package static let countMax = 128

    package var keys: [LeaderboardKey]
    package let isDefined: Bool
    /// The time of their shard in the backup.
    package let moment: Timestamp
}

/// What the serving shard has in the place of a batch.
package struct RestoreSurvey: Sendable {
    package let existing: [LeaderboardKey]
    /// Nil if some are unknown.
    var commitments: [Commitments]? = []
    var projectBans: [[UInt8]] = []
    /// The claims, strikes and verdicts that the client has read, by the copy's time of deletion. Not encoded.
    private(set) var notes: [Timestamp?: [ValueField]] = [:]

    init(existing: [LeaderboardKey]) { self.existing = existing }

    package var isComplete: Bool { commitments != nil }
    package var fingerprint: UInt64 { IDHash(of: commitments?.encoded ?? []).value }

    /// The copies whose notes the client must add. One without claims or strikes may still have verdicts.
    package var copiesToRead: [Timestamp?] {
        (commitments ?? []).filter { $0.bannedNames != nil }.map(\.deletedAt)
    }

    package mutating func add(_ page: [ValueField], ofCopy deletedAt: Timestamp?) {
        notes[deletedAt, default: []] += page
    }
}

/// Puts a received parcel in place, unless the shard or the erasures have changed since the client packed it.
package struct RestoreCommit: Sendable {
    package let label: ParcelLabel
    package let batch: RestoreBatch
    package let replaces: Bool
    /// Of the survey.
    package let fingerprint: UInt64
    package let erasureCount: Int
    /// Set by the node that has locked the erasures.
    package var deadline = Timestamp(seconds: 0)

    package init(_ label: ParcelLabel, _ batch: RestoreBatch, replaces: Bool, fingerprint: UInt64, erasureCount: Int) {
        (self.label, self.batch, self.replaces) = (label, batch, replaces)
        (self.fingerprint, self.erasureCount) = (fingerprint, erasureCount)
    }
}

/// A byte for the case, counted from 1, then its value.
package enum RestoreOutcome: Hashable, Sendable {
    /// The other keys of the batch exist, and were left alone.
    case done(restored: [LeaderboardKey])
    case newErasures
    case newCommitments
}

package import Leaderboards
package import ShardEngine
package import ShardModel

/// Clears a leaderboard, or undoes that.
package struct ClearRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "clear"
    package static let fullTrash = ServiceError.refused(Clearing.fullTrash)
    package static let fullTrashAdvice = Clearing.fullTrashAdvice

    package var key: LeaderboardKey
    package var command: ClearCommand
    private var seed: UInt64 = 0

    package init(_ key: LeaderboardKey, _ command: ClearCommand) { (self.key, self.command) = (key, command) }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.clearing.missing(for: command, of: key, at: now)
    }

    package mutating func drawSeed(from random: () -> UInt64) { seed = random() }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> ClearOutcome {
        try shard.clearing.perform(command, on: key, seed: seed, into: &record)
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.command))
}

/// Lists the copies of a leaderboard that an undo can bring back, the latest first.
package struct ClearedCopiesQuestion: LeaderboardQuestion, Hashable, FieldCoded {
    package static let operation: PeerOperation = "cleared-copies"

    package var key: LeaderboardKey

    package init(_ key: LeaderboardKey) { self.key = key }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [DeletedLeaderboard] {
        try shard.clearing.clearedCopies(of: key, at: now)
    }

    package static let layout = Layout(Self.init, .value(\.key))
}

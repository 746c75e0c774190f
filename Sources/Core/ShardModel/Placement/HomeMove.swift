package import Leaderboards

/// The last move of a leaderboard between regions, as its shard in one of them knows it.
package struct HomeMove: Hashable, FieldCoded {
    /// Stored, so never reuse a number.
    package enum Stage: UInt8, Sendable {
        /// The old home has the leaderboard, and doesn't serve it.
        case leaving = 1
        /// The new home has and serves it.
        case arrived = 2
        /// The old home has dropped it.
        case left = 3
    }

    package let key: LeaderboardKey
    /// Counts the moves of this leaderboard.
    package let turn: UInt64
    package let from: String
    package let to: String
    package private(set) var stage = Stage.leaving

    /// Maximum number of leaderboards that were ever moved: every node of every region knows them all.
    package static let countMax = 4096

    package init(_ key: LeaderboardKey, turn: UInt64, from: String, to: String) {
        self.key = key
        self.turn = turn
        self.from = from
        self.to = to
    }

    package var home: String { stage == .leaving ? from : to }

    package func at(_ stage: Stage) -> HomeMove {
        var move = self
        move.stage = stage
        return move
    }

    package func isNewer(than other: HomeMove?) -> Bool {
        other.map { (turn, stage.rawValue) > ($0.turn, $0.stage.rawValue) } ?? true
    }

    package static let layout = Layout(Self.init, .value(\.key), .varint(\.turn), .text(\.from), .text(\.to)).then(
        .enumCase(\.stage))
}

package import Leaderboards

/// The last move of a leaderboard between regions, as its shard in one of them knows it:
///
///   run     project, run id, varint turn, run the region that it leaves, run its new home, u8 stage
package struct HomeMove: Hashable, Sendable {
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

    package func write(to writer: inout ByteWriter) {
        writer.writeKey(key)
        writer.writeVarint(turn)
        writer.writeRun(from)
        writer.writeRun(to)
        writer.write(stage.rawValue)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(
            try reader.readKey(), turn: try reader.readVarint(), from: try reader.readString(),
            to: try reader.readString())
        guard let stage = Stage(rawValue: try reader.read()) else { throw .invalid("stage of a move") }
        self.stage = stage
    }
}

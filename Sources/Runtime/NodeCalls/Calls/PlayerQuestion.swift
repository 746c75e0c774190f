package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks a question from a player's point of view, which shows no sign of a ban: run player, then the question.
package struct PlayerQuestion<Question: LeaderboardQuestion>: LeaderboardQuestion {
    package typealias Answer = Question.Answer
    package static var operation: PeerOperation { PeerOperation(rawValue: "player-" + Question.operation.rawValue) }
    package static var isForFollowers: Bool { Question.isForFollowers }

    package let player: [UInt8]
    package let question: Question

    package var key: LeaderboardKey { question.key }
    package var board: BoardSelector { question.board }
    package var options: ReadOptions { question.options }
    package var cost: Int { question.cost }

    package func missingLevels(in shard: Shard, at now: Timestamp, pins: inout [AnyObject]) -> [MissingPiece] {
        question.missingLevels(in: shard, at: now, pins: &pins)
    }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> Answer {
        try shard.read(key, board, as: player, now: now) { () throws(Refusal) in
            try question.answer(from: shard, at: now)
        }
    }
}

extension PlayerQuestion {
    package func write(to writer: inout ByteWriter) {
        writer.writeRun(player)
        question.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        player = try reader.readArray()
        question = try reader.readValue()
    }
}

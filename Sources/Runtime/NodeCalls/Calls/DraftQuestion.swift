package import Leaderboards
package import ShardEngine
package import ShardModel

/// Compares some rows of a ranking with those of its draft: the leaderboard's name, varint place of the first row.
///
/// It changes nothing, but needs what only changes load: both rankings in memory.
package struct DraftQuestion: LeaderboardChange, Hashable {
    package typealias Answer = DraftComparison
    package static let operation: PeerOperation = "compare-draft"

    package var key: LeaderboardKey
    package var offset: Int

    package init(_ key: LeaderboardKey, from offset: Int) {
        self.key = key
        self.offset = offset
    }

    package func apply(
        to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64
    ) throws(Refusal) -> DraftComparison {
        try shard.compareDraft(of: key, from: offset, now: record.time)
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeCount(offset)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try LeaderboardKey(from: &reader)
        offset = try reader.readCount()
    }
}

// A comparison: varint rows, varint moved, varint moves and each: run user, varint rank before, varint rank after or 0;
// varint total before and after, the first rows before and after, u8 whether both have the same entries.
extension DraftComparison: PeerMessage {
    package func write(to writer: inout ByteWriter) {
        writer.writeCount(count)
        writer.writeCount(movedCount)
        writer.writeCount(moves.count)
        for move in moves {
            writer.writeRun(move.user)
            writer.writeCount(move.before.number)
            writer.writeOptional(move.after)
        }
        writer.writeCount(totalBefore)
        writer.writeCount(totalAfter)
        PeerList(firstBefore).write(to: &writer)
        PeerList(firstAfter).write(to: &writer)
        writer.write(flag: isSame)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let (count, moved) = (try reader.readCount(), try reader.readCount())
        var moves: [Move] = []
        for _ in 0..<(try reader.readCount(atMost: Self.moveCountMax)) {
            moves.append(
                Move(
                    user: try reader.readArray(), before: Rank(try reader.readCount()),
                    after: try reader.readOptionalRank()))
        }
        self.init(
            count: count, movedCount: moved, moves: moves, totalBefore: try reader.readCount(),
            totalAfter: try reader.readCount(), firstBefore: try PeerList<Entry>(from: &reader).elements,
            firstAfter: try PeerList<Entry>(from: &reader).elements, isSame: try reader.readFlag())
    }
}

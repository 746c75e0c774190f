import Leaderboards
package import ShardModel

// A leaderboard as its tenant sees it:
//
//   its name, its definition as in records, i64 created, i64 updated, in milliseconds, varint entries
extension LeaderboardDescription: PeerMessage {
    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        definition.write(to: &writer)
        writer.write(createdAt.milliseconds)
        writer.write(updatedAt.milliseconds)
        writer.writeCount(entryCount)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(
            key: try LeaderboardKey(from: &reader), definition: try LeaderboardDefinition(from: &reader),
            createdAt: Timestamp(milliseconds: try reader.read()),
            updatedAt: Timestamp(milliseconds: try reader.read()), entryCount: try reader.readCount())
    }
}

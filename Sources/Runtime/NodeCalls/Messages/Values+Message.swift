package import Leaderboards
package import ShardModel

// A position in the log: varint.
extension LogPosition: PeerMessage {
    package func write(to writer: inout ByteWriter) { writer.writeVarint(value) }
    package init(from reader: inout ByteReader) throws(ByteReader.Problem) { self.init(try reader.readVarint()) }
}

// An answer and its position in the log: varint position, then the value.
extension Positioned: PeerMessage where Value: PeerMessage {
    package func write(to writer: inout ByteWriter) {
        position.write(to: &writer)
        value.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let position = try LogPosition(from: &reader)
        self.init(try Value(from: &reader), at: position)
    }
}

internal import Leaderboards
import NodeCalls
internal import ShardModel
internal import StoragePorts

/// Asks an owner how far a follower must be to answer a fresh read: varint shard, varint the follower's last record.
struct TailQuestion: PeerMessage, Hashable {
    var shard: Int
    var applied: UInt64

    func write(to writer: inout ByteWriter) {
        writer.writeCount(shard)
        writer.writeVarint(applied)
    }
}

extension TailQuestion {
    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(shard: try reader.readCount(atMost: ShardLayout.shardCountMax), applied: try reader.readVarint())
    }
}

/// varint the number of the last record, varint its epoch, varint records that the follower lacks, and for each varint position,
/// run bytes.
struct TailAnswer: PeerMessage {
    var number: UInt64
    var epoch: UInt64
    /// All that it lacks, or none.
    var records: [(position: LogPosition, bytes: [UInt8])] = []

    /// Nil if one is damaged.
    var entries: [LogEntry]? {
        try? records.map { position, bytes in
            let decoded = try bytes.withUnsafeBytes { try LogRecord.decode($0) }
            return LogEntry(position: position, record: decoded.record, hash: decoded.hash)
        }
    }

    func write(to writer: inout ByteWriter) {
        writer.writeVarint(number)
        writer.writeVarint(epoch)
        writer.writeCount(records.count)
        for (position, bytes) in records {
            writer.writeVarint(position.value)
            writer.writeRun(bytes)
        }
    }
}

extension TailAnswer {
    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(number: try reader.readVarint(), epoch: try reader.readVarint())
        for _ in 0..<(try reader.readCount(atMost: RecentRecords.countMax)) {
            records.append((LogPosition(try reader.readVarint()), try reader.readArray()))
        }
    }
}

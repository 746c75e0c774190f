internal import Foundation
internal import Leaderboards
internal import NIOCore
internal import ShardModel
internal import StoragePorts

/// A message of the stream, as a replica returns it.
struct StoredMessage: Hashable {
    var sequence: UInt64
    var subject: String
    var payload: ByteBuffer

    /// Reads a reply of direct get. Nil if it has no message.
    init?(_ message: Message) {
        guard message.status == nil, let sequence = message.headers.number("Nats-Sequence"),
            let subject = message.headers["Nats-Subject"]
        else { return nil }
        self.sequence = sequence
        self.subject = subject
        payload = message.payload
    }

    init?(_ stored: JetStreamAPI.GetReply.Stored) {
        sequence = stored.seq
        subject = stored.subject
        payload = ByteBuffer(bytes: stored.data ?? .init())
    }

    /// Decodes the record.
    func entry(in group: LogGroup) -> Result<LogEntry, RecordProblem> {
        guard let shard = group.shard(of: subject) else { return .failure(RecordProblem("subject \(subject)")) }
        do throws(LogRecord.DecodingError) {
            let (record, byteCount, hash) = try payload.withUnsafeReadableBytes {
                bytes throws(LogRecord.DecodingError) in try LogRecord.decode(bytes)
            }
            guard byteCount == payload.readableBytes else { return .failure(RecordProblem("bytes after the record")) }
            guard record.shard == shard else {
                return .failure(RecordProblem("a record of shard \(record.shard) on the subject of \(shard)"))
            }
            return .success(LogEntry(position: LogPosition(sequence), record: record, hash: hash))
        } catch {
            return .failure(RecordProblem("\(error)", newerRecordOf: error.isOfNewerVersion ? shard : nil))
        }
    }
}

/// What is wrong with a replica's record.
struct RecordProblem: Error, Hashable, CustomStringConvertible {
    let description: String
    /// The shard, if the record is intact but was written by a newer version.
    let newerRecordOf: ShardID?

    init(_ description: String, newerRecordOf shard: ShardID? = nil) {
        self.description = description
        newerRecordOf = shard
    }
}

internal import Leaderboards
internal import ShardModel
internal import StoragePorts

/// Consecutive records of a shard, without those that have no events or only lost scores. The last is always kept.
struct LogExcerpt: Sendable {
    let first: UInt64
    /// The chain hash before record `first`.
    let previousHash: ChainHash
    /// The record from which on each of these projects loses its score events.
    var losses: [String: UInt64] = [:]
    /// The times of the lost events.
    var periods: [String: ClosedRange<Timestamp>] = [:]
    var entries: [LogEntry] = []

    /// Precondition of both: the excerpt is complete.
    var shard: ShardID { entries[0].record.shard }
    var records: ClosedRange<UInt64> { first...entries[entries.count - 1].record.number }

    func continues(_ place: ShardPoint) -> Bool {
        records.contains(place.number + 1) && (place.number >= first || place.hash == previousHash)
    }
}

/// A file of the spool: u8 version (2), varint excerpts, then for each
///
///     varint first record, 16 B previous hash
///     varint losses, then for each: run project, varint record
///     varint periods, then for each: run project, i64 first and last millisecond (not in version 1)
///     varint entries, then for each: varint position, run record (`LogRecord+Codec`)
struct SpoolFile: ByteCoded {
    var excerpts: [LogExcerpt] = []

    init(_ excerpts: [LogExcerpt]) { self.excerpts = excerpts }

    func write(to writer: inout ByteWriter) {
        writer.write(UInt8(2))
        writer.writeCount(excerpts.count)
        for excerpt in excerpts {
            writer.writeVarint(excerpt.first)
            writer.write(excerpt.previousHash.low)
            writer.write(excerpt.previousHash.high)
            writer.writeCount(excerpt.losses.count)
            for (project, record) in excerpt.losses.sorted(by: { $0.key < $1.key }) {
                writer.writeRun(project)
                writer.writeVarint(record)
            }
            writer.writeCount(excerpt.periods.count)
            for (project, period) in excerpt.periods.sorted(by: { $0.key < $1.key }) {
                writer.writeRun(project)
                writer.write(period.lowerBound.milliseconds)
                writer.write(period.upperBound.milliseconds)
            }
            writer.writeCount(excerpt.entries.count)
            for entry in excerpt.entries {
                writer.writeVarint(entry.position.value)
                writer.writeRun(entry.record.encoded().bytes)
            }
        }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let version = try reader.read(UInt8.self)
        guard 1...2 ~= version else { throw .invalid("version") }
        for _ in try reader.readIndices() {
            var excerpt = LogExcerpt(
                first: try reader.readVarint(), previousHash: ChainHash(low: try reader.read(), high: try reader.read())
            )
            for _ in try reader.readIndices() {
                let project = try reader.readString()
                excerpt.losses[project] = try reader.readVarint()
            }
            for _ in try version == 1 ? 0..<0 : reader.readIndices() {
                let (project, first) = (try reader.readString(), try reader.readTime())
                excerpt.periods[project] = first...max(first, try reader.readTime())
            }
            for _ in try reader.readIndices() {
                let (position, bytes) = (LogPosition(try reader.readVarint()), try reader.readRun())
                guard let decoded = try? LogRecord.decode(bytes) else { throw .invalid("record") }
                excerpt.entries.append(LogEntry(position: position, record: decoded.record, hash: decoded.hash))
            }
            guard let last = excerpt.entries.last, last.record.number >= excerpt.first else {
                throw .invalid("excerpt")
            }
            excerpts.append(excerpt)
        }
    }
}

internal import Glibc
internal import Leaderboards
internal import ShardModel
package import StoragePorts

// A file of records contains only records in the layout of LogRecord+Codec; their checksums and their chain protect
// them. Over HTTP each record has its position before it, and the end is marked:
//
//   u64     position, then the record
//   u64     UInt64.max, then u64: number of records before
//   u64     UInt64.max - 1, then u64: instead of the end, if the rest can't be sent; the error's code (BackupError)
package enum RecordStream {
    package static func frame(_ entry: LogEntry) throws(BackupError) -> [UInt8] {
        let record = entry.record.encoded()
        guard record.hash == entry.hash else { throw .damaged("record \(record.number) of shard \(record.shard)") }
        return entry.position.value.littleEndianBytes + record.bytes
    }

    package static func end(after count: Int) -> [UInt8] { [UInt64.max, UInt64(count)].flatMap(\.littleEndianBytes) }

    package static func failure(_ error: any Error) -> [UInt8] {
        [UInt64.max - 1, BackupError.code(of: error)].flatMap(\.littleEndianBytes)
    }

    /// Decodes records that each follow their position. Only a shard's last one is hashed: the others get the hash that
    /// their successor names, and a replay checks it.
    static func entries(in bytes: ArraySlice<UInt8>) throws(BackupError) -> [(LogEntry, encoded: ArraySlice<UInt8>)] {
        var (rest, frames) = (bytes, [(record: LogRecord, bytes: ArraySlice<UInt8>)]())
        while !rest.isEmpty {
            let found = try decoding(rest.dropFirst(8)) { try (LogRecord.validate($0), LogRecord(validated: $0)) }
            guard let (byteCount, record) = found else { throw .damaged("a record is incomplete") }
            frames.append((record, rest.prefix(8 + byteCount)))
            rest = rest.dropFirst(8 + byteCount)
        }
        var successors: [ShardID: LogRecord] = [:]
        let entries: [(LogEntry, encoded: ArraySlice<UInt8>)] = frames.reversed().map { record, frame in
            let (next, encoded) = (successors.updateValue(record, forKey: record.shard), frame.dropFirst(8))
            let named = next?.number == record.number &+ 1 ? next?.previousHash : nil
            let hash = named ?? encoded.withUnsafeBytes { record.previousHash.extended(by: $0) }
            let position = LogPosition(PieceStream.load(frame, 0, as: UInt64.self))
            return (LogEntry(position: position, record: record, hash: hash), encoded)
        }
        return entries.reversed()
    }

    /// The record at the start of `bytes`. Nil if it is incomplete.
    ///
    /// - Parameter trustsChain: takes its hash from the next record, if that follows in `bytes`
    static func record(_ bytes: ArraySlice<UInt8>, trustsChain: Bool = false) throws(BackupError) -> (
        record: LogRecord, byteCount: Int, hash: ChainHash
    )? {
        try decoding(bytes) { try trustsChain ? LogRecord.decode(inChain: $0) : LogRecord.decode($0) }
    }

    private static func decoding<Value>(_ bytes: ArraySlice<UInt8>, _ body: (UnsafeRawBufferPointer) throws -> Value)
        throws(BackupError) -> Value?
    {
        do { return try bytes.withUnsafeBytes(body) } catch {
            if case LogRecord.DecodingError.truncated = error { return nil }
            throw .damaged("not a valid record: \(error)")
        }
    }
}

/// Decodes records with their positions as their bytes arrive.
struct RecordDecoder {
    private var rest: ArraySlice<UInt8> = []
    private var count = 0
    private(set) var isAtEnd = false

    mutating func feed(_ more: [UInt8]) { rest += more }

    mutating func next() throws(BackupError) -> LogEntry? {
        if isAtEnd {
            guard rest.isEmpty else { throw .damaged("there is data after the end") }
            return nil
        }
        guard rest.count >= 16 else { return nil }
        let position = PieceStream.load(rest, 0, as: UInt64.self)
        if position == .max - 1 {
            throw BackupError.received(PieceStream.load(rest, 8, as: UInt64.self), of: nil, "")
        }
        if position == .max {
            let total = PieceStream.load(rest, 8, as: UInt64.self)
            guard total == count else { throw .damaged("it has \(count) records instead of \(total)") }
            rest = rest.dropFirst(16)
            isAtEnd = true
            return try next()
        }
        guard let (record, byteCount, hash) = try RecordStream.record(rest.dropFirst(8)) else { return nil }
        rest = rest.dropFirst(8 + byteCount)
        count += 1
        return LogEntry(position: LogPosition(position), record: record, hash: hash)
    }
}

/// Reads and checks a file of records. The positions of its entries are the records' numbers.
package final class RecordFile {
    private let path: String
    private let file: Int32
    /// Saves hashing the records, for a reader beside one that checks their chain.
    package var trustsChain = false
    private var rest: ArraySlice<UInt8> = []

    package init(_ path: String) throws(BackupError) {
        self.path = path
        file = try Disk.open(path, O_RDONLY)
    }

    deinit { close(file) }

    package func next() throws(BackupError) -> LogEntry? {
        while true {
            do throws(BackupError) {
                if !rest.isEmpty,
                    let (record, byteCount, hash) = try RecordStream.record(rest, trustsChain: trustsChain)
                {
                    rest = rest.dropFirst(byteCount)
                    return LogEntry(position: LogPosition(record.number), record: record, hash: hash)
                }
            } catch {
                throw .damaged("\(path): \(error)")
            }
            guard let part = try Disk.readPart(of: file, at: path) else {
                guard rest.isEmpty else { throw .damaged("\(path): ends in the middle of a record") }
                return nil
            }
            rest += part
        }
    }
}

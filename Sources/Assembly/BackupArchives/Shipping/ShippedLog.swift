package import Leaderboards
import ShardModel
package import StoragePorts

/// A log group, read as encoded records.
package enum ShippedLog: Sendable {
    /// Returns whether to continue.
    package typealias Visit = (LogPosition, UnsafeRawBufferPointer) -> Bool

    /// `scan` visits the records from a position on without decoding them, and may block.
    case local(any CommitLog, scan: @Sendable (LogPosition, Visit) throws -> Void)
    case shared(any SharedLog)

    /// The last record that was shipped.
    struct Cursor: Hashable, Sendable, Codable {
        var position: UInt64
        /// Covers the hash of the shard's earlier records. Nil if the log was empty, and began at `position`.
        var checksum: UInt32?

        var next: UInt64 { checksum == nil ? position : position + 1 }
    }

    /// Fields of an encoded record.
    struct Fields {
        let cursor: Cursor
        let shard: Int
        let number: UInt64

        init(_ position: LogPosition, _ record: UnsafeRawBufferPointer) {
            let header = LogRecord.identify(record)
            cursor = Cursor(position: position.value, checksum: header.checksum)
            (shard, number) = (Int(header.shard.number), header.number)
        }
    }

    func first() async -> UInt64 {
        switch self {
        case .local(let log, _): return await log.firstPosition().value
        case .shared(let log): return await log.firstPosition().value
        }
    }

    /// The position of the last durable record.
    func last() async throws -> UInt64? {
        switch self {
        case .local(let log, _): return await log.lastPositions().values.filter { $0 > .start }.max()?.value
        case .shared(let log): return try await log.end().last?.value
        }
    }

    /// Precondition: the log has a record at or after `start`, and `visit` stops at the last one.
    func read(from start: UInt64, _ visit: Visit) async throws {
        do {
            switch self {
            case .local(_, let scan): try scan(LogPosition(start), visit)
            case .shared(let log):
                let entries = try await log.watch(.everything, from: LogPosition(start))
                try await Self.read(entries, visit)
            }
        } catch ReadError.truncated {
            throw ShippingBreak.gap("the log was truncated before it was shipped")
        } catch ReadError.corrupted(let position, let reason) {
            throw ShippingBreak.gap("the log is damaged at \(position): \(reason)")
        }
    }

    private static func read(_ entries: some LogEntries, _ visit: Visit) async throws {
        for try await batch in entries {
            for entry in batch {
                guard entry.record.encoded().bytes.withUnsafeBytes({ visit(entry.position, $0) }) else { return }
            }
        }
    }

    private func record(from position: UInt64) async throws -> Fields? {
        guard let last = try await last(), position <= last else { return nil }
        var found: Fields?
        try await read(from: position) {
            found = Fields($0, $1)
            return false
        }
        return found
    }

    func end() async throws -> Cursor {
        if let last = try await last(), let record = try await record(from: last) { return record.cursor }
        return Cursor(position: await first())
    }

    /// False if the log was truncated beyond the cursor, rolled back or replaced.
    func continues(_ cursor: Cursor) async throws -> Bool {
        do {
            let found = try await record(from: cursor.position)
            return cursor.checksum == nil ? found?.number ?? 1 == 1 : found?.cursor == cursor
        } catch ShippingBreak.gap {
            return false
        }
    }

    /// Whether the record at the cursor is gone although it wasn't truncated.
    func hasLost(_ cursor: Cursor) async throws -> Bool {
        guard cursor.checksum != nil, try await !continues(cursor) else { return false }
        return await first() <= cursor.position
    }

    /// Whether the log begins with the successors of these records, as it does after a restore.
    func begins(after numbers: [UInt64]) async throws -> Bool {
        guard let last = try await last() else { return numbers.allSatisfy { $0 == 0 } }
        var found: [Int: UInt64] = [:]
        var count = 0
        try await read(from: first()) { position, bytes in
            let record = Fields(position, bytes)
            if found[record.shard] == nil { found[record.shard] = record.number - 1 }
            count += 1
            return position.value < last && count < 2 * numbers.count
        }
        return numbers.indices.allSatisfy { numbers[$0] == found[$0, default: 0] }
    }

    /// Whether the log was restored or truncated, rather than beginning with an empty shard.
    func hasPast() async throws -> Bool {
        try await record(from: first())?.number ?? 1 > 1
    }
}

/// Why a node can't append to a timeline.
enum ShippingBreak: Error, CustomStringConvertible {
    case conflict
    case gap(String)
    case lostControlChanges
    case foreignArchive
    case foreignDatabase
    case changedLocation
    case secondWriter(RefusalMarker)

    var description: String {
        switch self {
        case .conflict: "another node has continued the backup"
        case .gap(let reason): "\(reason), so a new timeline begins"
        case .lostControlChanges: "the control database has lost changes, so a new timeline begins"
        case .foreignArchive:
            "the location holds the backup of another installation: restore that backup, or choose an empty location"
        case .foreignDatabase: "the control database is empty or belongs to another installation"
        case .changedLocation: "the location has lost the latest segments, or was replaced"
        case .secondWriter(let marker):
            "another node was writing to this location while this one ran. On a copy, turn backup off. "
                + "To take the location over, stop the other node and delete \(marker.path)"
        }
    }
}

package import Leaderboards

/// A deleted leaderboard that can still be brought back.
///
/// It stays in its shard, with a prefix before its id and those of its parts. The prefix has everything that a list
/// shows, so listing loads nothing:
///
///   the id of value stores, "d", then 16 hexadecimal digits each: deleted at, expires at, entries
package struct DeletedLeaderboard: Hashable, Sendable {
    /// The key that it had.
    package let key: LeaderboardKey
    /// Distinguishes the deleted leaderboards with one key.
    package let deletedAt: Timestamp
    package let expiresAt: Timestamp
    /// The visible all-time entries when it was deleted.
    package let entryCount: Int

    fileprivate static let marker = LeaderboardKey.valueStoreID + "d"
    package static let prefixByteCount = marker.utf8.count + 3 * 16

    package init(_ key: LeaderboardKey, deletedAt: Timestamp, expiresAt: Timestamp, entryCount: Int) {
        (self.key, self.deletedAt, self.expiresAt, self.entryCount) = (key, deletedAt, expiresAt, entryCount)
    }

    /// Takes the key of the whole or of a part. Nil for a key that isn't in the trash.
    package init?(trashKey: LeaderboardKey) {
        guard trashKey.isTrashed else { return nil }
        let bytes = Array(trashKey.id.utf8.dropFirst(Self.marker.utf8.count))
        let fields: [Int64] = [0, 16, 32].compactMap { start in
            let digits = String(decoding: bytes[start..<start + 16], as: UTF8.self)
            return UInt64(digits, radix: 16).map { Int64(bitPattern: $0) }
        }
        guard fields.count == 3 else { return nil }
        let id = String(decoding: bytes[48...].prefix { $0 != 1 }, as: UTF8.self)
        self.init(
            LeaderboardKey(project: trashKey.project, id: id), deletedAt: Timestamp(milliseconds: fields[0]),
            expiresAt: Timestamp(milliseconds: fields[1]), entryCount: Int(fields[2]))
    }

    package var prefix: String {
        Self.marker + [deletedAt.milliseconds, expiresAt.milliseconds, Int64(entryCount)].map(Self.digits).joined()
    }

    package var trashKey: LeaderboardKey { trashKey(of: key) }

    package func trashKey(of part: LeaderboardKey) -> LeaderboardKey {
        LeaderboardKey(project: part.project, id: prefix + part.id)
    }

    /// Its position in lists, which sorts the latest deletion first.
    package var cursor: String { Self.digits(~deletedAt.milliseconds) + key.id }

    private static func digits(_ number: Int64) -> String { zeroPadded(UInt64(bitPattern: number), 16, radix: 16) }
}

extension DeletedLeaderboard: ByteCoded {
    package func write(to writer: inout ByteWriter) { writer.writeKey(trashKey) }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        guard let deleted = Self(trashKey: try reader.readKey()) else { throw .invalid("deleted leaderboard") }
        self = deleted
    }
}

extension Sequence<DeletedLeaderboard> {
    /// The next ones in the order of lists.
    package func page(after cursor: String, limit: Int) -> [DeletedLeaderboard] {
        let all: [(cursor: String, deleted: DeletedLeaderboard)] = map { ($0.cursor, $0) }
        return all.filter { $0.cursor > cursor }.sorted { $0.cursor < $1.cursor }.prefix(limit).map(\.deleted)
    }
}

extension LeaderboardKey {
    var isTrashed: Bool {
        id.utf8.first == 0xF4 && id.utf8.count > DeletedLeaderboard.prefixByteCount
            && id.utf8.starts(with: DeletedLeaderboard.marker.utf8)
    }

    /// The key before the deletion, or itself.
    package var untrashed: LeaderboardKey {
        guard isTrashed else { return self }
        let rest = id.utf8.dropFirst(DeletedLeaderboard.prefixByteCount)
        return LeaderboardKey(project: project, id: String(decoding: rest, as: UTF8.self))
    }
}

/// A period during which a leaderboard was deleted. Events with its id are then another one's.
package struct Absence: Hashable, FieldCoded {
    package var start: Timestamp
    package var end: Timestamp

    package init(start: Timestamp, end: Timestamp) { (self.start, self.end) = (start, end) }

    package static let layout = Layout(Self.init, .time(\.start), .time(\.end))
}

extension [Absence] {
    /// Excludes both ends, because the leaderboard's own scores can share a record with its deletion or return.
    package func include(_ time: Timestamp) -> Bool { contains { $0.start < time && time < $0.end } }
}

extension DeletedLeaderboard {
    /// Explains `Objection.copyOutdated`.
    package static let outdatedAdvice =
        "A later copy of this leaderboard had other bans, strikes or claims. Bring back that copy, "
        + "or ask the operator for a partial restore."
}

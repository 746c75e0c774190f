package import Leaderboards
package import ShardModel

/// The erasures of a project, which one of its shards lists so that a partial restore can repeat them.
///
/// An erasure is listed before it visits leaderboards, and a restore locks the list while a leaderboard arrives. So
/// either the restore knows the erasure, or the erasure finds the leaderboard. The notes of its memo:
///
///   1, u64 big-endian number   an `Entry`
///   2                          the `Head`
package struct ErasureList: Sendable {
    /// u64 the player, i64 the time.
    struct Entry: Sendable {
        let player: IDHash
        let at: Timestamp
    }

    /// varint the number of the next entry, optional i64 the end of the lock.
    struct Head: Sendable {
        var count = 0
        var lockedUntil: Timestamp?
    }

    /// Consecutive entries: the entries, varint the number after them.
    package struct Page: Sendable {
        var entries: [Entry] = []
        package internal(set) var next: Int

        package var isEmpty: Bool { entries.isEmpty }
    }

    private var times: [IDHash: Timestamp] = [:]
    private var latest = Timestamp(milliseconds: .min)

    package init() {}

    /// No leaderboard has this key. Its shard has the list.
    package static func key(of project: String) -> LeaderboardKey {
        LeaderboardKey(project: project, id: "\u{2}erasures")
    }

    package mutating func add(_ page: Page) { for entry in page.entries { add(entry) } }

    package mutating func add(sha256: [UInt8], at time: Timestamp) throws(ByteReader.Problem) {
        add(Entry(player: try IDHash.decode(Array(sha256.prefix(8))), at: time))
    }

    func hasAny(from start: Timestamp) -> Bool { latest >= start }

    func contains(_ name: UnsafeRawBufferPointer, from start: Timestamp) -> Bool {
        times[IDHash(of: name)].map { $0 >= start } ?? false
    }

    private mutating func add(_ entry: Entry) {
        times[entry.player] = max(entry.at, times[entry.player] ?? entry.at)
        latest = max(latest, entry.at)
    }

    fileprivate static let entryPrefix = [UInt8(ascii: "1")]
    fileprivate static let headNote = [UInt8(ascii: "2")]
    fileprivate static let pageCountMax = 8192

    fileprivate static func entryNote(_ number: Int) -> [UInt8] {
        entryPrefix + withUnsafeBytes(of: UInt64(number).bigEndian) { Array($0) }
    }

    fileprivate static func memo(of project: String) -> DeletedLeaderboard {
        DeletedLeaderboard(
            key(of: project), deletedAt: Timestamp(seconds: 0), expiresAt: Timestamp(seconds: 7_258_118_400),
            entryCount: MemoKind.erasures.rawValue)
    }
}

// Precondition: `missingErasures` returns nothing.
extension Shard {
    func missingErasures(of project: String) -> [MissingPiece] {
        missingWhole(ErasureList.memo(of: project).trashKey).map { [$0] } ?? []
    }

    func erasures(of project: String, from number: Int) -> ErasureList.Page {
        var page = ErasureList.Page(next: number)
        erasureMemo(of: project)?.members.notes.forEach(from: ErasureList.entryNote(number)) { key, value in
            guard key.starts(with: ErasureList.entryPrefix) else { return false }
            page.entries.append(Note.value(validated: Array(value)))
            page.next = Int(clamping: ValueNote.number(in: key.dropFirst()) &+ 1)
            return page.entries.count < ErasureList.pageCountMax
        }
        return page
    }

    func listErasure(of user: [UInt8], in project: String, into record: inout RecordBuilder) throws(Refusal) {
        let number = try unlockedHead(of: project, at: record.time).count
        let memo = store(ErasureList.Head(count: number + 1), of: project, &record)
        let new = ErasureList.Entry(player: IDHash(of: user), at: record.time)
        carryOut(
            NoteOperation(leaderboard: memo.number, key: ErasureList.entryNote(number), value: new.encoded),
            into: &record)
        // More than one, so that the list can shrink. The new entry ends the loop at the latest.
        for _ in 0..<16 {
            guard let key = memo.members.notes.firstKey(from: ErasureList.entryPrefix),
                let bytes = memo.members.notes[key]
            else { return }
            let oldest: ErasureList.Entry = Note.value(validated: bytes)
            guard oldest.at.advanced(by: Self.memoRetention) < record.time else { return }
            carryOut(NoteOperation(leaderboard: memo.number, key: key, value: nil), into: &record)
        }
    }

    /// Returns false, and doesn't lock, if the list has grown beyond `count`.
    func lockErasures(of project: String, count: Int, until end: Timestamp, into record: inout RecordBuilder)
        throws(Refusal) -> Bool
    {
        guard try unlockedHead(of: project, at: record.time).count == count else { return false }
        _ = store(ErasureList.Head(count: count, lockedUntil: end), of: project, &record)
        return true
    }

    func unlockErasures(of project: String, lockedUntil end: Timestamp, into record: inout RecordBuilder) {
        let head = erasureHead(of: project)
        if head.lockedUntil == end { _ = store(ErasureList.Head(count: head.count), of: project, &record) }
    }

    private func erasureMemo(of project: String) -> Leaderboard? {
        numbers[ErasureList.memo(of: project).trashKey].map(residentLeaderboard)
    }

    private func erasureHead(of project: String) -> ErasureList.Head {
        guard let bytes = erasureMemo(of: project)?.members.notes[ErasureList.headNote] else {
            return ErasureList.Head()
        }
        return Note.value(validated: bytes)
    }

    private func unlockedHead(of project: String, at now: Timestamp) throws(Refusal) -> ErasureList.Head {
        let head = erasureHead(of: project)
        if let end = head.lockedUntil, end > now { throw .objection(.busy) }
        return head
    }

    private func store(_ head: ErasureList.Head, of project: String, _ record: inout RecordBuilder) -> Leaderboard {
        let memo = erasureMemo(of: project) ?? makeMemo(ErasureList.memo(of: project), into: &record)
        carryOut(NoteOperation(leaderboard: memo.number, key: ErasureList.headNote, value: head.encoded), into: &record)
        return memo
    }
}

extension ErasureList.Entry: ByteCoded {
    func write(to writer: inout ByteWriter) {
        player.write(to: &writer)
        writer.write(at.milliseconds)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(player: try reader.readValue(), at: try reader.readTime())
    }
}

extension ErasureList.Head: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.writeCount(count)
        writer.writeOptional(lockedUntil)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(count: try reader.readCount(), lockedUntil: try reader.readOptionalTime())
    }
}

extension ErasureList.Page: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        entries.write(to: &writer)
        writer.writeCount(next)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(entries: try reader.readValue(), next: try reader.readCount())
    }
}

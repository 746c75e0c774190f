import Leaderboards
import ShardModel

/// The `PlayerMark`s of one kind in a player directory. Numbers are big-endian, and the digest is the player's.
///
///     0xA5 kind digest                  the mark
///     0xA6 kind 0                       u64 count, u64 revision
///     0xA6 kind 1 until digest          an index by expiry
///     0xA6 kind 2 hash until digest     an index of sources
///
/// Invariant: the count and the indexes cover exactly the stored marks, including those that have expired.
struct MarkTable {
    let kind: PlayerMark.Kind
    let directory: Leaderboard?

    private static let digestByteCount = 16
    private static let hour: Int64 = 3_600_000

    private var notes: Notes? { directory?.members.notes }
    private var prefix: [UInt8] { [0xA5, kind.rawValue] }
    private func index(_ number: UInt8) -> [UInt8] { [0xA6, kind.rawValue, number] }
    private func digest(_ user: [UInt8]) -> [UInt8] { Array(AccountNote.player.key(user).dropFirst()) }

    var count: Int { Int(clamping: Self.number(notes?[index(0)] ?? [])) }
    var revision: UInt64 { Self.number((notes?[index(0)] ?? []).dropFirst(8)) }

    subscript(user: [UInt8]) -> PlayerMark? { notes?.decoded(prefix + digest(user)) }

    var firstToExpire: PlayerMark? { notes?.first(1, withPrefix: index(1)).first.flatMap(mark(at:)) }

    /// The full hour after the first expiry, so that a busy project isn't due every second.
    var nextSweep: Timestamp? {
        guard let key = notes?.first(1, withPrefix: index(1)).first?.key else { return nil }
        return Timestamp(milliseconds: (Int64(clamping: Self.number(key.dropFirst(3))) / Self.hour + 1) &* Self.hour)
    }

    /// The index entries of a source, oldest first.
    func entries(ofSource hash: UInt64) -> [DirectoryNote] {
        notes?.first(.max, withPrefix: index(2) + Self.bytes(hash)) ?? []
    }

    func mark(at entry: DirectoryNote) -> PlayerMark? {
        notes?.decoded(prefix + entry.key.suffix(Self.digestByteCount))
    }

    /// Calls `body` with the stored marks in the order of their digests, until it returns false.
    func forEach(after user: [UInt8]? = nil, _ body: (UnsafeRawBufferPointer) -> Bool) {
        let prefix = prefix
        notes?.forEach(from: user.map { prefix + digest($0) + [0] } ?? prefix) { $0.starts(with: prefix) && body($1) }
    }

    /// The notes that replace or remove a player's mark.
    func changes(setting new: PlayerMark?, for user: [UInt8], at now: Timestamp) -> [DirectoryNote] {
        let old = self[user]
        if old == new { return [] }
        let count = count + (new == nil ? 0 : 1) - (old == nil ? 0 : 1)
        // Mixed with the time, because an empty table forgets its revision, and a restore takes it back.
        let revision = PlayerMark.hash(of: Self.bytes(revision ^ UInt64(clamping: now.milliseconds)) + user)
        var changes = indexKeys(of: old).map { DirectoryNote($0, nil) }
        changes += indexKeys(of: new).map { DirectoryNote($0, []) }
        changes.append(DirectoryNote(prefix + digest(user), new?.encoded))
        changes.append(DirectoryNote(index(0), count > 0 ? Self.bytes(UInt64(count)) + Self.bytes(revision) : nil))
        return changes
    }

    private func indexKeys(of mark: PlayerMark?) -> [[UInt8]] {
        guard let mark, let until = mark.until else { return [] }
        let end = Self.bytes(UInt64(clamping: until.milliseconds)) + digest(mark.user)
        var keys = [index(1) + end]
        if kind == .source, let hash = mark.hashes.first { keys.append(index(2) + Self.bytes(hash) + end) }
        return keys
    }

    static func bytes(_ number: UInt64) -> [UInt8] { withUnsafeBytes(of: number.bigEndian) { Array($0) } }
    static func number(_ bytes: some Collection<UInt8>) -> UInt64 { bytes.prefix(8).reduce(0) { $0 << 8 | UInt64($1) } }
}

extension Leaderboard {
    /// When a player directory has expired marks to remove.
    var nextMarkSweep: Timestamp? {
        guard hasNotes else { return nil }
        return PlayerMark.Kind.allCases.compactMap { MarkTable(kind: $0, directory: self).nextSweep }.min()
    }
}

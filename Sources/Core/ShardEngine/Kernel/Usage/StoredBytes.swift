internal import Leaderboards
internal import RankTrees
internal import ShardModel

/// Definition of stored bytes: approximately what a project's leaderboards take. It counts names and entries instead of
/// memory, so it's the same on every machine and in every version.
///
///     a leaderboard or plain set   512 and the bytes of its id
///     a member of it                16 and the bytes of the name, once for all its boards
///     a row of a board              32, 8 for each column after the first, 4 for each dimension, and its metadata's
///     bytes
///     a value of a dimension        64 and its bytes, or 8 for its gap; the first 64 come with the leaderboard
///     its rank trees               512 for all-time and for each window, if the dimension describes the player
///     a season                     128 after the first 16 of its leaderboard, and 2,048 for each open one after 8
///     a note                        its bytes
///     an attachment                 its bytes, once for all boards
enum StoredBytes {
    static func ofLeaderboard(_ key: LeaderboardKey) -> Int { 512 + key.id.utf8.count }

    @inline(__always)
    static func ofMember(nameByteCount: Int) -> Int { 16 + nameByteCount }

    static func ofValue(byteCount: Int, at index: Int, treeCount: Int) -> Int {
        index < 64 ? 0 : byteCount == 0 ? 8 : 64 + byteCount + 512 * treeCount
    }

    /// Upper bound for the new values of one score.
    static var ofValuesMax: Int { 20 << 10 }

    static func ofEntry(columns: Int, dimensions: Int) -> Int { 32 + 8 * (columns - 1) + 4 * dimensions }
}

/// The seasons of a leaderboard or level, without those of its draft. They take memory even if they have no entries.
struct SeasonCounts {
    var all = 0
    var open = 0

    var storedBytes: Int { 128 * max(0, all - 16) + 2048 * max(0, open - 8) }

    mutating func count(_ slot: Leaderboard.SeasonSlot, _ change: Int = 1) {
        if slot.isDraft { return }
        all += change
        if !slot.isClosed { open += change }
    }

    /// The stored bytes that it takes to open more.
    func growth(by count: Int) -> Int { SeasonCounts(all: all + count, open: open + count).storedBytes - storedBytes }
}

extension SeasonSlots {
    var counts: SeasonCounts { reduce(into: SeasonCounts()) { $0.count($1) } }
}

/// The size of a leaderboard.
package struct LeaderboardSize: Hashable, Sendable {
    struct Waiver: Hashable, Sendable {
        var entries = 0
        var storedBytes = 0
    }

    /// Number of entries in all its boards.
    var entries = 0
    /// As defined by `StoredBytes`.
    var storedBytes = 0
    /// False for an estimate from the manifest of an older version, without names and metadata. The size is then
    /// measured when the leaderboard is loaded.
    var isExact = true
    /// The part in rankings that are off. Set only in the size that an account has counted.
    var waived = Waiver()

    var billed: Holdings { Holdings(entries: entries - waived.entries, storedBytes: storedBytes - waived.storedBytes) }

    /// As its members count it.
    var gross: Self { Self(entries: entries, storedBytes: storedBytes, isExact: isExact) }
}

extension Leaderboard {
    /// Measures the size again, as a check of `members.size`. For sealed seasons that are only on disk, counts the
    /// entries without metadata. It visits no entry, because dropping a season calls it.
    func measureSize() -> LeaderboardSize {
        var size = LeaderboardSize(storedBytes: StoredBytes.ofLeaderboard(key) + members.notes.byteCount)
        size.storedBytes += members.table.count * StoredBytes.ofMember(nameByteCount: 0) + members.table.nameBytes
        size.storedBytes += Components.attachedPieces(of: members)?.byteCount ?? 0
        if members.countsValues { size.storedBytes += members.storedValueBytes + seasons.counts.storedBytes }
        size.add(rows: allTime.count, of: rules, in: allTime)
        for slot in seasons where !slot.isDraft {
            // Entries of withdrawn members remain in stored sealed seasons.
            let rows = slot.isClosed ? slot.entryCount : slot.board?.count ?? 0
            size.add(rows: rows, of: rules, in: slot.board)
        }
        return size
    }

    /// The entries that count as the project's.
    var countedRows: Int {
        seasons.reduce(allTime.count) { $0 + ($1.isDraft ? 0 : $1.isClosed ? $1.entryCount : $1.board?.count ?? 0) }
    }
}

extension LeaderboardSize {
    fileprivate mutating func add(rows: Int, of rules: BoardRules, in board: Board?) {
        entries += rows
        storedBytes += rows * rules.entryBytes + (board?.metadataByteCount ?? 0)
    }
}

extension LeaderboardManifest {
    /// An estimate from the manifest alone.
    var estimatedSize: LeaderboardSize {
        let rows = seasons.reduce(allTime.entryCount) { $0 + $1.board.entryCount }
        let perRow = StoredBytes.ofEntry(columns: definition.columns.count, dimensions: definition.dimensions.count)
        return LeaderboardSize(
            entries: rows,
            storedBytes: StoredBytes.ofLeaderboard(key) + memberSlots * StoredBytes.ofMember(nameByteCount: 0)
                + rows * perRow,
            isExact: false)
    }
}

import Leaderboards
import ShardModel

/// A ranking according to the definitions, made by sorting an array.
struct TwinBoard {
    struct Row {
        var user: [UInt8]
        var values: [Column.Value]
        var at: Timestamp
        var metadata: [UInt8]?
        /// Increases with each change of an entry: among equal scores the lower number was reached earlier.
        var reached: Int
        /// The member's dimension values while the board is open.
        var attributes: [String]
    }

    final class SortCache {
        var rows: [Row]?
        var entries: [View: [Entry]] = [:]
    }

    struct View: Hashable {
        let dimension: Int?
        let value: String?
        let viewer: [UInt8]?
        let hasMetadata: Bool
    }

    let definition: LeaderboardDefinition
    var rows: [[UInt8]: Row] = [:] { didSet { cache = SortCache() } }
    /// Whether the time of the score decides among equal scores, instead of the order of arrival.
    var isByTime = false { didSet { cache = SortCache() } }
    /// Members whom only they themselves see.
    var hidden: Set<[UInt8]> = [] { didSet { cache = SortCache() } }
    /// Spares the queries between two changes from sorting again.
    var cache = SortCache()

    /// The index of a dimension and one of its values.
    typealias Part = (dimension: Int, value: String)

    /// - Parameter viewer: sees their own row, even if they are hidden
    func sorted(_ part: Part? = nil, seenBy viewer: [UInt8]?) -> [Row] {
        let all = cache.rows ?? rows.values.sorted(by: precedes)
        cache.rows = all
        return all.filter { row in
            if let part, part.value.isEmpty || row.attributes[part.dimension] != part.value { return false }
            return !hidden.contains(row.user) || row.user == viewer
        }
    }

    private func precedes(_ left: Row, _ right: Row) -> Bool {
        let order = Self.compare(left.values, right.values, definition.columns)
        if order != 0 { return order < 0 }
        switch definition.tie {
        case .first, .sharedWithGap, .sharedDense: return place(of: left) < place(of: right)
        case .last: return place(of: left) > place(of: right)
        case .member: return left.user.lexicographicallyPrecedes(right.user)
        }
    }

    private func place(of row: Row) -> (Int64, Int) { (isByTime ? row.at.milliseconds : 0, row.reached) }

    /// Negative if `left` is better.
    static func compare(_ left: [Column.Value], _ right: [Column.Value], _ columns: [Column]) -> Int {
        var index = 0
        while index < columns.count, left[index] == right[index] { index += 1 }
        if index == columns.count { return 0 }
        let isLess =
            switch (left[index], right[index]) {
            case (.integer(let left), .integer(let right)): left < right
            case (.decimal(let left), .decimal(let right)): left < right
            default: preconditionFailure("columns have one type")
            }
        return isLess == (columns[index].order == .ascending) ? -1 : 1
    }

    /// The ranks of sorted rows.
    func ranks(of rows: [Row]) -> [Rank] {
        var ranks: [Rank] = []
        var distinct = 0
        for (index, row) in rows.enumerated() {
            let isNew = index == 0 || Self.compare(rows[index - 1].values, row.values, definition.columns) != 0
            if isNew { distinct += 1 }
            switch definition.tie {
            case .first, .last, .member: ranks.append(Rank(index + 1))
            case .sharedWithGap: ranks.append(isNew ? Rank(index + 1) : ranks[index - 1])
            case .sharedDense: ranks.append(Rank(distinct))
            }
        }
        return ranks
    }

    func rank(of user: [UInt8]) -> Rank? {
        guard let own = rows[user] else { return nil }
        let ahead = rows.values.filter { precedes($0, own) && !hidden.contains($0.user) }
        switch definition.tie {
        case .first, .last, .member: return Rank(ahead.count + 1)
        case .sharedWithGap: return Rank(ahead.count { $0.values != own.values } + 1)
        case .sharedDense: return Rank(Set(ahead.map { $0.values } + [own.values]).count)
        }
    }

    func entries(_ part: Part?, seenBy viewer: [UInt8]?, metadata: Bool) -> [Entry] {
        // All viewers who aren't hidden see the same.
        var ranked: [UInt8]?
        if let viewer, hidden.contains(viewer) { ranked = self.rows[viewer]?.user }
        let view = View(dimension: part?.dimension, value: part?.value, viewer: ranked, hasMetadata: metadata)
        if let known = cache.entries[view] { return known }
        let rows = sorted(part, seenBy: viewer)
        let entries = zip(rows, ranks(of: rows)).map { row, rank in
            Entry(
                rank: rank, user: row.user, score: Score(row.values), updatedAt: row.at,
                metadata: metadata ? row.metadata : nil)
        }
        cache.entries[view] = entries
        return entries
    }
}

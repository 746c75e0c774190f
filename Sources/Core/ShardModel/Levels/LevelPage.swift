package import Leaderboards

/// Selects levels of one dimension, the declared ones first and otherwise in the order of their values' bytes.
package struct LevelQuery: Hashable, Sendable, FieldCoded {
    package static let limitMax = 1000

    /// Nil for the leaderboard's first run dimension.
    package var dimension: String?
    /// As in a `BoardSelector`.
    package var window: String?
    package var season: String?
    /// What the values begin with. A level with exactly this value comes first.
    package var prefix = ""
    /// The last value of the previous page.
    package var after: String?
    package var limit: Int
    /// Whose entries to add.
    package var user: [UInt8]?
    /// The player who asks. They see themselves even if they are hidden, but no other hidden `user`.
    package var player: [UInt8]?
    /// If false, rows have no counts or entries, and no ranking is loaded.
    package var readsRankings = true

    package init(limit: Int) { self.limit = limit }

    package static let layout = Layout(Self.init(limit:), .count(\.limit, atMost: limitMax)).then(
        .optionalText(\.dimension), .optionalText(\.window), .optionalText(\.season), .text(\.prefix),
        .optionalText(\.after), .optionalBytes(\.user), .optionalBytes(\.player), .flag(\.readsRankings))
}

/// Levels with their record holders, and one player's entries.
package struct LevelPage: SeasonAnswer, FieldCoded {
    package struct Row: Sendable, FieldCoded {
        package var level: Level
        package var playerCount = 0
        /// Indices in `records` and `ownEntries`.
        package var record: Int?
        package var own: Int?

        package init(level: Level) { self.level = level }

        package static let layout = Layout(Self.init(level:), .value(\.level)).then(
            .count(\.playerCount), .optionalCount(\.record), .optionalCount(\.own))
    }

    package var dimension: String
    package var rows: [Row] = []
    /// Apart from the rows, so that `NameDirectory` can name them in place.
    package var records: [Entry] = []
    package var ownEntries: [Entry] = []
    /// The number of levels with the query's prefix.
    package var total = 0
    package var hasMore = false
    package var season: String?
    package var nextReset: Timestamp?
    package var isOverByTestClock: Bool?

    package init(dimension: String) { self.dimension = dimension }

    package func record(of row: Row) -> Entry? { row.record.map { records[$0] } }
    package func ownEntry(of row: Row) -> Entry? { row.own.map { ownEntries[$0] } }

    package static let layout = Layout(Self.init(dimension:), .text(\.dimension)).then(
        .value(\.rows), .value(\.records), .value(\.ownEntries), .count(\.total), .flag(\.hasMore),
        .optionalText(\.season), .optionalTime(\.nextReset), .optional(\.isOverByTestClock, of: .flag(\.self))
    ).checking("levels") { page in page.rows.allSatisfy(page.hasEntries) }

    private func hasEntries(of row: Row) -> Bool {
        (row.record ?? -1) < records.count && (row.own ?? -1) < ownEntries.count
    }
}

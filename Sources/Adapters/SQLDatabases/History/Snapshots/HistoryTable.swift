/// A table of the history, as backups copy it. `HistoryBackupTests` compares `all` with the schema.
struct HistoryTable: Sendable {
    /// How a restore gets the changes that came after the snapshot.
    enum Upkeep: Sendable {
        /// They follow from the records, or are never made by this version.
        case derived
        /// Events, and how far the feed has stored them. Only an unbroken chain of changes is of use.
        case feed
        /// What users have set or are owed.
        case state
    }

    private let stem: String
    let upkeep: Upkeep
    /// Those of the primary key come first.
    let columns: [String]
    let keyCount: Int
    /// Set in the tables of a volume.
    private(set) var volume: Int64?
    private let marks: [Character?]
    private let pageRowCount: Int

    /// A `#` before a column's name marks an integer, and a `*` bytes.
    private init(_ stem: String, _ upkeep: Upkeep, key: String, _ others: String = "", page: Int = 2000) {
        let marked = "\(key) \(others)".split(separator: " ")
        (self.stem, self.upkeep, pageRowCount) = (stem, upkeep, page)
        columns = marked.map { String($0.drop { "#*".contains($0) }) }
        marks = marked.map(\.first)
        keyCount = key.split(separator: " ").count
    }

    init?(named name: String) {
        let volume = name.split(separator: "_").last.flatMap { Int64($0) }
        let tables = volume.map { Self.all(ofVolume: $0, isPacked: true) } ?? Self.all
        guard let table = tables.first(where: { $0.name == name }) else { return nil }
        self = table
    }

    var name: String { "history_" + stem + (volume.map { "_\($0)" } ?? "") }
    var key: [String] { Array(columns.prefix(keyCount)) }
    var hasBlocks: Bool { stem == Self.blocks.stem || stem == Self.tails.stem }

    func of(volume: Int64) -> HistoryTable {
        var table = self
        table.volume = volume
        return table
    }

    // MARK: Reading

    var selection: String { "SELECT \(columns.joined(separator: ", ")) FROM \(name)" }

    /// Gives the values of `selection` their types, since Postgres returns only text.
    func values(of row: SQLRow) throws(SQLError) -> [SQLValue] {
        var row = row
        return try marks.map { mark throws(SQLError) -> SQLValue in
            switch mark {
            case "#": SQLValue(try row.optionalInteger())
            case "*": .bytes(try row.bytes())
            default: SQLValue(try row.optionalText())
            }
        }
    }

    func rows(_ clauses: String = "", _ parameters: [SQLValue] = [], in connection: any SQLConnection) throws(SQLError)
        -> [[SQLValue]]
    {
        try connection.run("\(selection) \(clauses)", parameters).map(values(of:))
    }

    /// The next rows in key order. Empty at the end.
    ///
    /// - Parameters:
    ///   - last: a row or its key; nil for the first page
    ///   - staysInProject: leaves out rows whose first column differs from that of `last`
    func page(after last: [SQLValue]?, staysInProject: Bool = false, in connection: any SQLConnection) throws(SQLError)
        -> [[SQLValue]]
    {
        let order = "ORDER BY \(key.joined(separator: ", ")) LIMIT \(pageRowCount)"
        guard let last else { return try rows(order, in: connection) }
        let compared = (staysInProject ? 1 : 0)..<keyCount
        let names = columns[compared].joined(separator: ", ")
        let places = compared.map { "$\($0 + 1)" }.joined(separator: ", ")
        let condition = (staysInProject ? "project = $1 AND " : "") + "(\(names)) > (\(places))"
        return try rows("WHERE \(condition) \(order)", Array(last.prefix(keyCount)), in: connection)
    }
}

extension HistoryTable {
    /// Without the tables of volumes.
    static let all: [HistoryTable] = [
        turn, volumes, packedVolumes, hours, projects, places, backlogs, gaps, scoreGaps,
        endpoints, endpointChanges, deliveries, attempts, delivered, replays, spreads, sizes, trims,
        Self("boards", .derived, key: "#shard #number", "project leaderboard definition", page: 500),
        Self("backlog_notes", .derived, key: "#shard #record #number name", "project definition", page: 500),
        Self("erasures", .derived, key: "project #volume member", "#at #turn"),
        Self("players", .derived, key: "player", "#first_day #last_day #days #owner"),
        Self(
            "days", .derived, key: "project #day",
            "#players #new_players #week_change #month_change #back_1 #back_7 #back_28"),
        spans,
        Self("counted", .derived, key: "project", "#as_of #position"),
        Self("visits", .derived, key: "#bucket #number", "project #day players", page: 500),
        Self("visit_buckets", .derived, key: "#bucket", "#visits #first_day #since"),
        // Older versions kept reviews here. They move into the shards after an upgrade.
        Self("rules", .derived, key: "project leaderboard", "rules"),
        Self("review_places", .derived, key: "project", "#turn #number"),
        Self(
            "reviews", .derived, key: "project id",
            "leaderboard member kind rule event #at score reason state #decided_at decided_by note"),
    ]

    static func all(ofVolume volume: Int64, isPacked: Bool) -> [HistoryTable] {
        (isPacked ? [events, blocks, tails, index] : [events]).map { $0.of(volume: volume) }
    }

    static let turn = Self("turn", .feed, key: "#id", "#value #log_end")
    static let volumes = Self("volumes", .feed, key: "#number", "#period #first_turn #begun_at")
    static let packedVolumes = Self("packed_volumes", .feed, key: "#number")
    static let hours = Self("hours", .feed, key: "#hour", "#first_turn")
    static let projects = Self(
        "projects", .feed, key: "project",
        "#turn #number #published_turn #published_number #published_rare_turn #published_rare_number")
    static let places = Self("places", .feed, key: "#shard", "#record #hash_low #hash_high #epoch #position")
    static let backlogs = Self(
        "backlogs", .feed, key: "#shard project",
        "#next_record #last_record #position #since #parent_shard #parent_record")
    static let gaps = Self("gaps", .feed, key: "#shard #turn", "#first_record #last_record reason #at")
    static let scoreGaps = Self(
        "score_gaps", .feed, key: "#shard project #last_record #first_record", "reason #at #first_at #last_at")

    static let endpoints = Self(
        "endpoints", .state, key: "project id",
        "#turn #number #failing_since #paused_at pause_reason #revision #changed #rests_until #rare_turn #rare_number")
    static let endpointChanges = Self("endpoint_changes", .state, key: "#id", "#value")
    static let deliveries = Self(
        "deliveries", .state, key: "project endpoint event",
        "state type leaderboard member #turn #number details #queued_at #attempts #first_attempt #next_attempt"
            + " #last_status #last_milliseconds last_problem")
    static let attempts = Self(
        "attempts", .state, key: "project endpoint event #at", "#status #milliseconds problem answer", page: 500)
    static let delivered = Self("delivered", .state, key: "project", "#total")
    static let replays = Self(
        "replays", .state, key: "project leaderboard", "id #revision definition current progress", page: 50)
    static let spreads = Self("spreads", .state, key: "project leaderboard #day", "#entries scores", page: 500)
    static let trims = Self("trims", .state, key: "project part", "#at")

    static let spans = Self(
        "spans", .derived, key: "#step #start project leaderboard", "#scores #changes #new_entries #peak")
    static let sizes = Self("sizes", .derived, key: "project #volume", "#turn #number #block #row_bytes #block_bytes")

    static let events = Self(
        "events", .feed, key: "project #turn #number", "id type #at leaderboard member details", page: 200)
    static let blocks = Self("blocks", .feed, key: "project #block", blockColumns, page: 16)
    static let tails = Self("tails", .feed, key: "project #block", blockColumns, page: 32)
    private static let index = Self("index", .derived, key: "project #slot", "*entries", page: 200)
    private static let blockColumns = "#last_turn #last_number #scores #earliest_at #latest_at *numbers *texts"
}

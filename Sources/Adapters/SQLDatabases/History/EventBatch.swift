internal import EventHistories
internal import Events
internal import Leaderboards
internal import ShardModel

/// The events of one transaction, encoded before its turn is known: scores as blocks, and the others as rows.
struct EventBatch: Sendable {
    /// The values of `columns`, without the turn.
    private var rows: [[SQLValue]] = []
    private var blocks: [(project: String, blocks: [NewBlock])] = []
    /// The number of each project's last event.
    private var lastNumbers: [String: Int64] = [:]
    private(set) var projects: Set<String> = []

    private static let columns = ["project", "number", "id", "type", "at", "leaderboard", "member", "details", "turn"]

    /// - Parameter packs: false stores scores as rows too, which tests compare blocks with
    init(_ parts: [FeedPart], packs: Bool, compresses: Bool) {
        var (streams, number, rows) = (Streams(), EventPlace.start.number, [[SQLValue]]())
        for part in parts where packs {
            streams.countScores(in: part.events, isReserve: false, compresses: compresses)
            streams.countScores(in: part.reserve, isReserve: true, compresses: compresses)
        }
        func add(_ event: FeedEvent, isReserve: Bool) {
            number += 1
            let stream = streams.stream(of: event.key.project, isReserve: isReserve)
            if !isReserve { stream.lastNumber = number }
            if let packer = stream.packer, event.type.isOutcome, case .score(let run) = event.content {
                return packer.add(event, run, number: number)
            }
            let document = EventDocument(event)
            rows.append([
                .text(stream.name), .integer(number), .text(document.id), .text(String(document.type.rawValue)),
                .integer(document.at.milliseconds), .text(document.leaderboard), SQLValue(document.user),
                .text(document.storedDetails),
            ])
        }
        for part in parts { part.forEachStored(add) }
        self.rows = rows
        for (name, stream) in streams.all.sorted(by: { $0.key < $1.key }) {
            projects.insert(stream.project)
            lastNumbers[name] = stream.lastNumber
            if let packer = stream.packer { blocks.append((name, packer.blocks)) }
        }
    }

    /// An estimate of its memory.
    var byteCount: Int {
        var count = rows.count * Self.columns.count * MemoryLayout<SQLValue>.stride
        for case .text(let text) in rows.joined() { count += text.utf8.count }
        for new in blocks.flatMap(\.blocks) { count += new.block.byteCount }
        return count
    }

    /// False if `insert` would begin an hour or a volume, or add tables. That takes an exclusive turn.
    func hasTables(_ volumes: VolumeChoice, _ connection: any SQLConnection) throws(SQLError) -> Bool {
        if rows.isEmpty, blocks.isEmpty { return true }
        let statement = """
            SELECT (SELECT COUNT(*) FROM history_packed_volumes p WHERE p.number = v.number) FROM history_volumes v
            WHERE period >= $1 AND EXISTS (SELECT 1 FROM history_hours WHERE hour = $2) ORDER BY v.number DESC LIMIT 1
            """
        let packedCount = try connection.integer(statement, .integer(volumes.period), .integer(volumes.now.hour))
        return packedCount.map { $0 > 0 || blocks.isEmpty } ?? false
    }

    /// Returns whether it began a volume.
    func insert(in turn: Int64, _ volumes: VolumeChoice, _ connection: any SQLConnection) throws(SQLError) -> Bool {
        if rows.isEmpty, blocks.isEmpty { return false }
        let (volume, isNew) = try connection.volume(volumes, turn)
        try connection.run(
            "INSERT INTO history_hours (hour, first_turn) VALUES ($1, $2) ON CONFLICT (hour) DO NOTHING",
            .integer(volumes.now.hour), .integer(turn))
        if !rows.isEmpty {
            try connection.insert(rows.map { $0 + [.integer(turn)] }, into: "history_events_\(volume)", Self.columns)
        }
        if !blocks.isEmpty {
            try connection.addBlockTables(to: volume)
            var placed = blocks
            for project in placed.indices {
                for index in placed[project].blocks.indices { placed[project].blocks[index].block.last.turn = turn }
            }
            try ProjectScores.append(placed, to: volume, connection)
        }
        let ends: [[SQLValue]] = lastNumbers.sorted { $0.key < $1.key }.map {
            [.text($0.key), .integer(turn), .integer($0.value), .integer(0), .integer(0)]
        }
        try connection.run(each: ends) {
            "INSERT INTO history_projects (project, turn, number, published_turn, published_number) VALUES \($0)"
                + " ON CONFLICT (project) DO UPDATE SET turn = excluded.turn, number = excluded.number"
                + (connection.isPostgres ? ", writer = excluded.writer" : "")
        }
        return isNew
    }
}

/// The events of each project, and its reserve. Consecutive events usually have the same project and need no look-up.
private struct Streams {
    final class Stream {
        let project: String
        let name: String
        var packer: ScorePacker?
        var lastNumber: Int64?

        init(project: String, name: String) { (self.project, self.name) = (project, name) }
    }

    private(set) var all: [String: Stream] = [:]
    private var last: Stream?
    private var lastReserve: Stream?

    /// The number of a project's scores decides the size of its blocks. Indices avoid a copy of each event.
    mutating func countScores(in events: [FeedEvent], isReserve: Bool, compresses: Bool) {
        for index in events.indices where events[index].id.type.isOutcome {
            guard case .score = events[index].content else { continue }
            let stream = stream(of: events[index].key.project, isReserve: isReserve)
            if stream.packer == nil { stream.packer = ScorePacker(for: events[index], compresses: compresses) }
            stream.packer?.total += 1
        }
    }

    mutating func stream(of project: String, isReserve: Bool) -> Stream {
        if let stream = isReserve ? lastReserve : last, stream.project == project { return stream }
        let name = isReserve ? EventQuery.reserve(of: project) : project
        let stream = all[name] ?? Stream(project: project, name: name)
        all[name] = stream
        if isReserve { lastReserve = stream } else { last = stream }
        return stream
    }
}

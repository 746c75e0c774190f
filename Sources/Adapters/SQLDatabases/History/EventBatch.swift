internal import EventDocuments
internal import Feeds
internal import Leaderboards
internal import ShardModel

/// The events of one transaction, encoded before its turn is known: scores as blocks, and the others as rows.
struct EventBatch: Sendable {
    /// The values of `columns`, without the turn.
    private var rows: [[SQLValue]] = []
    private var blocks: [(project: String, blocks: [NewBlock])] = []
    /// The number of each project's last event.
    private var lastNumbers: [String: Int64] = [:]

    private static let columns = ["project", "number", "id", "type", "at", "leaderboard", "member", "details", "turn"]
    private static let projects = "history_projects (project, turn, number, published_turn, published_number)"

    init(_ parts: [FeedPart], compresses: Bool) {
        self.init(packs: parts.allSatisfy(\.areNodesCurrent), compresses: compresses) { add in
            for part in parts { part.forEachStored(add) }
        }
    }

    /// - Parameter packs: false while older nodes, which only read rows, share the history
    init(packs: Bool, compresses: Bool, events: (_ add: (FeedEvent, _ isReserve: Bool) -> Void) -> Void) {
        var (scores, place) = ([String: [PackedScore]](), EventPlace.start)
        events { event, isReserve in
            place.number += 1
            let project = isReserve ? EventQuery.reserve(of: event.key.project) : event.key.project
            if !isReserve { lastNumbers[project] = place.number }
            if packs, let score = PackedScore(event, at: place) { return scores[project, default: []].append(score) }
            let document = EventDocument(event)
            rows.append([
                .text(project), .integer(place.number), .text(document.id), .text(String(document.type.rawValue)),
                .integer(document.at.milliseconds), .text(document.leaderboard), SQLValue(document.user),
                .text(document.storedDetails),
            ])
        }
        for (project, own) in scores.sorted(by: { $0.key < $1.key }) {
            let count = max(1, own.count / ProjectScores.sealedCountMin)
            let bounds: [Int] = (0...count).map { $0 * own.count / count }
            let new = zip(bounds, bounds.dropFirst()).map { NewBlock(own[$0..<$1], compresses: compresses) }
            blocks.append((project, new))
        }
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
            "INSERT INTO \(Self.projects) VALUES \($0)"
                + " ON CONFLICT (project) DO UPDATE SET turn = excluded.turn, number = excluded.number"
        }
        return isNew
    }
}

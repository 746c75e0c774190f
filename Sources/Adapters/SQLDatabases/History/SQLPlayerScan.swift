internal import EventHistories
internal import Events
internal import Leaderboards
internal import ShardModel

/// Reads the events of many players, volume by volume: first their rows, then each block that has one of them, once.
struct SQLPlayerScan: PlayerEventScan {
    private struct Position {
        var volume: Int64 = 0
        /// The first player whose rows are unread, and their last row that was read.
        var player = 0
        var place = EventPlace.start
        /// How many players' rows one statement reads.
        var stride = 64
        /// The first block that wasn't looked up in the index, and the unread ones that were found.
        var block = 0
        var blocks: ArraySlice<Int> = []
    }

    /// These bound one step, and so one transaction.
    private static let eventCountMax = 2000
    private static let readCountMax = 128

    private let history: SQLHistory
    private let key: LeaderboardKey
    private let users: [String]
    private let players: [PackedMember: Int]
    private let keys: PlayerKeys
    private var position = Position()
    private var erasures: ProjectScores.Erasures?
    private var found: [PlayerEvent] = []
    private(set) var isFinished = false

    init(of users: [String], on key: LeaderboardKey, in history: SQLHistory) {
        let members = users.map { PackedMember($0) }
        (self.users, self.key, self.history) = (users, key, history)
        players = Dictionary(zip(members, users.indices)) { first, _ in first }
        keys = PlayerKeys(members.map(\.key))
    }

    mutating func next(playerCount: Int) async throws(FeedError) -> [PlayerEvent] {
        let start = self
        self = try await history.read(for: key.project) { (connection) throws(SQLError) -> SQLPlayerScan in
            var scan = start
            try scan.step(playerCount: playerCount, connection)
            return scan
        }
        defer { found = [] }
        return found
    }

    private mutating func step(playerCount: Int, _ connection: any SQLConnection) throws(SQLError) {
        var readCount = 0
        for volume in try connection.volumes(from: .start) where volume >= position.volume {
            if volume > position.volume { position = Position(volume: volume) }
            let scores = try connection.scores(of: key.project, in: volume)
            erasures = try scores?.unfinishedErasures()
            while true {
                readCount += 1
                if readCount > Self.readCountMax || found.count >= Self.eventCountMax { return }
                if position.player < playerCount {
                    try readRows(playerCount: playerCount, connection)
                } else {
                    guard let scores, try readBlock(of: scores, playerCount: playerCount) else { break }
                }
            }
        }
        isFinished = true
    }

    private mutating func readRows(playerCount: Int, _ connection: any SQLConnection) throws(SQLError) {
        let names = users[position.player..<playerCount].prefix(position.stride).map { [SQLValue.text($0)] }
        let values: [SQLValue] = [.text(key.project), .text(key.id)]
        let selection =
            "SELECT turn, number, id, type, at, leaderboard, member, details FROM history_events_\(position.volume)"
            + " WHERE project = $1 AND leaderboard = $2"
        let limit = Self.eventCountMax
        let rows: [SQLRow]
        if names.count == 1 {
            rows = try connection.run(
                "\(selection) AND member = $3 AND (turn, number) > ($4, $5) ORDER BY turn, number LIMIT \(limit)",
                values + names[0] + position.place.values)
        } else {
            rows = try connection.run(values, each: names) { "\(selection) AND member IN (\($0)) LIMIT \(limit)" }
            if rows.count >= limit {
                position.stride /= 8
                return
            }
        }
        for var row in rows {
            position.place = try row.place()
            let event = try EventDocument(row)
            guard let player = players[PackedMember(event.user ?? "")] else { continue }
            found.append(PlayerEvent(event, at: position.place, of: player))
        }
        guard rows.count < limit else { return }
        position.player += names.count
        position.place = .start
        if rows.count < limit / 16 { position.stride = min(8 * position.stride, 64) }
    }

    /// Reads one block, one run of the index, or the tail. Returns false after the tail.
    private mutating func readBlock(of scores: ProjectScores, playerCount: Int) throws(SQLError) -> Bool {
        if let number = position.blocks.popFirst() {
            try add(scores.rows(of: scores.sealedTable, "AND block = $2", [.number(number)]), playerCount: playerCount)
            return true
        }
        let (index, first) = (try scores.index(), position.block)
        guard first < index.count else {
            try add(scores.tail(), playerCount: playerCount)
            return false
        }
        // The run may have merged with earlier ones since the last step.
        let runs = index.runs(covering: first..<first + 1)
        position.blocks = try index.blocks(with: keys, in: runs).drop { $0 < first }
        position.block = runs[0].upperBound
        return true
    }

    private mutating func add(_ rows: [ProjectScores.Row], playerCount: Int) throws(SQLError) {
        for row in rows {
            var decoder = try row.block.makeDecoder()
            while try decoder.advance() {
                guard keys.contains(decoder.member.key), let player = players[decoder.member], player < playerCount
                else { continue }
                let score = decoder.score
                guard score.id.type.isScore, score.isOn(key.id), erasures?.covers(score) != true else { continue }
                found.append(PlayerEvent(score.document, at: score.place, of: player))
            }
        }
    }
}

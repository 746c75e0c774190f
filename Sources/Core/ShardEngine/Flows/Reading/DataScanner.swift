package import Leaderboards
import RankTrees
package import ShardModel

/// A page of everything under one key, for a project's export. Data that exists during a whole scan is returned once.
package struct DataScan: Sendable {
    package struct Cursor: Hashable, Sendable {
        /// The next member, or the next field of a Redis value.
        package var slot = 0
        /// The next note. Notes follow the members.
        package var note: [UInt8] = []

        package init() {}
    }

    package struct Player: Sendable {
        package let user: [UInt8]
        package var data = PlayerData()
        package var name: String?
        package var details: ProfileFields?
        package var logins: [String] = []

        package init(_ user: [UInt8]) { self.user = user }
    }

    /// Only on the first page of a whole key, as is `sources`.
    package var description: LeaderboardDescription?
    /// Closed seasons and levels, which need scans of their own.
    package var sources: [PlayerData.Source] = []
    package var expiresAt: Timestamp?
    package var players: [Player] = []
    package var valueKind: ValueKind?
    /// A string is one field without a name.
    package var fields: [ValueField] = []
    package var next: Cursor?

    package init() {}

    /// A page ends after about this many look-ups, or this many bytes.
    fileprivate static let stepCountMax = 1000
    fileprivate static let byteCountMax = 256 << 10
}

/// Reads a shard's `DataScan` pages.
package struct DataScanner {
    private let shard: Shard

    package init(_ shard: Shard) { self.shard = shard }

    package func missing(for source: PlayerData.Source) -> [MissingPiece] {
        shard.missing(toExport: source) + shard.missingStore(of: source.key.project)
    }

    /// Empty if the key doesn't exist. Precondition: the pieces returned by `missing(for:)` are loaded.
    package func scan(_ source: PlayerData.Source, from cursor: DataScan.Cursor, at now: Timestamp) -> DataScan {
        var page = DataScan()
        if source.key.kind.mayBeClientKey, let value = shard.values.value(source.key, at: now) {
            page.add(value, from: cursor)
            return page
        }
        guard let leaderboard = shard.numbers[source.key].map(shard.residentLeaderboard),
            !leaderboard.isExpired(at: now)
        else {
            return page
        }
        leaderboard.lastUse = max(leaderboard.lastUse, now)
        switch leaderboard.kind {
        case .leaderboard, .sortedSet, .clientKey, .level, .legacyDraft, .deleted, .deletedLevel:
            if cursor == DataScan.Cursor(), source.board.window == nil { describe(leaderboard, in: &page) }
            scanMembers(of: leaderboard, in: source.board, from: cursor, into: &page)
        case .playerDirectory:
            page.addNotes(of: leaderboard, from: cursor) { profile(inNote: $0, $1, of: source.key.project) }
        // Values are read by their own keys, and the rest is internal.
        case .legacyValue, .valueStore, .scratch, .tombstone: break
        }
        return page
    }

    /// The bans from single adopted sets, which outlive the sets. At most twice `Adoptions.caseCountMax`.
    package func setBans(in project: String) -> [(key: LeaderboardKey, users: [[UInt8]])] {
        (shard.usage[project]?.adoptions.cases ?? [:]).map { key, cases in
            (key, cases.values.filter { $0.ban == .direct }.map(\.user))
        }
    }

    private func describe(_ leaderboard: Leaderboard, in page: inout DataScan) {
        page.description = LeaderboardDescription(
            key: leaderboard.key, definition: leaderboard.definition, createdAt: leaderboard.createdAt,
            updatedAt: leaderboard.updatedAt, entryCount: leaderboard.allTime.count)
        page.expiresAt = leaderboard.deadline
        page.sources = leaderboard.seasons.filter { $0.isClosed }.map {
            PlayerData.Source(leaderboard.key, BoardSelector(window: $0.window, season: $0.season.id))
        }
        page.sources += shard.levelNumbers(of: leaderboard).map { PlayerData.Source(shard.leaderboards[$0]!.key) }
    }

    private func scanMembers(
        of leaderboard: Leaderboard, in board: BoardSelector, from cursor: DataScan.Cursor, into page: inout DataScan
    ) {
        let (members, components) = (leaderboard.members, shard.components)
        let isWhole = board.window == nil && !leaderboard.kind.isLevel && leaderboard.kind != .deletedLevel
        var (cursor, stepCount, byteCount) = (cursor, 0, 0)
        while cursor.note.isEmpty, cursor.slot < members.table.slotCapacity {
            guard stepCount < DataScan.stepCountMax, byteCount < DataScan.byteCountMax else {
                page.next = cursor
                return
            }
            let member = UInt32(cursor.slot)
            cursor.slot += 1
            stepCount += 1
            guard members.table.contains(member), members.withdrawn[member] == nil else { continue }
            var player = DataScan.Player(members.name(of: member))
            leaderboard.add(member, in: board, to: &player.data)
            player.data.unread = []
            if board.window == nil { stepCount += 1 + leaderboard.seasons.count }
            if isWhole {
                for component in components { component.export(player.user, from: leaderboard, to: &player.data) }
            } else {
                (player.data.isHidden, player.data.dimensions) = (false, [:])
            }
            for row in player.data.rows { byteCount += player.user.count + (row.entry.metadata?.count ?? 0) }
            stepCount += player.data.runs.count
            for run in player.data.runs { byteCount += run.user.count + run.metadata.count }
            if player.data != PlayerData() { page.players.append(player) }
        }
        if isWhole { page.addNotes(of: leaderboard, from: cursor) { nonMember(inNote: $0, $1, of: leaderboard) } }
    }

    /// Seats, strikes, runs and claims can belong to players who have no entry.
    private func nonMember(inNote key: [UInt8], _ value: Notes.Bytes, of leaderboard: Leaderboard) -> DataScan.Player? {
        key.withUnsafeBytes { bytes -> DataScan.Player? in
            var reader = ByteReader(bytes)
            func letter() -> Unicode.Scalar? { (try? reader.read() as UInt8).map { Unicode.Scalar($0) } }
            func run() -> [UInt8] { (try? reader.readRun()).map { Array($0) } ?? [] }
            func player(_ user: [UInt8], _ fill: ([UInt8], inout PlayerData) -> Void) -> DataScan.Player? {
                guard leaderboard.members.find(user) == nil else { return nil }
                var player = DataScan.Player(user)
                fill(user, &player.data)
                return player
            }
            switch letter() {
            case "p": return player(run()) { shard.tournaments.export($0, from: leaderboard, to: &$1) }
            case "Q":
                let strike: PlayerScore = Note.value(validated: Array(value))
                return player(strike.user) { $1.strikes = [strike] }
            case "\u{DB}":
                let stored: StoredRun = Note.value(validated: Array(value))
                return player(stored.run.user) { $1.runs = [leaderboard.shownRun(stored.run.id) ?? stored.run] }
            case "s":
                _ = run()
                let season = String(decoding: run(), as: UTF8.self)
                guard letter() == "c" else { return nil }
                return player(run()) { user, data in
                    data.claims = leaderboard.history(of: Note.value(validated: Array(value)), by: user, season: season)
                }
            default: return nil
            }
        }
    }

    private func profile(inNote key: [UInt8], _ value: Notes.Bytes, of project: String) -> DataScan.Player? {
        if ProfileKey.tags.contains(key[0]) {
            var player = DataScan.Player(ProfileKey(bytes: key).user)
            player.name = StoredName(bytes: Array(value)).text
            player.details = shard.profiles.details(of: player.user, in: project)
            return player
        }
        if key[0] == ProfileKey.detailsTag {
            var player = DataScan.Player(ProfileKey(bytes: Array(key.dropFirst())).user)
            player.details = shard.profiles.details(of: player.user, in: project)
            return shard.profiles.profileName(of: player.user, in: project) == nil ? player : nil
        }
        // The keys of accounts are digests, so a guest is found through the note of their first login.
        guard key[0] == AccountNote.login.rawValue, !value.isEmpty else { return nil }
        var guest = DataScan.Player(Array(value))
        let links = shard.accounts.playerAccount(of: guest.user, in: project).links
        guest.logins = links.compactMap(\.login)
        return links.first?.key == key ? guest : nil
    }
}

extension DataScan {
    fileprivate mutating func addNotes(
        of leaderboard: Leaderboard, from cursor: Cursor, _ player: ([UInt8], Notes.Bytes) -> Player?
    ) {
        guard leaderboard.hasNotes else { return }
        var stepCount = 0
        leaderboard.members.notes.forEach(from: cursor.note.isEmpty ? [0] : cursor.note) { key, value in
            stepCount += 1
            guard stepCount <= Self.stepCountMax else {
                next = cursor
                next?.note = Array(key)
                return false
            }
            if let found = player(Array(key), value) { players.append(found) }
            return true
        }
    }

    fileprivate mutating func add(_ value: StoredValue, from cursor: Cursor) {
        (valueKind, expiresAt) = (value.kind, value.deadline)
        guard value.kind != .string else { return fields.append(ValueField([], value.string)) }
        var (place, byteCount) = (UInt32?(UInt32(clamping: cursor.slot)), 0)
        while let from = place, fields.count < Self.stepCountMax, byteCount < Self.byteCountMax {
            place = value.scan(from: from, countMax: 1) { name, value in
                fields.append(ValueField(Array(name), Array(value)))
                byteCount += name.count + value.count
            }
        }
        guard let place else { return }
        next = cursor
        next?.slot = Int(place)
    }
}

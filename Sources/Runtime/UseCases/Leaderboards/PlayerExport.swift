import ControlPlane
package import EventHistories
import Events
import Formats
import Leaderboards
import NodeCalls
import ShardModel
import Tenancy

/// Everything that a project stores about a player, as one JSON document.
///
/// A player can have any number of events, so all but their first page are read while the document is sent.
package struct PlayerExport: Sendable {
    private let project: String
    private let user: String
    private let time: Timestamp
    private let history: (any EventHistory)?
    fileprivate var isBanned = false
    fileprivate var profile = ProfileData()
    fileprivate var accounts: [String] = []
    fileprivate var linkedGuest: [UInt8]?
    /// Set if the player reads it, who must see no sign of moderation.
    fileprivate var reader: Caller?
    fileprivate var leaderboards: [(id: String, data: PlayerData)] = []
    fileprivate var deleted: [(id: String, data: PlayerData)] = []
    fileprivate var reviews: [Review] = []
    fileprivate var attachments: AttachmentExport?
    /// The lists that are left to send.
    private var lists: [EventList] = []
    private var hasBegun = false

    private struct EventList {
        let name: String
        var query: EventQuery
        var page: EventPage?
        var hasBegun = false
        var separator = ""
    }

    fileprivate init(project: String, user: String, time: Timestamp, history: (any EventHistory)?) {
        (self.project, self.user, self.time, self.history) = (project, user, time, history)
    }

    fileprivate var isEmpty: Bool {
        !isBanned && leaderboards.isEmpty && deleted.isEmpty && reviews.isEmpty && profile == ProfileData()
            && accounts.isEmpty && linkedGuest == nil
            && lists.allSatisfy { $0.page?.events.isEmpty != false }
    }

    /// The next part of the document. Nil after the last.
    package mutating func nextPart() async throws -> String? {
        if let part = try await attachments?.nextPart() {
            defer { hasBegun = true }
            return (hasBegun ? "" : head) + part
        }
        guard var list = lists.first else { return nil }
        var text = (hasBegun ? "" : head) + (list.hasBegun ? "" : ",\"\(list.name)\":[")
        (hasBegun, list.hasBegun) = (true, true)
        var events = list.page?.events ?? []
        if let reader {
            events = events.filter { reader.mayUse(leaderboard: $0.leaderboard.utf8) }.map(\.withoutHiddenFlag)
        }
        if !events.isEmpty {
            text += list.separator + Self.text(of: events)
            list.separator = ","
        }
        guard let page = list.page, page.hasMore else {
            lists.removeFirst()
            return text + (lists.isEmpty ? "]}\n" : "]")
        }
        list.query.after = page.end
        list.page = try await history?.events(list.query)
        lists[0] = list
        return text
    }

    fileprivate mutating func addList(_ name: String, ofEventsIn project: String) async throws {
        var query = EventQuery(project: project)
        (query.user, query.limit) = (user, 1000)
        if reader != nil { query.types = Set(EventType.allCases.filter(\.isForPlayers)) }
        let page = try await history?.events(query)
        lists.append(EventList(name: name, query: query, page: page))
    }

    fileprivate mutating func restrict(to player: Caller) {
        func visible(_ board: (id: String, data: PlayerData)) -> (id: String, data: PlayerData)? {
            guard player.mayUse(leaderboard: board.id.utf8), let data = board.data.withoutModeration else { return nil }
            return (board.id, data)
        }
        reader = player
        isBanned = false
        reviews = []
        leaderboards = leaderboards.compactMap(visible)
        deleted = deleted.compactMap(visible)
    }

    /// The opening brace and the members before the events.
    private var head: String {
        var writer = JSONWriter()
        writer.object {
            $0.member("user", user)
            if let name = profile.name { $0.member("name", name) }
            if profile.resetCount > 0 { $0.member("name_resets", profile.resetCount) }
            $0.member("project", project)
            $0.member("exported_at", time)
            if let linkedGuest { $0.member("linked_to", EventDocument.text(of: linkedGuest)) }
            if !accounts.isEmpty {
                $0.name("accounts")
                $0.value(.strings(accounts))
            }
            $0.member("banned", isBanned)
            $0.name("leaderboards")
            $0.array(leaderboards) { $0.leaderboard($1.id, $1.data) }
            if !deleted.isEmpty {
                $0.name("deleted_leaderboards")
                $0.array(deleted) { $0.leaderboard($1.id, $1.data) }
            }
            $0.name("reviews")
            $0.array(reviews) { $0.review($1) }
        }
        return String(writer.text.dropLast())
    }

    private static func text(of events: [EventDocument]) -> String {
        var writer = JSONWriter(capacity: 320 * events.count)
        for event in events { writer.event(event) }
        return writer.text
    }
}

extension LeaderboardActions {
    package func export(
        _ user: [UInt8], withEventsFrom history: (any EventHistory)?, by principal: Principal
    ) async throws -> PlayerExport {
        try principal.authorizeAllLeaderboards()
        return try await collectExport(of: user, isForPlayer: false, history, principal)
    }

    /// Precondition: the principal is authorized.
    func collectExport(of user: [UInt8], isForPlayer: Bool, _ history: (any EventHistory)?, _ principal: Principal)
        async throws -> PlayerExport
    {
        let project = principal.project.text
        let askedAt = clock.now()
        try await waitForHistory(toReach: "this project's scores") {
            try await history?.defersScores(of: project, upTo: askedAt) != true
        }
        var export = PlayerExport(
            project: project, user: EventDocument.text(of: user), time: clock.now(), history: history)
        export.isBanned = try await service.isBanned(user, in: project)
        export.profile = try await service.profile(of: user, in: project)
        export.leaderboards = try await service.data(of: user, in: project)
        export.deleted = try await service.deletedData(of: user, in: project)
        var query = ReviewQuery(project: project)
        (query.user, query.limit) = (EventDocument.text(of: user), 1000)
        repeat {
            let page = try await reviewQueue.reviews(query)
            export.reviews += page
            query.after = page.count < query.limit ? nil : page.last.map { ($0.finding.at, $0.id) }
        } while query.after != nil
        for (id, data) in export.deleted {
            export.reviews += data.reviews.map { Review($0, on: LeaderboardKey(project: project, id: id)) }
        }
        export.linkedGuest = try await accounts(of: principal).guest(linkedTo: user)
        export.accounts = try await accounts(of: principal).links(of: user)
        if isForPlayer, let caller = principal.caller { export.restrict(to: caller) }
        export.attachments = AttachmentExport(of: export.leaderboards + export.deleted, in: project, from: service)
        try await export.addList("events", ofEventsIn: project)
        try await export.addList("unranked_scores", ofEventsIn: EventQuery.reserve(of: project))
        // An export that verifies an erasure must not bring the id back into the audit log.
        let player = export.isEmpty ? Array(AuditNote.erasedPlayer.utf8) : user
        await record("player.export", nil, player: player, by: principal)
        return export
    }
}

extension JSONWriter {
    fileprivate mutating func leaderboard(_ id: String, _ data: PlayerData) {
        object {
            $0.member("id", id)
            $0.member("hidden", data.isHidden)
            $0.dimensions(data.dimensions)
            $0.name("entries")
            $0.array(data.rows) { $0.row($1) }
            $0.name("seat")
            if let seat = data.seat { $0.seat(seat) } else { $0.null() }
            $0.name("strikes")
            $0.array(data.strikes) { writer, score in writer.object { $0.members(of: score) } }
            $0.member("excluded_until", data.excludedUntil)
            $0.name("league_moves")
            $0.array(data.leagueMoves.sorted { $0.key < $1.key }) { writer, move in
                writer.object {
                    $0.member("season", move.key)
                    $0.member("next_league", move.value)
                }
            }
            $0.name("claims")
            $0.array(data.claims) { writer, claimed in
                writer.object {
                    $0.member("window", claimed.claim.reward.window)
                    $0.member("season", claimed.season)
                    $0.members(of: claimed.claim)
                }
            }
        }
    }

    private mutating func row(_ row: PlayerData.Row) {
        object {
            $0.member("window", row.board.window)
            $0.member("season", row.board.season)
            $0.member("closed", row.isClosed)
            if let dimension = row.board.dimension {
                $0.member("dimension", dimension)
                $0.member("value", row.board.value)
            }
            if row.isDraft { $0.member("replay", true) }
            $0.member("rank", row.entry.rank)
            $0.score(row.entry.score)
            $0.member("updated_at", row.entry.updatedAt)
            if let count = row.entry.attachmentByteCount { $0.member("attachment_bytes", count) }
            $0.dimensions(row.dimensions)
            $0.name("metadata")
            if let metadata = row.entry.metadata { $0.json(metadata) } else { $0.null() }
        }
    }

    private mutating func seat(_ seat: PlayerData.Seat) {
        object {
            $0.member("season", seat.season)
            $0.member("joined_at", seat.joinedAt)
            $0.member("league", seat.league)
            $0.name("cohort")
            if let cohort = seat.cohort { $0.integer(Int64(cohort)) } else { $0.null() }
            $0.member("attempts_used", seat.usedAttempts)
            $0.member("extra_attempts", seat.extraAttempts)
        }
    }

    private mutating func dimensions(_ values: [String: String]) {
        name("dimensions")
        object { writer in
            for (name, value) in values.sorted(by: { $0.key < $1.key }) {
                writer.name(escaping: name)
                writer.string(value)
            }
        }
    }
}

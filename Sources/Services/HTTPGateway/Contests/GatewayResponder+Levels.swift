import ControlPlane
import Events
import Formats
import HTTPTypes
import Leaderboards
import NodeCalls
import ShardModel
import Tenancy
import UseCases

/// The level select, and the management of levels.
extension GatewayResponder {
    static let levelRoutes = [
        Route(
            .get, "/v1/leaderboards/{id}/levels", scope: .read,
            query: [
                .by, .user, .rival, .window, .season, .prefix, .limit, .cursor, .metadata, .relaxed, .ageMax,
                .ageMaxOnError,
            ],
            playerView: .chosenByHandler
        ) { try await $0.levels($1, $2, $3) },
        Route(.put, "/v1/leaderboards/{id}/levels/{level}", scope: .admin, query: [.by]) {
            try await $0.setLevel($1, $2, $3)
        },
        Route(.delete, "/v1/leaderboards/{id}/levels/{level}", scope: .admin, query: [.by, .purge, .force]) {
            try await $0.deleteLevel($1, $2, $3)
        },
        Route(.post, "/v1/leaderboards/{id}/levels/{level}/clear", scope: .admin, query: [.by]) {
            try await $0.clearLevel($1, $2, $3)
        },
        Route(.post, "/v1/leaderboards/{id}/levels/{level}/undo-clear", scope: .admin, query: [.by]) {
            $0.answer(
                stepsOf: try await $0.actions.undoClear(of: $2.level($3), in: $2.leaderboardID(), by: $1.principal))
        },
    ]

    private func levels(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let (key, board, options) = try (inquiry.key(match), query.board(), query.readOptions())
        var wanted = LevelQuery(limit: try query.listLimit())
        (wanted.dimension, wanted.window, wanted.season) = (query[.by], board.window, board.season)
        (wanted.prefix, wanted.user, wanted.player) = (query[.prefix] ?? "", try query.user(), inquiry.caller.viewer)
        func list() -> String { "\(listName(key, board, query))\nlevels\n\(query[.by] ?? "")\n\(query[.prefix] ?? "")" }
        if let text = query[.cursor] {
            let cursor = try Cursor(text, for: list())
            guard case .after(let last) = cursor.place else { throw Problem.foreignCursor }
            (wanted.after, wanted.season) = (last, cursor.season ?? board.season)
        }
        var found = try await service.answer(LevelsQuestion(key, wanted, options))
        found.value.records = await nameDirectory.named(exchange(&found.value.records, with: []), in: key.project)
        let (page, hasUser) = (found.value, wanted.user != nil)
        let rival = try await entries(ofRivalIn: query, like: wanted, season: page.season, key, inquiry)
        let last = page.hasMore ? page.rows.last?.level.value : nil
        var writer = JSONWriter(capacity: 384 * page.rows.count + 512)
        writer.object {
            $0.member("by", page.dimension)
            $0.name("levels")
            $0.array(page.rows.indices) { $0.level(at: $1, of: page, hasUser: hasUser, rival: rival, options) }
            $0.member("total", page.total)
            $0.seasonMembers(page.season, page.nextReset, isOver: isOver(page))
            $0.member("next", last.map { Cursor(.after($0), season: page.season).encoded(for: list()) })
            $0.positionMembers(found, options)
        }
        return answer(writer, headers: options.headers(of: found))
    }

    /// By the bytes of the level's value. Nil unless the query names a rival.
    private func entries(
        ofRivalIn query: Query, like own: LevelQuery, season: String?, _ key: LeaderboardKey, _ inquiry: Inquiry
    )
        async throws -> [[UInt8]: Entry]?
    {
        guard let text = query[.rival] else { return nil }
        guard let named = UserName.decoded(Array(text.utf8)) else {
            throw Problem(.invalidName, at: "rival", UserName.unreadable)
        }
        let options = try query.readOptions()
        var wanted = own
        wanted.user = try await PlayerLinks(service.forPlay, project: key.project).player(
            named, on: key.id, reading: options)
        // With the same viewer, both players' ranks count the same entries, and a hidden rival has none.
        (wanted.player, wanted.season) = (own.player ?? own.user ?? [], season)
        let page = try await service.answer(LevelsQuestion(key, wanted, options)).value
        let entries = await nameDirectory.named(page.ownEntries, in: key.project)
        let pairs = page.rows.compactMap { row in row.own.map { (Array(row.level.value.utf8), entries[$0]) } }
        return Dictionary(pairs) { first, _ in first }
    }

    private func setLevel(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let (id, level) = try (match.leaderboardID(), match.level(query))
        let settings = try ObjectReader.read(await document(of: inquiry)) { reader in
            defer { reader.refuseRest() }
            return LevelSettings(
                title: reader.text("title"), minimum: reader.bound("min", nil), maximum: reader.bound("max", nil),
                isRetired: reader.flag("retired"))
        }
        return answer(level: try await actions.setLevel(level, to: settings, in: id, by: inquiry.principal), .ok)
    }

    private func clearLevel(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let change = try await actions.clearLevel(
            match.level(query), in: match.leaderboardID(), requestKey: idempotencyKey(inquiry.request.headers),
            by: inquiry.principal)
        return answer(stepsOf: change)
    }

    private func deleteLevel(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let (id, level) = try (match.leaderboardID(), match.level(query))
        if try query.flag(.purge) {
            let change = try await actions.purgeLevel(
                level, in: id, isForced: query.flag(.force), by: inquiry.principal)
            if change.value.level.isClearing { return answer(stepsOf: change) }
        } else {
            try await actions.setLevel(level, to: nil, in: id, by: inquiry.principal)
        }
        return Response(status: .noContent)
    }

    private func answer(stepsOf change: Positioned<LevelChange>) -> Response {
        answer(level: change, change.value.level.isClearing ? .accepted : .ok)
    }

    private func answer(level change: Positioned<LevelChange>, _ status: HTTPResponse.Status) -> Response {
        answer(status: status) {
            $0.member("by", change.value.dimension)
            $0.members(of: change.value.level)
            $0.member("position", change.position)
        }
    }
}

extension Route.Match {
    fileprivate func level(_ query: Query) throws(Problem) -> LevelName {
        LevelName(dimension: query[.by], value: try percentDecoded(self[.level]))
    }
}

extension JSONWriter {
    mutating func members(of level: Level) {
        member("value", level.value)
        member("title", level.settings?.title)
        member("declared", level.settings != nil)
        member("retired", level.isRetired)
        if let bound = level.settings?.minimum { member("min", bound: bound) }
        if let bound = level.settings?.maximum { member("max", bound: bound) }
        if let time = level.clearedAt { member("cleared_at", time) }
        if level.isClearing { member("clearing", true) }
    }

    private mutating func member(_ label: StaticString, bound: Column.Value) {
        name(label)
        switch bound {
        case .integer(let value): integer(value)
        case .decimal(let value): double(value)
        }
    }

    fileprivate mutating func level(
        at index: Int, of page: LevelPage, hasUser: Bool, rival: [[UInt8]: Entry]?, _ options: ReadOptions
    ) {
        object {
            $0.members(of: page.rows[index].level)
            $0.member("players", page.rows[index].playerCount)
            $0.name("record")
            if let record = page.rows[index].record { $0.entry(page.records[record], options) } else { $0.null() }
            if let rival {
                $0.name("rival")
                if let entry = rival[Array(page.rows[index].level.value.utf8)] {
                    $0.entry(entry, options)
                } else {
                    $0.null()
                }
            }
            guard hasUser else { return }
            $0.name("me")
            if let own = page.rows[index].own { $0.entry(page.ownEntries[own], options) } else { $0.null() }
        }
    }
}

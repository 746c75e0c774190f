import Admission
import ControlPlane
import Formats
import HTTPTypes
import Leaderboards
import NIOCore
import NodeCalls
import ShardModel
import Tenancy
import UseCases

/// Boards that move: pages of rankings as server-sent events.
extension GatewayResponder {
    static let liveRoutes = [
        Route(
            .get, "/v1/leaderboards/{id}/live", scope: .read,
            query: Parameter.board + [.limit, .fromRank, .user, .ticket, .lastEvent], playerView: .chosenByHandler
        ) { try await $0.live($1, $3, [$1.key($2)]) },
        Route(
            .get, "/v1/live", scope: .read, query: Parameter.board + [.boardID, .limit, .fromRank, .user, .ticket],
            playerView: .chosenByHandler
        ) { try await $0.liveBoards($1, $3) },
        Route(.post, "/v1/live/tickets", scope: .read) { $0.makeTicket($1, $3) },
    ]

    static let liveRowCountMax = 100
    static let liveBoardCountMax = 20
    /// Any node that follows a leaderboard may answer, so that watchers spread over a cluster.
    private static let liveAge = Duration.seconds(1)
    /// Hidden users see themselves, which takes a question each.
    private static let hiddenCountMax = 32

    func liveBoards(_ inquiry: Inquiry, _ query: Query) async throws -> Response {
        let ids = query.values.filter { $0.parameter == .boardID }.map(\.value)
        guard 1...Self.liveBoardCountMax ~= ids.count, Set(ids).count == ids.count else {
            throw Problem(
                invalid: .boardID, "Name 1 to \(Self.liveBoardCountMax) different leaderboards: board=race&board=cup.")
        }
        for id in ids where !inquiry.caller.mayUse(leaderboard: id.utf8) {
            throw Problem(Denial.foreignLeaderboard)
        }
        return try await live(inquiry, query, ids.map { LeaderboardKey(project: inquiry.project, id: $0) })
    }

    private func live(_ inquiry: Inquiry, _ query: Query, _ keys: [LeaderboardKey]) async throws -> Response {
        let caller = inquiry.caller
        let headers = inquiry.request.headers
        if let ticket = query[.ticket], try credential(headers) == nil {
            guard await gatekeeper.isFirstUse(ofTicket: ticket, in: inquiry.project, lifetime: LiveTickets.lifetime)
            else {
                throw Problem.usedTicket
            }
        }
        // Positions of several boards can't be compared.
        let lastEvent = keys.count == 1 ? headers.value(of: .lastEventID) ?? query[.lastEvent] : nil
        let ids = keys.map(\.id)
        let visitor = LiveBoards.Visitor(
            project: inquiry.project, address: inquiry.context.client?.limited.description,
            countMax: gatekeeper.streamCountMax(of: caller.project), user: try query.user() ?? caller.userName,
            lastEvent: lastEvent, expiresAt: caller.expiresAt,
            mayStay: { [gatekeeper, request = inquiry.access] in gatekeeper.stillAdmits(request, to: ids) })
        return try await watch(keys.map { try source($0, query, of: caller.viewer) }, visitor)
    }

    /// Players share pages with everybody, unless they are hidden or follow another user, who might be.
    private func source(_ key: LeaderboardKey, _ query: Query, of player: [UInt8]?) throws -> LiveSource {
        guard let player else { return try source(key, query) }
        let own: @Sendable () throws -> LiveSource = {
            var source = try GatewayResponder(self, player: player).source(key, query)
            source.name += "\n\(player)"
            return source
        }
        guard try query.user() ?? player == player else { return try own() }
        var shared = try source(key, query)
        shared.whenHidden = own
        return shared
    }

    func watch(_ sources: [LiveSource], _ visitor: LiveBoards.Visitor) async throws -> Response {
        guard let boards = configuration.liveBoards else {
            throw Problem(.unavailable, "This server sends no live boards.", retryAfter: 60)
        }
        let slots = try await slots(for: visitor, addressCountMax: boards.addressCountMax)
        let watcher = try await boards.watch(sources, visitor)
        return Response(
            status: .ok, headers: [.contentType: "text/event-stream", .accelBuffering: "no"],
            body: .live(LiveStream(watcher, of: boards, slots: slots)))
    }

    /// `LiveBoards` counts only this node's streams. The slots count those of the cluster.
    private func slots(for visitor: LiveBoards.Visitor, addressCountMax: Int) async throws(Problem) -> [LimitSlot] {
        var slots: [LimitSlot] = []
        if let address = visitor.address {
            guard let slot = await gatekeeper.streamSlot(ofAddress: address, max: addressCountMax) else {
                throw Problem(LiveBoards.Problem.tooManyOfAddress(limit: addressCountMax))
            }
            slots.append(slot)
        }
        let countMax = Int(visitor.countMax ?? .max)
        guard let slot = await gatekeeper.streamSlot(ofProject: visitor.project, max: countMax) else {
            throw Problem(LiveBoards.Problem.tooManyOfProject(limit: countMax))
        }
        return slots + [slot]
    }

    /// What a query for `top` shows, to be watched.
    ///
    /// - Parameter findsHidden: whether a hidden user who is followed has an entry
    func source(_ key: LeaderboardKey, _ query: Query, findsHidden: Bool = true) throws(Problem) -> LiveSource {
        let board = try query.board()
        var options = try query.readOptions()
        if options.ageMax == nil { options.ageMax = Self.liveAge }
        let limit = try query.integer(.limit, in: 1...Self.liveRowCountMax) ?? Self.limitDefault
        let offset = try query.rowOffset() ?? 0
        let rows = offset..<offset + limit
        let list = listName(key, board, query)
        let (reader, service) = (options, service)
        return LiveSource(
            name:
                "\(list)\n\(rows)\n\(options.metadata)\(options.relaxed)\(String(describing: options.ageMax))\(findsHidden)",
            page: {
                let page =
                    try await self.isReversed(key, query)
                    ? try await service.reversedPage(key, board, rows, reader)
                    : try await service.page(key, board, .from(offset: rows.lowerBound, limit: rows.count), reader)
                return await self.nameDirectory.named(page, in: key.project)
            },
            write: { page in
                var writer = JSONWriter(capacity: 128 * page.value.entries.count + 512)
                writer.page(
                    page, of: key.id, cursors: PageCursors(page.value, list: list, board: board), reader, me: .unasked,
                    isOver: self.isOver(page.value), nil)
                return writer.buffer
            },
            entries: { users in try await self.entries(of: users, key, board, reader, query, findsHidden: findsHidden)
            },
            hidden: { users in try await service.hidden(among: users, in: key, reader) },
            writeOwn: { entry in
                var writer = JSONWriter()
                writer.object {
                    $0.member("leaderboard", key.id)
                    $0.member("me", entry, reader)
                }
                return writer.buffer
            },
            writePassed: { entry, before in
                var writer = JSONWriter()
                writer.object {
                    $0.member("leaderboard", key.id)
                    $0.member("rank", entry.rank)
                    $0.member("previous_rank", before.rank)
                }
                return writer.buffer
            })
    }

    private func entries(
        of users: [[UInt8]], _ key: LeaderboardKey, _ board: BoardSelector, _ options: ReadOptions, _ query: Query,
        findsHidden: Bool
    ) async throws -> [Entry?] {
        let answer = try await service.entries(key, board, users: users, options).value
        var entries = answer.entries
        for index in entries.indices.filter({ entries[$0] == nil }).prefix(Self.hiddenCountMax) where findsHidden {
            do throws(ServiceError) {
                let own = try await service.page(key, board, .around(user: users[index], radius: 0), options)
                entries[index] = own.value.entries.first
            } catch {
                guard case .refused(.unknownUser) = error else { throw error }
            }
        }
        let names = await nameDirectory.names(of: users, in: key.project)
        if !names.isEmpty { entries = entries.map { $0?.named(from: names) } }
        return try await isReversed(key, query) ? entries.map { $0?.reversed(in: answer.total) } : entries
    }

    // MARK: Tickets

    func makeTicket(_ inquiry: Inquiry, _: Query) -> Response {
        let (access, now) = (inquiry.access, clock.now())
        return answer(status: .created) {
            $0.member("ticket", tickets.ticket(for: access.credential ?? "", project: access.project, at: now))
            $0.member("expires_at", now.advanced(by: LiveTickets.lifetime))
        }
    }
}

extension Problem {
    static var usedTicket: Problem {
        Problem(invalidCredential: "The ticket was used before or is too old. Get another from /v1/live/tickets.")
    }

    init(_ problem: LiveBoards.Problem) {
        switch problem {
        case .tooManyOfProject(let limit):
            self.init(
                .tooManyStreams, "The plan allows \(limit) open streams for each project.", retryAfter: 30)
        case .tooManyOfAddress(let limit):
            self.init(.tooManyStreams, "One address may have \(limit) open streams.", retryAfter: 30)
        }
    }
}

extension HTTPField.Name {
    static let lastEventID = Self("Last-Event-ID")!
    /// nginx would collect events otherwise.
    static let accelBuffering = Self("X-Accel-Buffering")!
}

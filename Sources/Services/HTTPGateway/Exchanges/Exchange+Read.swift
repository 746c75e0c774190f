import Formats
import Leaderboards
import NodeCalls
import ShardEngine
import ShardModel
import Tenancy

/// A request for rows of a ranking, and the rows.
struct ReadState: ~Copyable {
    /// The leaderboard's ID, decoded.
    private(set) var id = ByteStore()
    private(set) var user: [UInt8] = []
    private(set) var query = Query()
    private(set) var board = BoardSelector()
    private(set) var options = ReadOptions()
    private(set) var cost = 1
    /// Nil for the rows around `user`.
    private var limit: Int?
    private var offset = 0
    private var radius = 0
    /// The ranking's name as it was requested, if a cursor may have changed `board`.
    private var listName: String?
    var viewer: [UInt8]?
    var now = Timestamp(milliseconds: 0)
    /// The shard overwrites it in place.
    var page = Positioned(Page(), at: LogPosition(0))

    private static let parameters: [Parameter] = [
        .window, .season, .dimension, .metadata, .limit, .radius, .cursor, .fromRank, .circle,
    ]
    private static var keptRowCount: Int { 128 }

    var rows: PageRequest {
        if let limit { .from(offset: offset, limit: limit) } else { .around(user: user, radius: radius) }
    }

    /// Returns false or throws if the request is one for the general path.
    mutating func parse(_ target: ShortTarget) throws(Problem) -> Bool {
        id.removeAll(keepingAtMost: 1 << 10)
        try withPercentDecoded(target.id) { id.append($0) }
        guard (1...Route.Match.keyByteCountMax).contains(id.count) else { return false }
        if target.kind != .top, try !parse(user: target.user) { return false }
        // An empty query after an empty one leaves board and options as they are.
        if !target.query.isEmpty || !query.isEmpty, try !parse(query: target.query, target.kind.route) { return false }
        limit = target.kind == .top ? try query.pageLimit() : nil
        radius = target.kind == .around ? try query.pageRadius() : 0
        cost = rows.cost
        return true
    }

    private mutating func parse(user text: UnsafeRawBufferPointer) throws(Problem) -> Bool {
        user.removeAll(keepingCapacity: true)
        return try withPercentDecoded(text) { name in
            guard UserName.isLength(name.count), name.offset(of: Unicode.Scalar(UserName.substitute)) == name.count
            else { return false }
            user.append(contentsOf: name)
            return true
        }
    }

    private mutating func parse(query text: UnsafeRawBufferPointer, _ route: Route) throws(Problem) -> Bool {
        (board, options, offset, listName) = (BoardSelector(), ReadOptions(), 0, nil)
        try query.read(text, for: route)
        guard query.values.allSatisfy({ Self.parameters.contains($0.parameter) }) else { return false }
        board = try query.board()
        options.metadata = try query.flag(.metadata)
        return true
    }

    /// Applies `cursor` or `from_rank`. A cursor can only be checked once the project is known.
    mutating func seek(in key: LeaderboardKey, _ gateway: GatewayResponder) throws {
        guard let count = limit, query[.cursor] != nil || query[.fromRank] != nil else { return }
        let name = gateway.listName(key, board, query)
        let range = try query.rows(of: name, limit: count, season: &board.season)
        (offset, limit, listName) = (range.lowerBound, range.count, name)
    }

    /// Returns the refusal, if there is one.
    mutating func run(on shard: Shard, _ key: LeaderboardKey) -> ServiceError? {
        let rows = rows
        do throws(Refusal) {
            try shard.fill(&page.value, key, board, rows, seenBy: viewer, metadata: options.metadata, now: now)
            return nil
        } catch {
            return .refused(error)
        }
    }

    /// Mutating only because exclusive access spares a copy of the page.
    mutating func write(
        as kind: ShortTarget.Kind, of key: LeaderboardKey, _ gateway: GatewayResponder, to json: inout JSONWriter
    ) {
        let isOver = gateway.isOver(page.value)
        if kind == .rank { return json.rank(page, options, isOver: isOver, nil) }
        let cursors = PageCursors(page.value, list: listName ?? gateway.listName(key, board, query), board: board)
        let me: OwnEntry = kind == .top ? .unasked : .entry(page.value.entries.first { $0.user == user })
        json.page(page, cursors: cursors, options, me: me, isOver: isOver, nil)
    }

    mutating func trim() {
        viewer = nil
        if options.metadata || page.value.entries.count > Self.keptRowCount { page.value.entries = [] }
    }
}

/// The short path of `top`, `rank` and `around`.
extension Exchange: NameReader {
    /// Has no side effects. Returns false if the request is one for the general path.
    func parseRead(_ target: ShortTarget) -> Bool { (try? read.parse(target)) ?? false }

    /// A player who asks about someone else needs `PlayerService`.
    func takesRead(of caller: Caller) -> Bool {
        guard kind != .top, let player = caller.viewer else { return true }
        return player == read.user
    }

    func ask(for caller: Caller) throws {
        if !read.query.isEmpty { try CallerFilter(gateway.gatekeeper, caller)?.check(read.query, sparingUser: false) }
        setKey(id: read.id.bytes, of: caller)
        if kind == .friends { return try friendRead.start(for: self, caller) }
        if kind == .top {
            try read.seek(in: key, gateway)
            read.viewer = caller.userName
        }
        if !enqueue() { awaitPage() }
    }

    func readDidRun() {
        read.page.position = position
        if addCachedNames() { return replyWithPage() }
        let (roster, entries) = (LeaderboardKey(directoryOf: key.project), read.page.value.entries)
        if let shard = shard(of: roster), nameFetch.start(entries, roster: roster, at: shard, for: self) {
            return
        }
        awaitNames { self.read.page }
    }

    func fetchDidEnd() {
        if addCachedNames() { replyWithPage() } else { awaitNames { self.read.page } }
    }

    private func addCachedNames() -> Bool {
        names.addCachedNames(
            to: &read.page.value.entries, in: key.project, nameless: &board.nameless, seenBy: caller.viewer)
    }

    func readDidFail(_ error: ServiceError) {
        // A full disk drops the scores that the read showed, not the read.
        if error != .noSpace, error.isFinal(isRepeatable: true) { failRead(error) } else { awaitPage() }
    }

    /// A login without an entry may be linked to a guest who has one.
    private func failRead(_ error: any Error) {
        let mayBeLinked = kind != .top && read.user.mayBeLogin && error as? ServiceError == .refused(.unknownUser)
        if mayBeLinked { handOverAdmitted() } else { fail(error) }
    }

    /// For a shard on another node, and for a second attempt.
    private func awaitPage() {
        var question = PageQuestion(key, read.board, read.rows, read.options)
        question.viewer = read.viewer
        awaitNames { [question] in try await self.gateway.service.answer(question) }
    }

    private func awaitNames(for page: @escaping @Sendable () async throws -> Positioned<Page>) {
        let view = names.seen(by: caller.viewer)
        actor.run {
            try await view.named(page(), in: self.project)
        } then: { result in
            do {
                self.read.page = try result.get()
                self.replyWithPage()
            } catch {
                self.failRead(error)
            }
        }
    }

    private func replyWithPage() {
        if kind == .rank, read.page.value.entries.isEmpty { return failRead(ServiceError.refused(.unknownUser)) }
        read.write(as: kind, of: key, gateway, to: &json)
        reply(isReplay: false)
    }
}

package import Leaderboards
package import Logging
package import NIOCore
package import NodeCalls
internal import ServiceLifecycle
internal import ShardModel
internal import Synchronization

/// Sends pages of rankings to everybody who watches them, whenever they have changed.
///
/// Each page is asked for and written once for up to a hundred who watch it, and always sent as a whole. So nothing can be
/// missed or applied wrongly, and nothing has to be remembered for a client that comes back.
package final class LiveBoards: Service {
    package struct Configuration: Sendable {
        /// The shortest time between two pages that somebody gets.
        package var interval = Duration.milliseconds(250)
        /// How long a connection lasts, give or take a fifth.
        package var lifetime = Duration.seconds(600)
        /// If the node stops, watchers leave one after another within this time.
        package var farewell = Duration.seconds(5)
        /// Proxies end silent connections after 30 to 60 seconds.
        package var silenceMax = Duration.seconds(15)
        /// How often is asked whether somebody may still watch.
        package var checkInterval = Duration.milliseconds(500)
        /// How many connections one address may have.
        package var addressCountMax = 100

        package init() {}
    }

    /// If the node has ended without a word, its watchers come back within this time.
    private static let returnMax = Duration.seconds(30)
    /// How many pages are asked for at once.
    private static let askedAtOnce = 16
    /// A player's share of even the largest plan: enough for a few tabs and devices.
    private static let playerCountMax = 8

    private struct State {
        var audiences = Audiences()
        var places: [ObjectIdentifier: Place] = [:]
        /// Connections by `Limit.name`.
        var counts: [String: Int] = [:]
    }

    /// Where a watcher counts, and what they watch.
    private struct Place {
        let limits: [Limit]
        var audiences: [Int]
    }

    private typealias View = (source: LiveSource, page: Positioned<Page>, own: Entry?)

    private let configuration: Configuration
    private let clock: any NodeClock
    private let logger: Logger
    private let state = Mutex(State())
    /// Wakes `run`, which sleeps while nobody watches.
    private let arrivals = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))

    package init(_ configuration: Configuration = Configuration(), clock: any NodeClock, logger: Logger) {
        self.configuration = configuration
        self.clock = clock
        self.logger = logger
    }

    package var farewell: Duration { configuration.farewell }
    package var watcherCount: Int { state.withLock { $0.places.count } }

    // MARK: Joining

    /// A client that wants to watch.
    package struct Visitor: Sendable {
        package var project: String
        /// Nil if it isn't known.
        package var address: String?
        /// How many connections the project may have at once.
        package var countMax: Int64?
        /// A user whose own entry is told, too.
        package var user: [UInt8]?
        /// The position of the last page that a returning client has seen.
        package var lastEvent: String?
        /// When their right to watch ends.
        package var expiresAt: Timestamp?
        /// Whether they may still watch: a key can be revoked, and a public page taken down.
        package var mayStay: @Sendable () async -> Bool
        /// Whether they get only a share of `countMax`, as devices and the visitors of public pages may.
        package var hasShare = false
        /// The addresses that have one share together.
        package var site: String?
        /// The player of their token.
        package var player: [UInt8]?
        /// The data of `refused` events, for what they have asked for in vain.
        package var refusals: [ByteBuffer] = []

        package init(
            project: String, address: String?, countMax: Int64?, user: [UInt8]?, lastEvent: String?,
            expiresAt: Timestamp? = nil, mayStay: @escaping @Sendable () async -> Bool = { true }
        ) {
            self.expiresAt = expiresAt
            self.mayStay = mayStay
            self.project = project
            self.address = address
            self.countMax = countMax
            self.user = user
            self.lastEvent = lastEvent
        }
    }

    package enum Problem: Error, Hashable, Sendable {
        case tooManyOfProject(limit: Int)
        case tooManyOfAddress(limit: Int)
        case tooManyOfPlayer(limit: Int)
        /// The rest is reserved for secret keys, or for other addresses.
        case reserved
    }

    /// The maximum for one kind of connection.
    package struct Limit: Sendable {
        /// Unique among projects, addresses and shares.
        package let name: String
        package let countMax: Int
        package let problem: Problem
        /// The limit of which this one is a fair share.
        fileprivate var whole: (name: String, countMax: Int)?
    }

    /// The limits that a visitor's connection counts towards, the narrowest first.
    package func limits(of visitor: Visitor) -> [Limit] {
        let (project, countMax) = (visitor.project, Int(visitor.countMax ?? .max))
        var limits: [Limit] = []
        if visitor.hasShare, visitor.countMax != nil, countMax > 1 {
            let whole = (name: "\(project) devices", countMax: countMax - max(1, countMax / 5))
            let (half, quarter) = (max(1, whole.countMax / 2), max(1, min(whole.countMax / 4, Self.playerCountMax)))
            if let player = visitor.player {
                limits.append(
                    Limit(
                        name: "\(project) \(player)", countMax: quarter, problem: .tooManyOfPlayer(limit: quarter),
                        whole: whole))
            }
            if let site = visitor.site {
                limits.append(
                    Limit(
                        name: "\(project) \(site)", countMax: half, problem: .tooManyOfAddress(limit: half),
                        whole: whole))
            }
            limits.append(Limit(name: whole.name, countMax: whole.countMax, problem: .reserved))
        }
        if let address = visitor.address {
            let limit = configuration.addressCountMax
            limits.append(Limit(name: address, countMax: limit, problem: .tooManyOfAddress(limit: limit)))
        }
        return limits + [Limit(name: project, countMax: countMax, problem: .tooManyOfProject(limit: countMax))]
    }

    /// Lets somebody watch boards, and offers them the pages as they are. Throws what the questions throw, or `Problem`.
    package func watch(_ sources: [LiveSource], _ visitor: Visitor) async throws -> Watcher {
        try state.withLock { try check(visitor, in: $0) }
        var (views, refusals) = ([View](), visitor.refusals)
        for source in sources {
            do { views.append(try await view(source, following: source.user ?? visitor.user)) } catch {
                guard let refusal = source.writeRefusal(error) else { throw error }
                refusals.append(refusal)
            }
        }
        let now = NIODeadline.now()
        var lifetime = configuration.lifetime * Double.random(in: 0.8...1.2)
        if let end = visitor.expiresAt {
            lifetime = min(lifetime, .milliseconds(end.milliseconds - clock.now().milliseconds))
        }
        // Told now, since there may be no time for it later.
        var greeting = LiveEvent.comment
        greeting.writeImmutableBuffer(LiveEvent.retry(after: Self.returnMax * Double.random(in: 0.03...1)))
        for refusal in refusals { greeting.writeImmutableBuffer(LiveEvent.text("refused", refusal)) }
        let watcher = Watcher(
            boardCount: views.count, greeting: greeting, end: now + TimeAmount(lifetime),
            mayStay: visitor.mayStay, at: now)
        try state.withLock { [views] state in
            try check(visitor, in: state)
            enter(watcher, visitor, views, &state)
        }
        if views.isEmpty { watcher.leave() }
        arrivals.continuation.yield()
        return watcher
    }

    private func view(_ source: LiveSource, following user: [UInt8]?) async throws -> View {
        var source = source
        if let user, let other = source.whenHidden, try await !source.hidden([user]).isEmpty { source = try other() }
        source.user = user
        let page = try await source.page()
        var view: View = (source, page, nil)
        if let user { view.own = try await source.entries([user])[0] }
        return view
    }

    private func check(_ visitor: Visitor, in state: borrowing State) throws(Problem) {
        let counts = state.counts
        for limit in limits(of: visitor) {
            let held = counts[limit.name] ?? 0
            if held >= limit.countMax { throw limit.problem }
            guard let whole = limit.whole else { continue }
            if !FairShare<String>.admits(held: held, free: whole.countMax - (counts[whole.name] ?? 0)) {
                throw .reserved
            }
        }
    }

    private func enter(_ watcher: Watcher, _ visitor: Visitor, _ views: [View], _ state: inout State) {
        var audiences: [Int] = []
        for (index, (source, page, own)) in views.enumerated() {
            let seat = Audience.Seat(
                watcher: watcher, board: index, user: source.user, own: own, whenHidden: source.whenHidden)
            let number = state.audiences.add(seat, to: source, page)
            let audience = state.audiences[number]!
            // A rename doesn't change the position.
            let hasNames = audience.latest.value.entries.contains { $0.name != nil || $0.details != nil }
            if hasNames || visitor.lastEvent != "\(audience.latest.position)" {
                watcher.offer(audience.event, .page, ofBoard: index)
            }
            if source.user != nil {
                watcher.offer(LiveEvent.text("me", source.writeOwn(own)), .own, ofBoard: index)
            }
            audiences.append(number)
        }
        let id = ObjectIdentifier(watcher)
        let place = Place(limits: limits(of: visitor), audiences: audiences)
        state.places[id] = place
        for limit in place.limits { state.counts[limit.name, default: 0] += 1 }
    }

    /// Moves a hidden player to a page of their own, for the rest of the connection.
    private func reseat(_ seat: Audience.Seat, from number: Int) throws {
        guard let source = try seat.whenHidden?() else { return }
        state.withLock { state in
            let id = ObjectIdentifier(seat.watcher)
            guard let seen = state.audiences[number]?.latest, var seat = state.audiences[number]?.seats[id] else {
                return
            }
            seat.whenHidden = nil
            state.audiences.remove(seat.watcher, from: number)
            let new = state.audiences.add(seat, to: source, seen)
            state.places[id]?.audiences[seat.board] = new
            if let audience = state.audiences[new], !audience.latest.value.shows(seen.value) {
                seat.watcher.offer(audience.event, .page, ofBoard: seat.board)
            }
        }
    }

    /// Call this once when a connection has ended.
    package func remove(_ watcher: Watcher) {
        state.withLock { state in
            let id = ObjectIdentifier(watcher)
            guard let place = state.places.removeValue(forKey: id) else { return }
            for number in place.audiences { state.audiences.remove(watcher, from: number) }
            for limit in place.limits { state.counts.release(limit.name) }
        }
    }

    // MARK: Looking

    private var pace: LookPace { LookPace(interval: configuration.interval, watcherCount: watcherCount) }

    /// Runs until the shutdown, which comes after that of the servers.
    package func run() async {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { looks in
                var turn = 0
                var next = self.clock.uptime()
                while !Task.isCancelled {
                    if self.watcherCount == 0 {
                        for await _ in self.arrivals.stream { break }
                        next = self.clock.uptime()
                    }
                    let begun = self.clock.uptime()
                    let due = self.state.withLock { $0.audiences.begin(turn) }
                    if !due.isEmpty {
                        looks.addTask { [turn] in
                            await self.look(at: due)
                            self.state.withLock { $0.audiences.end(turn) }
                        }
                    }
                    let (count, seatCount) = self.state.withLock {
                        ($0.audiences.turnsToNext(after: turn), $0.audiences.seatCount(of: due))
                    }
                    turn = (turn + count) % Audiences.turnCount
                    let pause = self.pace.pause(afterPages: due.count, watcherCount: seatCount, turnCount: count)
                    next = max(next + pause, begun)
                    try? await self.clock.sleep(for: max(next - self.clock.uptime(), .zero))
                }
            }
        }
    }

    /// Looks at all pages once, and tells what has changed.
    ///
    /// - Parameter evenResting: whether also at those of which something was told a moment ago
    package func look(evenResting: Bool = true) async {
        for turn in 0..<Audiences.turnCount {
            await look(at: state.withLock { $0.audiences.begin(turn, evenResting: evenResting) })
            state.withLock { $0.audiences.end(turn) }
        }
    }

    private func look(at audiences: [Int]) async {
        for chunk in audiences.chunks(of: Self.askedAtOnce) {
            await withDiscardingTaskGroup { group in
                for number in chunk { group.addTask { await self.look(at: number) } }
            }
        }
    }

    private func look(at number: Int) async {
        guard let audience = state.withLock({ $0.audiences[number] }) else { return }
        do {
            // The page is read last, so that it shows what users hear of themselves. Nothing is noted until both answers are there: what
            // is noted counts as told.
            let users = audience.users
            let entries = users.isEmpty ? [] : try await audience.source.entries(users)
            let page = try await audience.source.page()
            // After the page is read, so that a player who has just been hidden never gets one without them.
            for seat in try await audience.hiddenSeats() { try reseat(seat, from: number) }
            var news = state.withLock { $0.audiences[number]?.take(page) ?? [] }
            if !users.isEmpty {
                let found = Dictionary(uniqueKeysWithValues: zip(users, entries))
                news += state.withLock { $0.audiences[number]?.take(found, for: audience.seats.keys) ?? [] }
            }
            if !news.isEmpty {
                let restCount = pace.lookCount - 1
                state.withLock { $0.audiences[number]?.restCount = restCount }
            }
            for item in news { item.seat.watcher.offer(item.event, item.kind, ofBoard: item.seat.board) }
        } catch ServiceError.refused {
            // The leaderboard is gone, and clients that reconnect get the reason.
            for seat in audience.seats.values { seat.watcher.leave() }
        } catch {
            // The next look may succeed.
            logger.debug("can't refresh a live leaderboard: \(error)")
        }
        let now = NIODeadline.now()
        for seat in audience.seats.values {
            seat.watcher.pass(to: now, silentFor: TimeAmount(configuration.silenceMax))
            await seat.watcher.check(at: now, every: TimeAmount(configuration.checkInterval))
        }
    }
}

extension [String: Int] {
    fileprivate mutating func release(_ key: String) {
        guard let count = self[key] else { return }
        self[key] = count > 1 ? count - 1 : nil
    }
}

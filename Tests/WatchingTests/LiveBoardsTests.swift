import Leaderboards
import Logging
import NIOCore
import NodeCalls
import ShardModel
import Synchronization
import Testing

@testable import UseCases

/// A ranking that a test changes.
private final class Ranking: Sendable {
    private struct State {
        var scores: [(user: String, score: Int64)] = []
        var position: UInt64 = 1
        var problem: ServiceError?
        var questionCount = 0
        var interruption: (@Sendable () async throws -> Void)?
    }

    private let state = Mutex(State())

    var questionCount: Int { state.withLock { $0.questionCount } }

    func set(_ user: String, _ score: Int64) {
        state.withLock { state in
            state.scores.removeAll { $0.user == user }
            state.scores.append((user, score))
            state.scores.sort { $0.score > $1.score }
            state.position += 1
        }
    }

    /// Something has happened elsewhere in the shard.
    func pass() { state.withLock { $0.position += 1 } }
    /// The leaderboard is in another log now.
    func move() { state.withLock { $0.position = 0 } }
    func fail(_ problem: ServiceError?) { state.withLock { $0.problem = problem } }
    /// Runs `body` once, when the next answer is on its way.
    func interrupt(_ body: @escaping @Sendable () async throws -> Void) { state.withLock { $0.interruption = body } }

    private func answer<Value: Sendable>(_ read: (inout State) -> Value) async throws -> Value {
        let (value, interruption) = try state.withLock { state in
            if let problem = state.problem { throw problem }
            return (read(&state), state.interruption.take())
        }
        try await interruption?()
        return value
    }

    private func entries(_ state: State) -> [Entry] {
        state.scores.enumerated().map { index, row in
            Entry(
                rank: Rank(index: index), user: Array(row.user.utf8), score: Score([.integer(row.score)]),
                updatedAt: nil, metadata: nil)
        }
    }

    func source(_ name: String = "race") -> LiveSource {
        LiveSource(
            name: name,
            page: {
                try await self.answer { state in
                    state.questionCount += 1
                    let entries = self.entries(state)
                    let page = Page(
                        entries: entries, offset: 0, total: entries.count, season: nil, nextReset: nil, columns: [])
                    return Positioned(page, at: LogPosition(state.position))
                }
            },
            write: { page in ByteBuffer(string: page.value.entries.map(\.words).joined(separator: " ")) },
            entries: { users in
                try await self.answer { state in
                    users.map { user in self.entries(state).first { $0.user == user } }
                }
            },
            writeOwn: { ByteBuffer(string: $0?.words ?? "null") },
            writePassed: { ByteBuffer(string: "\($1.rank) to \($0.rank)") })
    }
}

extension Entry {
    fileprivate var words: String { "\(rank).\(String(decoding: user, as: UTF8.self))" }
}

@Suite("Boards that are watched")
struct LiveBoardsTests {
    private let ranking = Ranking()
    private let boards: LiveBoards

    init() {
        var configuration = LiveBoards.Configuration()
        configuration.addressCountMax = 2
        configuration.checkInterval = .zero
        // However slow the machine is.
        configuration.silenceMax = .seconds(300)
        boards = LiveBoards(
            configuration, clock: SystemClock(), logger: Logger(label: "boards") { _ in SwiftLogNoOpLogHandler() })
        ranking.set("ann", 5)
        ranking.set("bob", 3)
    }

    private func visitor(
        _ project: String = "p", address: String? = nil, countMax: Int64? = nil, user: String? = nil,
        lastEvent: String? = nil, expiresAt: Timestamp? = nil, mayStay: @escaping @Sendable () async -> Bool = { true }
    ) -> LiveBoards.Visitor {
        LiveBoards.Visitor(
            project: project, address: address, countMax: countMax, user: user.map { Array($0.utf8) },
            lastEvent: lastEvent, expiresAt: expiresAt, mayStay: mayStay)
    }

    /// What a connection would send now, without the greeting.
    private func text(_ watcher: Watcher) -> String {
        let text = watcher.take(at: .now()).bytes.map { String(buffer: $0) } ?? ""
        return text.split(separator: "\n\n", omittingEmptySubsequences: true)
            .filter { $0 != ":" && !$0.hasPrefix("retry:") }.joined(separator: "\n")
    }

    @Test("Whoever watches gets the page at once, and again only when it has changed")
    func changes() async throws {
        let watcher = try await boards.watch([ranking.source()], visitor())
        #expect(text(watcher) == "id: 3\ndata: 1.ann 2.bob")
        ranking.pass()
        await boards.look()
        #expect(text(watcher) == "")
        ranking.set("bob", 9)
        await boards.look()
        #expect(text(watcher) == "id: 5\ndata: 1.bob 2.ann")
        // A client that comes back with that page hears nothing until there is another.
        let again = try await boards.watch([ranking.source()], visitor(lastEvent: "5"))
        #expect(text(again) == "")
    }

    @Test("A page from an earlier position is ignored for a moment, but not for ever: the leaderboard may have moved")
    func moved() async throws {
        let watcher = try await boards.watch([ranking.source()], visitor())
        _ = text(watcher)
        ranking.move()
        ranking.set("bob", 9)
        await boards.look()
        #expect(text(watcher) == "")
        for _ in 0..<8 { await boards.look() }
        #expect(text(watcher) == "id: 1\ndata: 1.bob 2.ann")
    }

    @Test("The first change after a pause is told at the next look, and the following ones together")
    func pauses() async throws {
        let watcher = try await boards.watch([ranking.source()], visitor())
        _ = text(watcher)
        ranking.set("bob", 9)
        await boards.look(evenResting: false)
        #expect(text(watcher) == "id: 4\ndata: 1.bob 2.ann")
        for score in 10..<14 {
            ranking.set("ann", Int64(score))
            await boards.look(evenResting: false)
            #expect(text(watcher) == "")
        }
        await boards.look(evenResting: false)
        #expect(text(watcher) == "id: 8\ndata: 1.ann 2.bob")
    }

    @Test("A page is asked for once, however many watch it")
    func sharing() async throws {
        var watchers: [Watcher] = []
        for _ in 0..<50 { watchers.append(try await boards.watch([ranking.source()], visitor())) }
        let before = ranking.questionCount
        ranking.set("cid", 1)
        await boards.look()
        #expect(ranking.questionCount == before + 1)
        for watcher in watchers { #expect(text(watcher).hasSuffix("1.ann 2.bob 3.cid")) }
    }

    @Test("Among hundreds, each hears of a change once, and all come and go")
    func crowd() async throws {
        var watchers: [Watcher] = []
        for _ in 0..<250 { watchers.append(try await boards.watch([ranking.source()], visitor())) }
        for watcher in watchers { _ = text(watcher) }
        let before = ranking.questionCount
        ranking.set("cid", 1)
        await boards.look()
        #expect(ranking.questionCount == before + 3)
        for watcher in watchers { #expect(text(watcher).hasSuffix("1.ann 2.bob 3.cid")) }
        await boards.look()
        for watcher in watchers { #expect(text(watcher) == "") }
        for watcher in watchers { boards.remove(watcher) }
        let last = ranking.questionCount
        await boards.look()
        #expect(ranking.questionCount == last)
    }

    @Test("A slow client gets the newest page, and none in between")
    func slow() async throws {
        let watcher = try await boards.watch([ranking.source()], visitor())
        for score in 6..<20 {
            ranking.set("bob", Int64(score))
            ranking.set("cid", Int64(score + 1))
            await boards.look()
        }
        #expect(text(watcher).hasSuffix("data: 1.cid 2.bob 3.ann"))
        #expect(text(watcher) == "")
    }

    @Test("Users hear of their own entry, and when somebody passes them")
    func own() async throws {
        let watcher = try await boards.watch([ranking.source()], visitor(user: "ann"))
        #expect(text(watcher).hasSuffix("event: me\ndata: 1.ann"))
        ranking.set("bob", 6)
        await boards.look()
        #expect(text(watcher).hasSuffix("event: me\ndata: 2.ann\nevent: overtaken\ndata: 1 to 2"))
        // A lower place with a new score is no overtaking.
        ranking.set("ann", 1)
        ranking.set("cid", 2)
        await boards.look()
        #expect(text(watcher).hasSuffix("event: me\ndata: 3.ann"))
        let stranger = try await boards.watch([ranking.source()], visitor(user: "dan"))
        #expect(text(stranger).hasSuffix("event: me\ndata: null"))
    }

    @Test("A user doesn't hear of being passed before the page shows it")
    func pageFirst() async throws {
        let watcher = try await boards.watch([ranking.source()], visitor(user: "ann"))
        _ = text(watcher)
        ranking.interrupt { [ranking] in ranking.set("bob", 6) }
        await boards.look()
        #expect(text(watcher) == "id: 4\ndata: 1.bob 2.ann")
        await boards.look()
        #expect(text(watcher) == "event: me\ndata: 2.ann\nevent: overtaken\ndata: 1 to 2")
    }

    @Test("No change is lost when a look fails halfway")
    func halfway() async throws {
        let watcher = try await boards.watch([ranking.source()], visitor(user: "ann"))
        _ = text(watcher)
        ranking.set("bob", 6)
        ranking.interrupt { [ranking] in ranking.fail(.unavailable("", retryAfter: 1)) }
        await boards.look()
        ranking.fail(nil)
        await boards.look()
        #expect(text(watcher) == "id: 4\ndata: 1.bob 2.ann\nevent: me\ndata: 2.ann\nevent: overtaken\ndata: 1 to 2")
    }

    @Test("Who joins during a look doesn't get the older entry that it has found")
    func joining() async throws {
        _ = try await boards.watch([ranking.source()], visitor(user: "ann"))
        let joined = Mutex<Watcher?>(nil)
        ranking.interrupt {
            ranking.set("bob", 6)
            let watcher = try await boards.watch([ranking.source()], visitor(user: "ann"))
            joined.withLock { $0 = watcher }
        }
        for _ in 0..<2 { await boards.look() }
        let watcher = try #require(joined.withLock { $0 })
        #expect(text(watcher) == "id: 4\ndata: 1.bob 2.ann\nevent: me\ndata: 2.ann")
    }

    @Test("Several boards come over one connection")
    func several() async throws {
        let cup = Ranking()
        cup.set("eva", 1)
        let watcher = try await boards.watch([ranking.source(), cup.source("cup")], visitor())
        #expect(text(watcher).contains("1.ann 2.bob"))
        cup.set("fay", 2)
        await boards.look()
        #expect(text(watcher) == "id: 3\ndata: 1.fay 2.eva")
    }

    @Test("A project and an address have as many connections as they may, until some end")
    func limits() async throws {
        let source = ranking.source()
        let first = try await boards.watch([source], visitor(countMax: 1))
        await #expect(throws: LiveBoards.Problem.tooManyOfProject(limit: 1)) {
            try await boards.watch([source], visitor(countMax: 1))
        }
        boards.remove(first)
        boards.remove(first)
        _ = try await boards.watch([source], visitor(countMax: 1))
        for _ in 0..<2 { _ = try await boards.watch([source], visitor("q", address: "::1")) }
        await #expect(throws: LiveBoards.Problem.tooManyOfAddress(limit: 2)) {
            try await boards.watch([source], visitor("r", address: "::1"))
        }
        #expect(boards.watcherCount == 3)
    }

    @Test("A connection ends with its token, and when its board is gone")
    func ends() async throws {
        let now = SystemClock().now()
        let late = try await boards.watch([ranking.source()], visitor(expiresAt: now))
        let watcher = try await boards.watch([ranking.source()], visitor())
        await boards.look()
        #expect(late.take(at: .now()).isLast)
        #expect(!watcher.take(at: .now()).isLast)
        // A node that can't answer now may do so the next time.
        ranking.fail(.unavailable("", retryAfter: 1))
        await boards.look()
        #expect(!watcher.take(at: .now()).isLast)
        ranking.fail(.refused(.unknownLeaderboard))
        await boards.look()
        let (bytes, isLast) = watcher.take(at: .now())
        #expect(isLast && bytes.map { String(buffer: $0) } == "retry: 1000\n\n")
        await #expect(throws: ServiceError.refused(.unknownLeaderboard)) {
            try await boards.watch([ranking.source()], visitor())
        }
    }

    @Test("A connection ends when its client may watch no longer")
    func rights() async throws {
        let hasKey = Mutex(true)
        let watcher = try await boards.watch([ranking.source()], visitor(mayStay: { hasKey.withLock { $0 } }))
        await boards.look()
        #expect(!watcher.take(at: .now()).isLast)
        hasKey.withLock { $0 = false }
        await boards.look()
        #expect(watcher.take(at: .now()).isLast)
    }

    @Test("A connection is woken once for everything that it can fetch")
    func waking() async throws {
        let watcher = try await boards.watch([ranking.source()], visitor())
        let count = Mutex(0)
        watcher.follow { count.withLock { $0 += 1 } }
        #expect(count.withLock { $0 } == 1)
        for score in 6..<9 {
            ranking.set("bob", Int64(score))
            await boards.look()
        }
        #expect(count.withLock { $0 } == 1)
        _ = watcher.take(at: .now())
        ranking.set("bob", 1)
        await boards.look()
        #expect(count.withLock { $0 } == 2)
    }

    @Test("A silent connection gets a comment, so that proxies keep it")
    func silence() async throws {
        let watcher = try await boards.watch([ranking.source()], visitor())
        _ = watcher.take(at: .now())
        watcher.pass(to: .now() + .seconds(14), silentFor: .seconds(300))
        #expect(watcher.take(at: .now()).bytes == nil)
        watcher.pass(to: .now() + .seconds(301), silentFor: .seconds(300))
        #expect(watcher.take(at: .now()).bytes.map { String(buffer: $0) } == ":\n\n")
    }
}

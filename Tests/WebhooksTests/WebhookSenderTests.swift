import ControlPlane
import EventHistories
import Formats
import InMemoryPorts
import Leaderboards
import Logging
import NodeCalls
import ShardModel
import Synchronization
import Testing

@testable import Webhooks

/// Receives messages, and answers as a test wants.
private final class Receiver: Messenger {
    struct State {
        var messages: [Message] = []
        var status: Int? = 204
        var others: [String: Int] = [:]
        var retryAfter: Timestamp?
    }

    let state = Mutex(State())

    func send(_ message: Message) async throws(CancellationError) -> Answer {
        state.withLock { state in
            state.messages.append(message)
            return Answer(
                result: .init(status: state.others[message.url] ?? state.status, milliseconds: 1),
                retryAfter: state.retryAfter)
        }
    }

    func answer(_ status: Int?, at url: String? = nil) {
        state.withLock { if let url { $0.others[url] = status } else { $0.status = status } }
    }

    /// The events since the last time, in the order in which they came, without those for `url`.
    func take(from url: String? = nil) -> [String] {
        state.withLock { state in
            let found = state.messages.filter { url == nil || $0.url == url }
            state.messages.removeAll { url == nil || $0.url == url }
            return found.map { message in message.headers.first { $0.name == "webhook-id" }!.value }
        }
    }
}

private final class Clock: NodeClock {
    private let time = Mutex(Timestamp(seconds: 1_800_000_000))

    func now() -> Timestamp { time.withLock { $0 } }
    func uptime() -> Duration { .milliseconds(now().milliseconds) }
    func randomNumber() -> UInt64 { 0 }
    func sleep(for duration: Duration) async throws {}
    func advance(_ seconds: Int64) { time.withLock { $0 = $0.advanced(by: .seconds(seconds)) } }
}

@Suite("Webhooks")
final class WebhookSenderTests: Sendable {
    private let history = InMemoryHistory()
    private let receiver = Receiver()
    private let clock = Clock()
    private let endpoints = Mutex<[WebhookEndpoint]>([])
    private static let secret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"

    private func makeEndpoint(_ id: String = "end_a", _ types: [String] = []) -> EndpointKey {
        var endpoint = WebhookEndpoint(
            id: EndpointID(unchecked: id), url: "https://\(id)", secret: Self.secret, createdAt: clock.now())
        endpoint.types = types
        endpoints.withLock { $0.append(endpoint) }
        return EndpointKey(project: "p", id: id)
    }

    private func sender() -> WebhookSender {
        WebhookSender(
            history, endpoints: { self.endpoints.withLock { $0.isEmpty ? [:] : ["p": $0] } }, messenger: receiver,
            clock: clock,
            share: { .all }, logger: Logger(label: "webhooks") { _ in SwiftLogNoOpLogHandler() })
    }

    /// Looks until there is nothing left to do now.
    private func work(_ sender: WebhookSender, _ round: inout WebhookSender.Round) async throws {
        var isBusy = true
        while isBusy {
            var works: [@Sendable () async -> Void] = []
            try await sender.look(&round) { works.append($0) }
            isBusy = !works.isEmpty
            for work in works { await work() }
        }
    }

    /// - Parameter records: each has one event
    private func happen(_ records: ClosedRange<UInt64>, _ board: String = "race") async throws {
        let places = try await history.places()
        let shard = ShardID(1)
        let last = ShardPoint(position: .start, number: records.upperBound, hash: .zero, epoch: 1)
        var part = FeedPart(shard: shard, after: places.shards[shard], place: last)
        part.events = records.map { record in
            let id = EventID(shard: shard, record: record, operation: 0, type: .leaderboardDeleted, board: 0, chain: 0)
            return FeedEvent(id: id, at: clock.now(), key: LeaderboardKey(project: "p", id: board), content: .deletion)
        }
        _ = try await history.take([part], upTo: nil, at: clock.now())
    }

    private func ids(_ records: ClosedRange<Int>) -> [String] { records.map { "evt_1_\($0)_0_d0_00000000" } }

    @Test("Each event is sent once and in order, signed, and not from before the endpoint was there")
    func sending() async throws {
        try await happen(1...3)
        clock.advance(1)
        let key = makeEndpoint()
        try await happen(4...1300)
        var round = WebhookSender.Round()
        try await work(sender(), &round)
        let message = try #require(receiver.state.withLock { $0.messages.first })
        #expect(receiver.take() == ids(4...1300))
        let names = ["content-type", "user-agent", "webhook-id", "webhook-timestamp", "webhook-signature"]
        #expect(message.headers.map(\.name) == names)
        #expect(message.headers[3].value == "1800000001" && message.headers[4].value.hasPrefix("v1,"))
        #expect(try await history.deliveryCounts(for: key, since: Timestamp(seconds: 0)) == [.delivered: 1297])
        // Another node, or the same one after a restart, goes on.
        try await happen(1301...1302)
        var next = WebhookSender.Round()
        try await work(sender(), &next)
        #expect(receiver.take() == ids(1301...1302))
    }

    @Test("When all requests are taken, only a project that has many is slowed down", arguments: ["p", "q"])
    func shares(heavy: String) async throws {
        _ = makeEndpoint()
        for record: UInt64 in 1...8 { try await happen(record...record, "race-\(record)") }
        var round = WebhookSender.Round()
        round.inbox.senders.withLock { $0.charge(512, to: heavy) }
        var peak = 0
        for _ in 0..<20 {
            var works: [WebhookSender.Work] = []
            try await sender().look(&round) { works.append($0) }
            peak = max(peak, round.inbox.senders.withLock { $0.total } - 512)
            for work in works { await work() }
        }
        let (left, payers) = (
            round.inbox.senders.withLock { $0.total }, receiver.state.withLock { $0.messages.map(\.project) }
        )
        #expect(peak == (heavy == "p" ? 1 : 8))
        #expect(left == 512 && payers == Array(repeating: "p", count: 8))
    }

    @Test("Deliveries are removed after seven days, also if no endpoint is left")
    func cleaning() async throws {
        let key = makeEndpoint()
        try await happen(1...2)
        var round = WebhookSender.Round()
        try await work(sender(), &round)
        endpoints.withLock { $0 = [] }
        for (days, counts) in [(6, [Delivery.State.delivered: 2]), (2, [:])] {
            clock.advance(Int64(days) * 86_400)
            try await work(sender(), &round)
            #expect(try await history.deliveryCounts(for: key, since: Timestamp(seconds: 0)) == counts)
        }
    }

    @Test("What was written down and not sent before a crash is sent after it")
    func crash() async throws {
        let key = makeEndpoint()
        try await happen(1...5)
        receiver.answer(nil)
        var round = WebhookSender.Round()
        try await work(sender(), &round)
        #expect(receiver.take() == ids(1...1))
        receiver.answer(200)
        clock.advance(5)
        var next = WebhookSender.Round()
        try await work(sender(), &next)
        #expect(receiver.take() == ids(1...5))
        #expect(try await history.attempts(of: ids(1...1)[0], to: key).map(\.result.status) == [nil, 200])
        #expect(try await history.standings(in: "p")[key]?.failingSince == nil)
    }

    @Test("Coming among the first ten is told to endpoints that ask for it, unless the player is hidden")
    func top() async throws {
        _ = (makeEndpoint("end_a", ["top.entered"]), makeEndpoint("end_b"))
        let shard = ShardID(1)
        var part = FeedPart(
            shard: shard, after: nil, place: ShardPoint(position: .start, number: 1, hash: .zero, epoch: 1))
        let moves: [(from: Int?, to: Int, isHidden: Bool)] = [
            (nil, 11, false), (11, 10, false), (10, 2, false), (nil, 3, false), (50, 1, true),
        ]
        part.events = moves.enumerated().map { place, move in
            var outcome = SubmissionOutcome(status: .accepted)
            outcome.score = Score([.integer(7)])
            (outcome.previousRank, outcome.rank, outcome.isHidden) = (
                move.from.map { Rank($0) }, Rank(move.to), move.isHidden
            )
            let run = FeedEvent.Scored(
                user: Array("ann".utf8), submitted: outcome.score, reachedAt: clock.now(), outcome: outcome)
            let id = EventID(shard: shard, record: 1, operation: place, type: .scoreChanged, board: 0, chain: 0)
            return FeedEvent(
                id: id, at: clock.now(), key: LeaderboardKey(project: "p", id: "race"), content: .score(run))
        }
        _ = try await history.take([part], upTo: nil, at: clock.now())
        var round = WebhookSender.Round()
        try await work(sender(), &round)
        let body = String(decoding: try #require(receiver.state.withLock { $0.messages.first }).body, as: UTF8.self)
        #expect(body.contains(#""type":"top.entered""#))
        #expect(body.hasSuffix(#"{"leaderboard":"race","user":"ann","score":7,"rank":10,"previous_rank":11}}"#))
        #expect(receiver.take() == ["evt_1_1_1_c0_00000000_t0", "evt_1_1_3_c0_00000000_t0"])
    }

    @Test("A notice goes to the endpoints of its project that want its type and its leaderboard")
    func notices() async throws {
        _ = (makeEndpoint("end_a"), makeEndpoint("end_b", ["season.closed"]), makeEndpoint("end_c"))
        endpoints.withLock { $0[2].leaderboards = ["quiz"] }
        try await sender().post(
            ["p", "q"].map {
                Notice(
                    .reviewOpened, id: "evt_\($0)", project: $0, at: clock.now(), data: ["leaderboard": .string("race")]
                )
            })
        var round = WebhookSender.Round()
        try await work(sender(), &round)
        #expect(receiver.take(from: "https://end_a") == ["evt_p"])
        #expect(receiver.take() == [])
    }

    @Test("Notices shorten neither the schedule nor Retry-After", arguments: [false, true])
    func noticesDontHurry(hasRetryAfter: Bool) async throws {
        _ = makeEndpoint()
        try await happen(1...1)
        receiver.answer(503)
        if hasRetryAfter { receiver.state.withLock { $0.retryAfter = clock.now().advanced(by: .seconds(3600)) } }
        var round = WebhookSender.Round()
        let sender = sender()
        try await work(sender, &round)
        let notices = (10...21).map { "evt_\($0)" }
        for id in notices + notices {
            try await sender.post([Notice(.budgetReached, id: id, project: "p", at: clock.now(), data: [:])])
            try await work(sender, &round)
        }
        #expect(receiver.take() == ids(1...1) + (hasRetryAfter ? [] : notices))
        receiver.answer(200)
        clock.advance(3600)
        try await work(sender, &round)
        #expect(receiver.take().sorted() == (ids(1...1) + notices).sorted())
    }

    @Test("Attempts that a person brings forward don't use up the schedule")
    func earlyAttempts() async throws {
        let key = makeEndpoint()
        try await happen(1...1)
        receiver.answer(500)
        var round = WebhookSender.Round()
        let sender = sender()
        for _ in 0..<12 {
            try await history.setPause(nil, of: key, skipsWaiting: false)
            try await work(sender, &round)
        }
        #expect(receiver.take().count == 12)
        let waiting = try #require(try await history.waiting(for: key, limit: 1).first)
        #expect(waiting.attemptCount == 1 && waiting.nextAttempt == clock.now().advanced(by: .seconds(5)))
    }

    @Test("410 pauses an endpoint, others hear of it, and nothing is lost")
    func gone() async throws {
        let key = makeEndpoint()
        _ = makeEndpoint("end_b", [Notice.Kind.endpointDisabled.rawValue])
        try await happen(1...3)
        receiver.answer(410, at: "https://end_a")
        var round = WebhookSender.Round()
        let sender = sender()
        try await work(sender, &round)
        #expect(receiver.take(from: "https://end_a") == ids(1...1))
        #expect(receiver.take() == ["evt_end_a_1800000000000"])
        #expect(try await history.standings(in: "p")[key]?.pause?.reason == .gone)
        try await happen(4...4)
        try await work(sender, &round)
        #expect(receiver.take() == [])
        receiver.answer(200, at: "https://end_a")
        try await history.setPause(nil, of: key, skipsWaiting: false)
        try await work(sender, &round)
        #expect(receiver.take() == ids(1...4))
    }

    @Test("A warning that fails is retried, and holds up neither the pause nor other endpoints")
    func failingWarning() async throws {
        struct Outage: Error {}
        let (key, other) = (makeEndpoint(), makeEndpoint("end_b"))
        try await happen(1...3)
        receiver.answer(410, at: "https://end_a")
        var (round, sender) = (WebhookSender.Round(), sender())
        sender.warn = { _ in throw Outage() }
        try await work(sender, &round)
        #expect(try await history.standings(in: "p")[key]?.pause?.reason == .gone)
        #expect(try await history.waiting(for: other, limit: 1).isEmpty)
        try await confirmation { warned in
            sender.warn = { if $0.map(\.id) == ["evt_end_a_1800000000000"] { warned() } }
            for _ in 1...2 {
                clock.advance(5)
                try await work(sender, &round)
            }
        }
    }

    @Test("An endpoint that takes nothing for five days is paused")
    func failing() async throws {
        let key = makeEndpoint()
        receiver.answer(500)
        var round = WebhookSender.Round()
        let sender = sender()
        for day in 1...6 {
            try await happen(UInt64(day)...UInt64(day))
            try await work(sender, &round)
            clock.advance(86_400)
        }
        #expect(try await history.standings(in: "p")[key]?.pause?.reason == .failing)
        _ = receiver.take()
        try await work(sender, &round)
        #expect(receiver.take() == [])
        // Somebody has mended it, and doesn't want what is old.
        receiver.answer(200)
        try await history.setPause(nil, of: key, skipsWaiting: true)
        try await happen(7...7)
        try await work(sender, &round)
        #expect(receiver.take() == ids(7...7))
    }

    @Test("An event is sent again when somebody wants it")
    func again() async throws {
        let key = makeEndpoint()
        try await happen(1...2)
        var round = WebhookSender.Round()
        let sender = sender()
        try await work(sender, &round)
        _ = receiver.take()
        let all = try await history.deliveries(DeliveryQuery(key))
        try await history.restart([all.first { $0.event == ids(1...1)[0] }!])
        try await work(sender, &round)
        #expect(receiver.take() == ids(1...1))
    }

    @Test("More stored deliveries than the queue holds are all sent")
    func manyStored() async throws {
        _ = makeEndpoint()
        let notices = (0..<2100).map { "evt_\($0)" }
        try await sender().post(
            notices.map { Notice(.budgetReached, id: $0, project: "p", at: clock.now(), data: [:]) })
        var round = WebhookSender.Round()
        try await work(sender(), &round)
        #expect(receiver.take().sorted() == notices.sorted())
    }

    @Test("Retry-After holds for new events after a restart")
    func restSurvives() async throws {
        _ = makeEndpoint()
        try await happen(1...1)
        receiver.state.withLock { ($0.status, $0.retryAfter) = (503, clock.now().advanced(by: .seconds(60))) }
        var (round, next) = (WebhookSender.Round(), WebhookSender.Round())
        try await work(sender(), &round)
        receiver.answer(200)
        try await happen(2...2, "quiz")
        clock.advance(59)
        try await work(sender(), &next)
        #expect(receiver.take() == ids(1...1))
        clock.advance(1)
        try await work(sender(), &next)
        #expect(receiver.take().sorted() == ids(1...2))
    }

    @Test("After a crash, retries wait only if the endpoint is still failing", arguments: [false, true])
    func recoverySurvives(hasRecovered: Bool) async throws {
        let key = makeEndpoint()
        try await happen(1...2)
        receiver.answer(nil)
        var (round, next) = (WebhookSender.Round(), WebhookSender.Round())
        try await work(sender(), &round)
        #expect(receiver.take() == ids(1...1))
        // The node stored the recovery, and crashed before it had sent the pending events.
        if hasRecovered { try await history.setHealth(EndpointStanding.Health(), of: key) }
        receiver.answer(200)
        try await work(sender(), &next)
        #expect(receiver.take() == (hasRecovered ? ids(1...2) : []))
    }

    @Test("An endpoint gets only the types and leaderboards that it wants")
    func choice() async throws {
        _ = makeEndpoint("end_a", ["season.closed"])
        _ = makeEndpoint("end_b")
        endpoints.withLock { $0[1].leaderboards = ["qu*"] }
        try await happen(1...2)
        try await happen(3...3, "quiz")
        var round = WebhookSender.Round()
        try await work(sender(), &round)
        #expect(receiver.take() == ids(3...3))
    }
}

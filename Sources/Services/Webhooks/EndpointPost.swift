import ControlPlane
import EventDocuments
import Feeds
import Jobs
import Leaderboards
import NodeCalls
import ShardModel
import Synchronization

/// The way of a project's events to one endpoint: what waits is looked for, sent and noted side by side.
final class EndpointPost: Sendable {
    typealias Result = (delivery: Delivery, attempt: DeliveryAttempt)

    /// How many events are in memory. Others wait in the history.
    static let waitingMax = 1000
    private static let eventsAtOnce = 250

    struct State {
        var endpoint: WebhookEndpoint
        var secrets: [WebhookSecret]
        var queue: DeliveryQueue
        /// Nil until the history was asked what waits.
        var place: EventPlace?
        var revision: Int64 = -1
        var noticeRevision: Int64 = 0
        /// The end of the project's events, as far as it is known.
        var end = EventPlace.start
        var isFetching = false
        var senderCount = 0
        var failingSince: Timestamp?
        var isFailingNoted = true
        var pause: EndpointStanding.Pause?
        var isPauseNoted = true
        var isClosed = false
        /// Sent, and not noted yet.
        var results: [Result] = []
        var unnoted: Set<String> = []

        func hasLoaded(_ standing: EndpointStanding) -> Bool {
            revision == standing.revision && noticeRevision == standing.noticeRevision
        }
    }

    let key: EndpointKey
    let state: Mutex<State>

    init(_ key: EndpointKey, _ endpoint: WebhookEndpoint) {
        self.key = key
        state = Mutex(State(endpoint: endpoint, secrets: [], queue: DeliveryQueue(isOrdered: endpoint.isOrdered)))
    }

    /// The name in the log.
    var subject: String { "endpoint \(key.id) of project \(key.project)" }

    /// What there is to do after a look at the history.
    struct Need {
        var fetches = false
        var senderCount = 0
    }

    func update(
        _ endpoint: WebhookEndpoint, _ standing: EndpointStanding, end: EventPlace, at now: Timestamp
    ) -> Need {
        state.withLock { state in
            state.endpoint = endpoint
            state.queue.isOrdered = endpoint.isOrdered
            state.secrets = endpoint.secrets(at: now).compactMap { WebhookSecret($0) }
            state.end = end
            if state.isPauseNoted { state.pause = standing.pause }
            if state.revision < 0 { state.failingSince = standing.failingSince }
            if state.pause != nil || state.secrets.isEmpty { return Need() }
            var need = Need()
            let hasNews =
                state.place.map { $0 < end && state.queue.count < Self.waitingMax && !endpoint.eventTypes.isEmpty }
                ?? true
            if !state.isFetching, hasNews || !state.hasLoaded(standing) {
                state.isFetching = true
                need.fetches = true
            }
            let free = HTTPMessenger.connectionCountMax - state.senderCount
            need.senderCount = state.queue.dueCount(at: now, upTo: free)
            state.senderCount += need.senderCount
            return need
        }
    }

    // MARK: Fetching

    /// Brings new events from the history into the queue.
    func fetch(
        from history: any WebhookSender.History, _ standing: EndpointStanding, at now: Timestamp,
        within bulkhead: Bulkhead
    ) async {
        await bulkhead.run(for: subject) { try await fetch(from: history, standing, at: now) }
        state.withLock { $0.isFetching = false }
    }

    private func fetch(from history: any WebhookSender.History, _ standing: EndpointStanding, at now: Timestamp)
        async throws
    {
        if state.withLock({ !$0.hasLoaded(standing) }) {
            try await load(from: history, standing)
        }
        while let (query, place, endpoint) = nextQuery(), !Task.isCancelled {
            let page = try await history.events(query)
            let wanted = zip(page.events, page.places).filter { event, _ in
                event.at >= endpoint.createdAt && endpoint.includes(leaderboard: event.leaderboard)
            }
            let deliveries = wanted.flatMap { event, place in
                Delivery.all(of: event, at: place, topCount: endpoint.topCount, to: key, queuedAt: now)
            }
            guard try await history.take(deliveries, for: key, from: place, to: page.end) else {
                // Another node sends to this endpoint, too. What waits is read again.
                return state.withLock { $0.revision = -1 }
            }
            state.withLock { state in
                state.place = page.end
                for delivery in deliveries { state.queue.add(delivery) }
            }
            if !page.hasMore { break }
        }
    }

    private func nextQuery() -> (EventQuery, EventPlace, WebhookEndpoint)? {
        state.withLock { state in
            let types = state.endpoint.eventTypes
            guard let place = state.place, place < state.end, state.queue.count < Self.waitingMax, state.pause == nil,
                !types.isEmpty
            else { return nil }
            var query = EventQuery(project: key.project)
            query.after = place
            query.limit = Self.eventsAtOnce
            query.types = types
            // Nothing from before the endpoint was there.
            if place == .start { query.since = state.endpoint.createdAt }
            return (query, place, state.endpoint)
        }
    }

    /// Reads what waits: at the start, after a notice, and after somebody wanted something sent again.
    private func load(from history: any WebhookSender.History, _ standing: EndpointStanding) async throws {
        let waiting = try await history.waiting(for: key, limit: 2 * Self.waitingMax)
        state.withLock { state in
            let isFirst = state.revision < 0
            if !isFirst, waiting.count < 2 * Self.waitingMax { state.queue.keep(Set(waiting.map(\.event))) }
            for delivery in waiting where !state.unnoted.contains(delivery.event) { state.queue.add(delivery) }
            // Somebody wants it, and doesn't want to wait.
            if !isFirst, state.revision != standing.revision { state.queue.hurry() }
            state.place = isFirst ? standing.place : max(state.place ?? .start, standing.place)
            (state.revision, state.noticeRevision) = (standing.revision, standing.noticeRevision)
        }
    }

    // MARK: Sending

    /// Sends what is due, one message after another.
    func send(
        with messenger: any Messenger, from history: any WebhookSender.History, clock: any NodeClock,
        within bulkhead: Bulkhead
    ) async {
        while let (sending, endpoint, secrets) = next(at: clock.now()) {
            let answer = await bulkhead.run(for: subject) {
                try await send(sending, to: endpoint, secrets, messenger, history, clock)
            }
            guard let answer else {
                // Stopped, or without a history. The delivery stands as it did.
                state.withLock { state in
                    state.queue.finish(sending, sending.delivery)
                    state.senderCount -= 1
                }
                return
            }
            finish(sending, answer, at: clock.now(), jitter: Double(clock.randomNumber() >> 11) / Double(1 << 53))
        }
        state.withLock { $0.senderCount -= 1 }
    }

    private func next(at now: Timestamp) -> (DeliveryQueue.Sending, WebhookEndpoint, [WebhookSecret])? {
        state.withLock { state in
            // Results that can't be stored don't pile up.
            guard state.pause == nil, !state.isClosed, state.results.count < Self.waitingMax, !Task.isCancelled,
                let sending = state.queue.next(at: now)
            else { return nil }
            return (sending, state.endpoint, state.secrets)
        }
    }

    private func send(
        _ sending: DeliveryQueue.Sending, to endpoint: WebhookEndpoint, _ secrets: [WebhookSecret],
        _ messenger: any Messenger, _ history: any WebhookSender.History, _ clock: any NodeClock
    ) async throws -> Answer {
        let delivery = sending.delivery
        guard let body = try await history.body(of: delivery, isLate: sending.isLate) else {
            return Answer(
                result: .init(status: nil, milliseconds: 0, problem: "The event isn't kept any longer."), isFinal: true)
        }
        let now = clock.now()
        let signatures = secrets.map { $0.signature(of: body, id: delivery.event, at: now) }
        return try await messenger.send(
            Message(
                url: endpoint.url,
                headers: [
                    ("content-type", "application/json"), ("user-agent", "Laurel"), ("webhook-id", delivery.event),
                    ("webhook-timestamp", String(now.milliseconds / 1000)),
                    ("webhook-signature", signatures.joined(separator: " ")),
                ], body: body))
    }

    private func finish(_ sending: DeliveryQueue.Sending, _ answer: Answer, at now: Timestamp, jitter: Double) {
        let delivery = sending.delivery.after(answer, at: now, jitter: jitter)
        let attempt = DeliveryAttempt(at: now, answer.result, answer: answer.text)
        state.withLock { state in
            state.queue.finish(sending, delivery)
            state.results.append((delivery, attempt))
            state.unnoted.insert(delivery.event)
            if answer.isSuccess {
                guard state.failingSince != nil else { return }
                (state.failingSince, state.isFailingNoted) = (nil, false)
                // What has waited for this endpoint needn't wait for its time.
                state.queue.recover()
                return
            }
            if answer.isFinal { return }
            if let rest = DeliverySchedule.rest(answer, at: now) { state.queue.rest(until: rest) }
            if state.failingSince == nil { (state.failingSince, state.isFailingNoted) = (now, false) }
            let isFailing = state.failingSince!.advanced(by: DeliverySchedule.failingMax) <= now
            if answer.isGone || isFailing, state.pause == nil {
                state.pause = EndpointStanding.Pause(answer.isGone ? .gone : .failing, at: now)
                state.isPauseNoted = false
            }
        }
    }

    // MARK: Noting

    var hasResults: Bool { state.withLock { !$0.results.isEmpty } }

    /// What has come of requests and isn't stored yet.
    func takeResults() -> [Result] {
        state.withLock { state in
            defer { state.results = [] }
            return state.results
        }
    }

    /// They couldn't be stored.
    func putBack(_ results: [Result]) { state.withLock { $0.results = results + $0.results } }

    /// They are stored.
    func settle() { state.withLock { $0.unnoted = Set($0.results.map(\.delivery.event)) } }

    /// Stores how the endpoint stands, if that has changed.
    ///
    /// - Parameter announce: called with a pause that has begun, until it succeeds
    func noteStanding(in history: any DeliveryStore, announce: (EndpointStanding.Pause) async throws -> Void)
        async throws
    {
        let (failing, pause) = state.withLock { state in
            (state.isFailingNoted ? nil : Optional(state.failingSince), state.isPauseNoted ? nil : state.pause)
        }
        if let failing {
            try await history.setFailing(key, since: failing)
            state.withLock { if $0.failingSince == failing { $0.isFailingNoted = true } }
        }
        if let pause {
            try await history.setPause(pause, of: key, skipsWaiting: false)
            try await announce(pause)
            state.withLock { $0.isPauseNoted = true }
        }
    }

    /// Sends nothing more.
    func close() { state.withLock { $0.isClosed = true } }
}

extension EventHistory {
    /// Nil if the event isn't kept any longer.
    fileprivate func body(of delivery: Delivery, isLate: Bool) async throws(FeedError) -> [UInt8]? {
        if let data = delivery.details {
            return EventMessage.body(id: delivery.event, type: delivery.type, at: delivery.queuedAt, data: data)
        }
        let isEntry = delivery.type == TopEntry.type
        let id = isEntry ? TopEntry.scoreID(in: delivery.event) : delivery.event
        guard let place = delivery.place, let event = try await event(id, at: place, of: delivery.endpoint.project),
            let data = isEntry ? TopEntry.with(id: delivery.event, in: event)?.data : EventMessage.data(of: event)
        else { return nil }
        return EventMessage.body(id: delivery.event, type: delivery.type, at: event.at, data: data, isLate: isLate)
    }
}

/// A client's live boards. They share one stream, and each polls while that doesn't carry it.
actor LiveBoards {
    typealias Pages = AsyncThrowingStream<JSON, any Error>

    private static let subscriptionCountMax = 20
    private static let queryLengthMax = 7000
    private static let tick = Duration.milliseconds(50)

    private let session: Session
    private var subscriptions: [Subscription] = []
    private var connection: Task<Void, any Error>?
    // The backoff outlasts a change of subscriptions.
    private var isDown = false
    private var failures = 0
    private var retryAt = ContinuousClock.now

    init(_ session: Session) { self.session = session }

    func pages(
        of text: String, onWaiting: (@Sendable (LaurelError) -> Void)?,
        read: @escaping @Sendable () async throws -> JSON
    ) -> Pages {
        let (pages, output) = Pages.makeStream(bufferingPolicy: .bufferingNewest(1))
        let task = Task {
            let subscription = Subscription(text, output)
            subscriptions.append(subscription)
            reconnect()
            do { try await poll(subscription, onWaiting, read) } catch { output.finish(throwing: error) }
            subscriptions.removeAll { $0 === subscription }
            reconnect()
        }
        output.onTermination = { _ in task.cancel() }
        return pages
    }

    private func poll(
        _ subscription: Subscription, _ onWaiting: (@Sendable (LaurelError) -> Void)?,
        _ read: @Sendable () async throws -> JSON
    ) async throws {
        // A proxy that buffers never fails, so the stream gets two seconds.
        for _ in 0..<40 where subscription.shown == nil && !isDown { try await Task.sleep(for: Self.tick) }
        while true {
            var failure: LaurelError?
            do {
                let page = subscription.isStreamed ? nil : try await read()
                if let page, !subscription.isStreamed { subscription.show(page) }
                // The leaderboard is back, and only a new stream will carry it.
                if page != nil, subscription.isRefused { reconnect() }
            } catch let error as LaurelError where subscription.outlasts(error) {
                failure = error
                if !subscription.isStreamed {
                    subscription.shown = nil
                    if let onWaiting { onWaiting(error) } else { logReconnection(error) }
                }
            }
            subscription.idlePolls = subscription.isStreamed ? 1 : min(subscription.idlePolls + 1, 3)
            let polled = subscriptions.filter { !$0.isStreamed }.count
            let pause = session.options.poll * max(Double(subscription.idlePolls), Double(polled) / 3)
            try await Task.sleep(for: pause * 0.75 + backoff(pause / 2, 0, atMost: pause, after: failure))
        }
    }

    private func reconnect() {
        connection?.cancel()
        var seen: Set<String> = []
        let texts = subscriptions.map(\.text).filter { seen.insert($0).inserted }
        var query: Query = texts.prefix(Self.subscriptionCountMax).map { ("subscription", $0) }
        while queryString(query).utf8.count > Self.queryLengthMax { query.removeLast() }
        let path = "/v1/live" + queryString(query)
        connection = subscriptions.isEmpty ? nil : Task { try await connect(to: path) }
    }

    private func connect(to path: String) async throws {
        while !Task.isCancelled {
            for subscription in subscriptions { (subscription.isStreamed, subscription.isRefused) = (false, false) }
            // Changes that come together cause one reconnection.
            let start = max(.now + Self.tick, retryAt)
            try await Task.sleep(until: start, clock: .continuous)
            var failure: LaurelError?
            do {
                try await session.stream(path) { @Sendable name, data in try await self.dispatch(name, data) }
            } catch {
                failure = error as? LaurelError
            }
            try Task.checkCancellation()
            // Polling finds out whether any other error concerns a ranking.
            if let failure, failure.code == "player_blocked" || failure.status == 401, !failure.isOffline {
                for subscription in subscriptions { subscription.output.finish(throwing: failure) }
                return
            }
            isDown = true
            if start.duration(to: .now) > .seconds(60) { failures = 0 }
            retryAt = .now + backoff(session.options.delay * 5, failures, atMost: .seconds(120), after: failure)
            failures += 1
        }
    }

    private func dispatch(_ name: String, _ data: JSON) throws {
        try Task.checkCancellation()
        isDown = false
        for subscription in subscriptions where subscription.text == data["subscription"].string {
            if name == "refused" {
                let error = LaurelError(problem: data)
                subscription.isRefused = true
                if !subscription.outlasts(error) { subscription.output.finish(throwing: error) }
            }
            if name == "page" { subscription.isStreamed = true }
            if name == "page" || name == "me" { subscription.show(data) }
        }
    }
}

private final class Subscription {
    let text: String
    let output: LiveBoards.Pages.Continuation
    var shown: [JSON]?
    var isStreamed = false
    var isRefused = false
    var idlePolls = 0
    private var page: [String: JSON] = [:]

    init(_ text: String, _ output: LiveBoards.Pages.Continuation) { (self.text, self.output) = (text, output) }

    /// A refusal before the first page is the caller's mistake. A later one, such as a deletion, may be undone.
    func outlasts(_ error: LaurelError) -> Bool {
        if error.isOffline || error.status >= 500 { return true }
        return !page.isEmpty && error.status != 401 && !["player_blocked", "invalid_parameter"].contains(error.code)
    }

    func show(_ data: JSON) {
        page.merge(data.object ?? [:]) { $1 }
        let content = ["entries", "me", "total", "ranking", "season", "season_over"].map { page[$0] ?? .null }
        guard page["entries"] != nil, content != shown else { return }
        (shown, idlePolls) = (content, 0)
        output.yield(.object(page))
    }
}

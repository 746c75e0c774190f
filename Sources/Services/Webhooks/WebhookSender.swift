package import Admission
package import ControlPlane
package import Feeds
import JSON
import Jobs
import Leaderboards
package import Logging
package import NodeCalls
import ServiceLifecycle
package import Signals

/// Sends the events of projects to their endpoints, each at least once and always under the same id.
///
/// What is to be sent is written down before, and what came of it after. So after a crash nothing is missing, and only
/// what was under way comes twice. One node of a cluster sends for all.
package struct WebhookSender: Service {
    package typealias History = EventHistory & DeliveryStore

    /// The time between two looks at the history.
    private static let interval = Duration.milliseconds(250)
    private static let cleaningInterval = Duration.seconds(60)
    /// How long deliveries that have ended are kept, and how many of them for each endpoint.
    private static let keptTime = Duration.seconds(7 * 86_400)
    private static let keptCountMax = 10_000

    private let history: any History
    private let endpoints: @Sendable () -> [(project: String, endpoint: WebhookEndpoint)]
    private let isResponsible: @Sendable () async -> Bool
    private let messenger: any Messenger
    private let clock: any NodeClock
    private let logger: Logger
    private let bulkheads: (fetching: Bulkhead, sending: Bulkhead, results: Bulkhead, standings: Bulkhead)

    package init(
        _ history: any History, endpoints: @escaping @Sendable () -> [(project: String, endpoint: WebhookEndpoint)],
        rules: TargetRules, trace: @escaping @Sendable (_ event: String) async -> TraceContext?, clock: any NodeClock,
        isResponsible: @escaping @Sendable () async -> Bool, logger: Logger
    ) {
        self.init(
            history, endpoints: endpoints,
            messenger: WatchedMessenger(base: HTTPMessenger(rules, clock: clock), trace: trace), clock: clock,
            isResponsible: isResponsible, logger: logger)
    }

    init(
        _ history: any History, endpoints: @escaping @Sendable () -> [(project: String, endpoint: WebhookEndpoint)],
        messenger: any Messenger, clock: any NodeClock, isResponsible: @escaping @Sendable () async -> Bool,
        logger: Logger
    ) {
        self.history = history
        self.endpoints = endpoints
        self.isResponsible = isResponsible
        self.messenger = messenger
        self.clock = clock
        self.logger = logger
        bulkheads = (
            Bulkhead("queueing webhooks", logger: logger), Bulkhead("sending webhooks", logger: logger),
            Bulkhead("storing webhook attempts", logger: logger), Bulkhead("storing the webhook status", logger: logger)
        )
    }

    package func run() async {
        let posts = await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                var round = Round()
                while !Task.isCancelled {
                    await step(&round, in: &group)
                    try? await clock.sleep(for: Self.interval)
                }
                return round.posts
            }
        }
        // What was sent before the end needn't be sent again.
        try? await note(posts)
    }

    /// What is remembered from one look to the next.
    struct Round {
        var posts: [EndpointKey: EndpointPost] = [:]
        var problem: String?
        var lastCleaning = Duration.zero
    }

    private func step(_ round: inout Round, in group: inout DiscardingTaskGroup) async {
        do {
            try await look(&round) { work in group.addTask { await work() } }
            round.problem = nil
        } catch {
            let reason = error.plainText
            if reason != round.problem { logger.warning("webhooks wait: \(reason)") }
            round.problem = reason
        }
    }

    /// Looks once at what is to be done, and notes what was.
    ///
    /// - Parameter begin: runs work beside the next looks
    func look(_ round: inout Round, begin: (@escaping @Sendable () async -> Void) -> Void) async throws {
        guard await isResponsible() else {
            for post in round.posts.values { post.close() }
            round.posts = [:]
            return
        }
        try await note(round.posts)
        let wanted = Dictionary(
            endpoints().map { (EndpointKey(project: $0.project, id: $0.endpoint.id.text), $0.endpoint) },
            uniquingKeysWith: { first, _ in first })
        for (key, post) in round.posts where wanted[key] == nil {
            post.close()
            round.posts[key] = nil
        }
        if wanted.isEmpty { return try await clean(&round) }
        let overview = try await history.deliveryOverview()
        let now = clock.now()
        for (key, endpoint) in wanted {
            let post = round.posts[key] ?? EndpointPost(key, endpoint)
            round.posts[key] = post
            let standing = overview.endpoints[key] ?? EndpointStanding()
            let need = post.update(endpoint, standing, end: overview.ends[key.project] ?? .start, at: now)
            if need.fetches {
                begin { await post.fetch(from: history, standing, at: now, within: bulkheads.fetching) }
            }
            for _ in 0..<need.senderCount {
                begin { await post.send(with: messenger, from: history, clock: clock, within: bulkheads.sending) }
            }
        }
        try await clean(&round)
    }

    /// Also without endpoints, since a deleted project leaves its deliveries behind.
    private func clean(_ round: inout Round) async throws {
        guard clock.uptime() - round.lastCleaning >= Self.cleaningInterval else { return }
        round.lastCleaning = clock.uptime()
        try await history.removeDeliveries(
            queuedBefore: clock.now().advanced(by: .zero - Self.keptTime), keeping: Self.keptCountMax)
    }

    // MARK: Noting

    /// Stores what came of requests, all together, and pauses that have begun.
    private func note(_ posts: [EndpointKey: EndpointPost]) async throws {
        _ = try await bulkheads.results.run(batch: posts.values.filter(\.hasResults), subject: \.subject) { posts in
            let results = posts.map { ($0, $0.takeResults()) }
            do { try await history.note(results.flatMap(\.1)) } catch {
                for (post, own) in results { post.putBack(own) }
                throw error
            }
            for post in posts { post.settle() }
        }
        for post in posts.values {
            await bulkheads.standings.run(for: post.subject) {
                try await post.noteStanding(in: history) { pause in
                    try await tell(of: pause, of: post.key)
                    logger.notice("endpoint \(post.key.id) of \(post.key.project) is paused: \(pause.reason.rawValue)")
                }
            }
        }
    }

    /// Tells the other endpoints of a project that one gets nothing any more.
    private func tell(of pause: EndpointStanding.Pause, of key: EndpointKey) async throws {
        let all = endpoints()
        guard let ended = all.first(where: { $0.endpoint.id.text == key.id })?.endpoint else { return }
        let notice = Notice(
            .endpointDisabled, id: "evt_\(key.id)_\(pause.at.milliseconds)", project: key.project, at: pause.at,
            data: ["endpoint": .string(key.id), "url": .string(ended.url), "reason": .string(pause.reason.rawValue)])
        try await post([notice], to: all.filter { $0.endpoint.id != ended.id })
    }

    // MARK: Notices

    /// A `Notice.Post`.
    package func post(_ notices: [Notice]) async throws {
        if !notices.isEmpty { try await post(notices, to: endpoints()) }
    }

    private func post(_ notices: [Notice], to all: [(project: String, endpoint: WebhookEndpoint)]) async throws {
        let byProject = Dictionary(grouping: all, by: \.project)
        var deliveries: [Delivery] = []
        for notice in notices {
            for (_, endpoint) in byProject[notice.project] ?? [] where endpoint.hears(of: notice.kind.rawValue) {
                let delivery = notice.delivery(to: endpoint.id.text)
                if endpoint.includes(leaderboard: delivery.leaderboard) { deliveries.append(delivery) }
            }
        }
        if !deliveries.isEmpty { try await history.enqueue(deliveries) }
    }
}

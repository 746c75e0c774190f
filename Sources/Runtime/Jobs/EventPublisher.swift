package import Feeds
package import Logging

/// Brings the events of all projects from the history to an outlet, each once and in its order.
///
/// One node of a cluster does it for all. The outlet notices if two believe that they are that one.
package struct EventPublisher: Sendable {
    package typealias History = EventHistory & PublicationStore

    private let history: any History
    private let outlet: any EventOutlet
    private let bulkhead: Bulkhead

    /// How many events are published together.
    private static let eventCountMax = 500

    package init(_ history: any History, to outlet: any EventOutlet, logger: Logger) {
        self.history = history
        self.outlet = outlet
        bulkhead = Bulkhead("publishing events", logger: logger)
    }

    /// Publishes what is new. Projects take turns, a page of events at a time.
    ///
    /// - Parameter places: how far this node has published
    package func publish(_ places: inout [String: EventPlace]) async throws(FeedError) {
        var hasMore = true
        while hasMore, !Task.isCancelled {
            hasMore = false
            if places.isEmpty { try await outlet.open() }
            for (project, noted) in try await history.unpublished().sorted(by: { $0.key < $1.key }) {
                let outcome = await bulkhead.run(for: "project \(project)") {
                    try await publish(project, after: places[project], noted: noted)
                }
                switch outcome {
                case .published(let page)?:
                    places[project] = page.end
                    hasMore = hasMore || page.hasMore
                case .overtaken?:
                    places = [:]
                    return
                case nil:
                    // After an error the outlet can't tell whether another node has published, for any project.
                    places = [:]
                    try await outlet.open()
                }
            }
        }
    }

    private enum Outcome {
        case published(EventPage)
        /// Another node has published.
        case overtaken
    }

    private func publish(_ project: String, after known: EventPlace?, noted: EventPlace) async throws -> Outcome {
        var query = EventQuery(project: project)
        (query.after, query.limit) = (known ?? noted, Self.eventCountMax)
        // The outlet knows better if the last run ended before it was noted.
        if known == nil, let place = try await outlet.place(of: project) { query.after = max(noted, place) }
        let page = try await history.events(query)
        if !page.events.isEmpty, try await !outlet.publish(page.events, of: project, upTo: page.end) {
            return .overtaken
        }
        try await history.notePublished(project, upTo: page.end)
        return .published(page)
    }
}

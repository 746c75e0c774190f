package import Feeds

/// Brings the events of all projects from the history to an outlet, each once and in its order.
///
/// One node of a cluster does it for all. The outlet notices if two believe that they are that one.
package struct EventPublisher: Sendable {
    package typealias History = EventHistory & PublicationStore

    private let history: any History
    private let outlet: any EventOutlet

    /// How many events are published together.
    private static let eventCountMax = 500

    package init(_ history: any History, to outlet: any EventOutlet) {
        self.history = history
        self.outlet = outlet
    }

    /// Publishes what is new.
    ///
    /// - Parameter places: how far this node has published
    package func publish(_ places: inout [String: EventPlace]) async throws(FeedError) {
        if places.isEmpty { try await outlet.open() }
        for (project, noted) in try await history.unpublished().sorted(by: { $0.key < $1.key }) {
            // The outlet knows better if the last run ended before it was noted.
            if places[project] == nil { places[project] = max(noted, try await outlet.place(of: project) ?? noted) }
            var hasMore = true
            while hasMore, !Task.isCancelled {
                var query = EventQuery(project: project)
                (query.after, query.limit) = (places[project]!, Self.eventCountMax)
                let page = try await history.events(query)
                if !page.events.isEmpty {
                    guard try await outlet.publish(page.events, of: project, upTo: page.end) else {
                        places = [:]
                        return
                    }
                }
                places[project] = page.end
                hasMore = page.hasMore
                try await history.notePublished(project, upTo: page.end)
            }
        }
    }
}

package import EventHistories
import Leaderboards
package import Logging
import NodeCalls
import ShardModel

/// Brings the events of all projects from the history to an outlet, each once and in its order. Only rare events
/// overtake, and only a backlog.
///
/// One node of a cluster does it for all. The outlet notices if two believe that they are that one.
package struct EventPublisher: Sendable {
    package typealias History = EventHistory & PublicationStore

    private let history: any History
    private let outlet: any EventOutlet
    private let types: Set<EventType>
    private let logger: Logger
    private let bulkhead: Bulkhead

    /// How many events are published together. Projects with a backlog share the maximum, to keep a round short.
    private static let eventCounts = 100...500
    /// A project that still has more after this many pages in a row has a backlog.
    private static let backlogPageCount = 4

    package init(_ history: any History, to outlet: any EventOutlet, withLevels: Bool = false, logger: Logger) {
        types = Set(EventType.listed.filter { withLevels || !$0.isOnLevels })
        self.history = history
        self.outlet = outlet
        self.logger = logger
        bulkhead = Bulkhead("publishing events", logger: logger)
    }

    /// - Parameter changes: signalled when the history changes
    package func job(
        wokenBy changes: Wakeup, when isResponsible: @escaping @Sendable () async -> Bool
    ) -> PeriodicJob<[String: OutletPlace]?> {
        // The state is nil after a failure, and while another node publishes.
        var job = PeriodicJob<[String: OutletPlace]?>(
            "event publishing", every: .zero, state: nil, logger: logger, when: isResponsible
        ) { state in
            var places = state.take() ?? [:]
            guard try await publish(&places) else { return JobRound.leave("the stream", "some events need a retry") }
            state = places
        }
        job.interval = { .milliseconds($0 == nil ? 250 : 20) }
        return job.resting(until: changes) { $0 == nil ? nil : .seconds(5) }
    }

    /// Publishes what is new. Projects take turns, a page of events at a time. Returns false if one needs a retry.
    ///
    /// - Parameter places: how far this node has published
    @discardableResult
    package func publish(_ places: inout [String: OutletPlace]) async throws(FeedError) -> Bool {
        // For each project that has more, its pages so far.
        var pageCounts: [String: Int] = [:]
        var isComplete = true
        repeat {
            if places.isEmpty { try await outlet.open() }
            let limit = max(Self.eventCounts.lowerBound, Self.eventCounts.upperBound / max(1, pageCounts.count))
            let earlier = exchange(&pageCounts, with: [:])
            let projects = try await history.unpublished().sorted {
                (earlier[$0.key] ?? 0, $0.key) < (earlier[$1.key] ?? 0, $1.key)
            }
            var moved: [String: OutletPlace] = [:]
            for (project, noted) in projects {
                let pageCount = earlier[project] ?? 0
                let outcome = await bulkhead.run(for: "project \(project)") {
                    let start = try await place(of: project, known: places[project], noted: noted)
                    let hasBacklog = pageCount >= Self.backlogPageCount
                    return try await publish(project, after: start, limit: limit, hasBacklog: hasBacklog)
                }
                switch outcome {
                case .published(let place, let hasMore)?:
                    places[project] = place
                    if place != noted { moved[project] = place }
                    if hasMore { pageCounts[project] = pageCount + 1 }
                case .conflict?:
                    places = [:]
                    return false
                case nil:
                    // After an error the outlet can't tell whether another node has published, for any project.
                    (places, isComplete) = ([:], false)
                    try await outlet.open()
                }
            }
            if !moved.isEmpty { try await history.notePublished(moved) }
        } while !pageCounts.isEmpty && !Task.isCancelled
        return isComplete
    }

    private enum Outcome {
        case published(OutletPlace, hasMore: Bool)
        /// Another node has published.
        case conflict
    }

    private func place(of project: String, known: OutletPlace?, noted: OutletPlace) async throws -> OutletPlace {
        if let known { return known }
        // The outlet knows better if the last run ended before it was noted.
        let last = try await outlet.place(of: project) ?? noted
        return OutletPlace(max(last.all, noted.all), rare: max(last.rare, noted.rare))
    }

    private func publish(
        _ project: String, after start: OutletPlace, limit: Int, hasBacklog: Bool
    ) async throws -> Outcome {
        var (place, hasMore) = (start, false)
        for isAhead in hasBacklog ? [true, false] : [false] {
            var query = EventQuery(project: project)
            (query.after, query.limit) = (isAhead ? place.rare : place.all, limit)
            query.types = isAhead ? types.subtracting(EventType.bulk) : types
            let page = try await history.events(query)
            let events = place.remaining(in: page).map(\.event)
            (place, hasMore) = (place.advanced(to: page.end, isAhead: isAhead), page.hasMore)
            if !events.isEmpty, try await !outlet.publish(events, of: project, upTo: place) { return .conflict }
        }
        return .published(place, hasMore: hasMore)
    }
}

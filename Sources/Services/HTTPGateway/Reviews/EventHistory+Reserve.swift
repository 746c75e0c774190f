import EventHistories
import Events

extension EventHistory {
    /// A page of score events. The reserve has those that changed only a level.
    func scores(_ query: EventQuery, withReserve: Bool) async throws
        -> (events: [EventDocument], end: EventPlace, hasMore: Bool)
    {
        let page = try await events(query)
        guard withReserve else { return (page.events, page.end, page.hasMore) }
        var other = query
        other.project = EventQuery.reserve(of: query.project)
        let reserve = try await events(other)
        // The next page repeats what one of them has beyond the other's end.
        let end = [page, reserve].filter(\.hasMore).map(\.end).min()
        let rows = zip(page.places + reserve.places, page.events + reserve.events).filter { row in
            end.map { row.0 <= $0 } ?? true
        }
        return (rows.sorted { $0.0 < $1.0 }.map(\.1), end ?? page.end, end != nil)
    }
}

package import Leaderboards

/// Remembers what webhooks have sent, and what they have yet to send. It is part of a history.
///
/// `HistoryConformance` has what every version must do.
package protocol DeliveryStore: Sendable {
    /// How endpoints stand of which anything is known, and the last event of each project.
    ///
    /// - Parameter mark: of an earlier overview, to leave out projects without new events and endpoints with the same
    ///   revisions
    func deliveryOverview(since mark: HistoryMark?) async throws(FeedError) -> DeliveryOverview

    func standings(in project: String) async throws(FeedError) -> [EndpointKey: EndpointStanding]

    /// Enters events for an endpoint, together with the place up to which all were looked at. Leaves out what it has
    /// already.
    ///
    /// Returns false, and stores nothing, if the endpoint's place isn't `start` any more: another node was faster.
    func take(
        _ deliveries: [Delivery], for endpoint: EndpointKey, from start: OutletPlace, to end: OutletPlace
    ) async throws(FeedError) -> Bool

    /// Adds deliveries of notices. Leaves those that it has already as they are.
    func enqueue(_ deliveries: [Delivery]) async throws(FeedError)

    /// Restarts deliveries at a person's request, whatever became of them before, and adds those that are missing.
    func restart(_ deliveries: [Delivery]) async throws(FeedError)

    /// Stores what came of requests: how their deliveries stand now, and the attempts.
    func note(_ results: [(delivery: Delivery, attempt: DeliveryAttempt)]) async throws(FeedError)

    /// Deliveries that wait, in the order of their events; tests come first.
    ///
    /// - Parameter limit: applies to bulk and rare deliveries separately
    func waiting(for endpoint: EndpointKey, limit: Int) async throws(FeedError) -> [Delivery]

    /// The latest first.
    func deliveries(_ query: DeliveryQuery) async throws(FeedError) -> [Delivery]
    /// The first one first.
    func attempts(of event: String, to endpoint: EndpointKey) async throws(FeedError) -> [DeliveryAttempt]
    /// How many there are in each state since a time.
    func deliveryCounts(
        for endpoint: EndpointKey, since: Timestamp
    ) async throws(FeedError) -> [Delivery.State: Int]

    /// How many deliveries the endpoints of each project have ever taken. It never falls.
    func deliveredTotals() async throws(FeedError) -> [String: Int64]

    func setHealth(_ health: EndpointStanding.Health, of endpoint: EndpointKey) async throws(FeedError)

    /// Ends a pause with nil.
    ///
    /// - Parameter skipsWaiting: what waits, and events that weren't looked at, are never sent
    func setPause(
        _ pause: EndpointStanding.Pause?, of endpoint: EndpointKey, skipsWaiting: Bool
    ) async throws(FeedError)

    /// Forgets everything about an endpoint.
    func remove(_ endpoint: EndpointKey) async throws(FeedError)

    /// Forgets deliveries that have ended and were queued before a time.
    func removeDeliveries(queuedBefore time: Timestamp) async throws(FeedError)

    /// Forgets all but the latest deliveries that have ended. Failed rare ones stay, so that they can be sent again.
    func trimDeliveries(of endpoint: EndpointKey, to countMax: Int) async throws(FeedError)
}

/// A moment in a history. Its counters never fall.
package struct HistoryMark: Hashable, Sendable {
    package var turn: Int64
    package var endpointChange: Int64
    /// Where writers are concurrent: rises with each commit, even if its turn isn't the greatest.
    package var turnSum: Int64 = 0
    /// Where writers are concurrent: which transactions had committed, in the database's notation.
    package var snapshot: String?

    package init(turn: Int64, endpointChange: Int64) {
        self.turn = turn
        self.endpointChange = endpointChange
    }
}

package struct DeliveryOverview: Hashable, Sendable {
    package var mark = HistoryMark(turn: 0, endpointChange: 0)
    package var endpoints: [EndpointKey: EndpointStanding] = [:]
    /// The place of each project's last event.
    package var ends: [String: EventPlace] = [:]

    package init() {}
}

package struct DeliveryQuery: Sendable {
    package var endpoint: EndpointKey
    package var state: Delivery.State?
    /// The id of its event.
    package var event: String?
    /// The last delivery of the page before.
    package var after: (queuedAt: Timestamp, event: String)?
    package var limit = 100

    package init(_ endpoint: EndpointKey) { self.endpoint = endpoint }
}

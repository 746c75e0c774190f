package import Leaderboards

/// Remembers what webhooks have sent, and what they have yet to send. It is part of a history.
///
/// `HistoryConformance` has what every version must do.
package protocol DeliveryStore: Sendable {
    /// How endpoints stand of which anything is known, and the last event of each project.
    func deliveryOverview() async throws(FeedError) -> DeliveryOverview

    /// Enters events for an endpoint, together with the place up to which all were looked at. Leaves out what it has
    /// already.
    ///
    /// Returns false, and stores nothing, if the endpoint's place isn't `start` any more: another node was faster.
    func take(
        _ deliveries: [Delivery], for endpoint: EndpointKey, from start: EventPlace, to end: EventPlace
    ) async throws(FeedError) -> Bool

    /// Adds deliveries of notices. Leaves those that it has already as they are.
    func enqueue(_ deliveries: [Delivery]) async throws(FeedError)

    /// Restarts deliveries at a person's request, whatever became of them before, and adds those that are missing.
    func restart(_ deliveries: [Delivery]) async throws(FeedError)

    /// Stores what came of requests: how their deliveries stand now, and the attempts.
    func note(_ results: [(delivery: Delivery, attempt: DeliveryAttempt)]) async throws(FeedError)

    /// Deliveries that wait, in the order of their events; tests come first.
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

    func setFailing(_ endpoint: EndpointKey, since: Timestamp?) async throws(FeedError)

    /// Ends a pause with nil.
    ///
    /// - Parameter skipsWaiting: what waits, and events that weren't looked at, are never sent
    func setPause(
        _ pause: EndpointStanding.Pause?, of endpoint: EndpointKey, skipsWaiting: Bool
    ) async throws(FeedError)

    /// Forgets everything about an endpoint.
    func remove(_ endpoint: EndpointKey) async throws(FeedError)

    /// Forgets deliveries that have ended and were queued before a time, and more than `countMax` of each endpoint.
    func removeDeliveries(queuedBefore time: Timestamp, keeping countMax: Int) async throws(FeedError)
}

package struct DeliveryOverview: Hashable, Sendable {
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

package import EventHistories
import Events
package import Leaderboards

extension InMemoryHistory: DeliveryStore {
    /// What a history knows of webhooks.
    struct Deliveries {
        var overview: [EndpointKey: EndpointStanding] = [:]
        /// An entry for each new revision.
        var changes: [EndpointKey] = []
        var totals: [String: Int64] = [:]
        var all: [EndpointKey: [String: Delivery]] = [:]
        var attempts: [EndpointKey: [String: [DeliveryAttempt]]] = [:]

        mutating func forget(_ user: String, of project: String, at time: Timestamp, except events: [String]) {
            for (endpoint, own) in all where endpoint.project == project {
                for delivery in own.values where delivery.user == user || delivery.mentions(user) {
                    if delivery.place == nil, delivery.queuedAt > time { continue }
                    if !events.contains(delivery.event) { remove(delivery.event, from: endpoint) }
                }
            }
        }

        mutating func remove(_ event: String, from endpoint: EndpointKey) {
            all[endpoint]?[event] = nil
            attempts[endpoint]?[event] = nil
        }
    }

    package func standings(in project: String) async throws(FeedError) -> [EndpointKey: EndpointStanding] {
        try await deliveryOverview(since: nil).endpoints.filter { $0.key.project == project }
    }

    package func deliveryOverview(since mark: HistoryMark?) async throws(FeedError) -> DeliveryOverview {
        try withDeliveries { deliveries, ends in
            var overview = DeliveryOverview()
            overview.mark = HistoryMark(
                turn: ends.values.max()?.turn ?? 0, endpointChange: Int64(deliveries.changes.count))
            overview.ends = ends.filter { $0.value.turn > mark?.turn ?? -1 }
            let changed = mark.map { Set(deliveries.changes.dropFirst(Int($0.endpointChange))) }
            for (key, var standing) in deliveries.overview where changed?.contains(key) ?? true {
                standing.hasWaiting = deliveries.all[key]?.values.contains { $0.state == .waiting } ?? false
                overview.endpoints[key] = standing
            }
            return overview
        }
    }

    package func take(
        _ new: [Delivery], for endpoint: EndpointKey, from start: OutletPlace, to end: OutletPlace
    ) async throws(FeedError) -> Bool {
        try withDeliveries { deliveries, _ in
            guard deliveries.overview[endpoint, default: EndpointStanding()].place == start else { return false }
            deliveries.overview[endpoint, default: EndpointStanding()].place = end
            for delivery in new where deliveries.all[endpoint]?[delivery.event] == nil {
                deliveries.all[endpoint, default: [:]][delivery.event] = delivery
            }
            return true
        }
    }

    package func enqueue(_ new: [Delivery]) async throws(FeedError) {
        try withDeliveries { deliveries, _ in
            for delivery in new where deliveries.all[delivery.endpoint]?[delivery.event] == nil {
                deliveries.all[delivery.endpoint, default: [:]][delivery.event] = delivery
            }
            for endpoint in Set(new.map(\.endpoint)) {
                deliveries.overview[endpoint, default: EndpointStanding()].noticeRevision += 1
                deliveries.changes.append(endpoint)
            }
        }
    }

    package func restart(_ restarted: [Delivery]) async throws(FeedError) {
        try withDeliveries { deliveries, _ in
            for delivery in restarted {
                var fresh = delivery
                (fresh.state, fresh.attemptCount) = (.waiting, 0)
                (fresh.firstAttempt, fresh.nextAttempt) = (nil, nil)
                deliveries.all[delivery.endpoint, default: [:]][delivery.event] = fresh
            }
            for endpoint in Set(restarted.map(\.endpoint)) {
                deliveries.overview[endpoint, default: EndpointStanding()].revision += 1
                deliveries.overview[endpoint]?.health.restsUntil = nil
                deliveries.changes.append(endpoint)
            }
        }
    }

    package func note(
        _ results: [(delivery: Delivery, attempt: DeliveryAttempt)]
    ) async throws(FeedError) {
        try withDeliveries { deliveries, _ in
            for (delivery, attempt) in results where deliveries.all[delivery.endpoint]?[delivery.event] != nil {
                let old = deliveries.all[delivery.endpoint]!.updateValue(delivery, forKey: delivery.event)
                if delivery.state == .delivered, old?.state != .delivered {
                    deliveries.totals[delivery.endpoint.project, default: 0] += 1
                }
                deliveries.attempts[delivery.endpoint, default: [:]][delivery.event, default: []].append(attempt)
            }
        }
    }

    package func deliveredTotals() async throws(FeedError) -> [String: Int64] {
        try withDeliveries { deliveries, _ in deliveries.totals }
    }

    package func waiting(for endpoint: EndpointKey, limit: Int) async throws(FeedError) -> [Delivery] {
        try withDeliveries { deliveries, _ in
            let all = (deliveries.all[endpoint] ?? [:]).values.filter { $0.state == .waiting }
            var counts: [Bool: Int] = [:]
            return all.sorted { ($0.place ?? .start, $0.event) < ($1.place ?? .start, $1.event) }.filter {
                counts[$0.isBulk, default: 0] += 1
                return counts[$0.isBulk]! <= limit
            }
        }
    }

    package func deliveries(_ query: DeliveryQuery) async throws(FeedError) -> [Delivery] {
        try withDeliveries { deliveries, _ in
            let found = (deliveries.all[query.endpoint] ?? [:]).values.filter { delivery in
                query.state ?? delivery.state == delivery.state && query.event ?? delivery.event == delivery.event
                    && query.after.map { (delivery.queuedAt, delivery.event) < $0 } ?? true
            }
            return Array(found.sorted { ($0.queuedAt, $0.event) > ($1.queuedAt, $1.event) }.prefix(query.limit))
        }
    }

    package func attempts(
        of event: String, to endpoint: EndpointKey
    ) async throws(FeedError) -> [DeliveryAttempt] {
        try withDeliveries { deliveries, _ in deliveries.attempts[endpoint]?[event] ?? [] }
    }

    package func deliveryCounts(
        for endpoint: EndpointKey, since: Timestamp
    ) async throws(FeedError) -> [Delivery.State: Int] {
        try withDeliveries { deliveries, _ in
            let recent = (deliveries.all[endpoint] ?? [:]).values.filter { $0.queuedAt >= since }
            return Dictionary(grouping: recent, by: \.state).mapValues(\.count)
        }
    }

    package func setHealth(_ health: EndpointStanding.Health, of endpoint: EndpointKey) async throws(FeedError) {
        try withDeliveries { deliveries, _ in
            deliveries.overview[endpoint, default: EndpointStanding()].health = health
        }
    }

    package func setPause(
        _ pause: EndpointStanding.Pause?, of endpoint: EndpointKey, skipsWaiting: Bool
    ) async throws(FeedError) {
        try withDeliveries { deliveries, ends in
            var standing = deliveries.overview[endpoint] ?? EndpointStanding()
            standing.pause = pause
            standing.revision += 1
            deliveries.changes.append(endpoint)
            standing.health = .init(failingSince: pause == nil ? nil : standing.failingSince)
            if skipsWaiting {
                standing.place = OutletPlace(max(standing.place.all, ends[endpoint.project] ?? .start))
                for delivery in (deliveries.all[endpoint] ?? [:]).values where delivery.state == .waiting {
                    deliveries.remove(delivery.event, from: endpoint)
                }
            }
            deliveries.overview[endpoint] = standing
        }
    }

    package func remove(_ endpoint: EndpointKey) async throws(FeedError) {
        try withDeliveries { deliveries, _ in
            deliveries.overview[endpoint] = nil
            deliveries.all[endpoint] = nil
            deliveries.attempts[endpoint] = nil
        }
    }

    package func removeDeliveries(queuedBefore time: Timestamp) async throws(FeedError) {
        try withDeliveries { deliveries, _ in
            for (endpoint, own) in deliveries.all {
                for delivery in own.values where delivery.state != .waiting && delivery.queuedAt < time {
                    deliveries.remove(delivery.event, from: endpoint)
                }
            }
        }
    }

    package func trimDeliveries(of endpoint: EndpointKey, to countMax: Int) async throws(FeedError) {
        try withDeliveries { deliveries, _ in
            let ended = (deliveries.all[endpoint] ?? [:]).values.filter { $0.state != .waiting }
            guard let oldest = ended.map(\.queuedAt).sorted().dropLast(countMax - 1).last else { return }
            for delivery in ended where delivery.queuedAt < oldest && (delivery.state == .delivered || delivery.isBulk)
            {
                deliveries.remove(delivery.event, from: endpoint)
            }
        }
    }
}

extension Delivery {
    /// Whether the event that it has itself mentions a user.
    fileprivate func mentions(_ user: String) -> Bool { details?.contains(EventDocument.mention(of: user)) ?? false }
}

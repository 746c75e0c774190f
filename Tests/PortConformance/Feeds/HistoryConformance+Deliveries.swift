import EventHistories
import Events
import Leaderboards
import ShardModel

extension HistoryConformance {
    static let deliveryChecks = [
        Check("Events for an endpoint are entered with its place, once") { history in
            let (start, end) = (
                OutletPlace.start, OutletPlace(.init(turn: 5, number: 6), rare: .init(turn: 7, number: 1))
            )
            let first = (1...3).map { delivery($0) }
            try expect(try await history.take(first, for: endpoint, from: start, to: end), "the place moves")
            try expect(try await !history.take([delivery(9)], for: endpoint, from: start, to: end), "once")
            try expect(try await history.take([delivery(1)], for: endpoint, from: end, to: end), "the same event")
            try expect(try await history.waiting(for: endpoint, limit: 9) == first, "in their order")
            try expect(try await history.waiting(for: endpoint, limit: 2) == Array(first.prefix(2)), "some of them")
            let other = EndpointKey(project: "p", id: "end_b")
            try expect(try await history.take([], for: other, from: start, to: end), "each has a place of its own")
            let standings = try await history.deliveryOverview(since: nil).endpoints
            try expect(standings[endpoint]?.place == end && standings[other]?.place == end, "\(standings)")
        },
        Check("What came of a request is stored, unless its delivery is gone") { history in
            _ = try await history.take([delivery(1), delivery(2)], for: endpoint, from: .start, to: .start)
            var failed = delivery(1)
            (failed.attemptCount, failed.firstAttempt, failed.nextAttempt) = (1, time(5), time(10))
            let attempt = DeliveryAttempt(
                at: time(5), DeliveryAttempt.Result(status: 502, milliseconds: 31), answer: "bad \"gateway\"")
            failed.last = attempt.result
            try await history.note([(failed, attempt), (delivery(7), attempt)])
            try expect(
                try await history.waiting(for: endpoint, limit: 9) == [failed, delivery(2)], "it goes on waiting")
            var done = failed
            (done.state, done.attemptCount, done.nextAttempt) = (.delivered, 2, nil)
            let second = DeliveryAttempt(
                at: time(10), DeliveryAttempt.Result(status: nil, milliseconds: 9, problem: "nobody's there"))
            done.last = second.result
            try await history.note([(done, second)])
            try expect(try await history.attempts(of: "evt_1", to: endpoint) == [attempt, second], "all attempts")
            try expect(try await history.attempts(of: "evt_7", to: endpoint).isEmpty, "none of what isn't there")
            var query = DeliveryQuery(endpoint)
            try expect(try await history.deliveries(query) == [delivery(2), done], "the latest first")
            query.limit = 1
            query.after = (time(2), "evt_2")
            try expect(try await history.deliveries(query) == [done], "pages continue each other")
            (query.after, query.state) = (nil, .waiting)
            try expect(try await history.deliveries(query) == [delivery(2)], "by their state")
            (query.state, query.event) = (nil, "evt_1")
            try expect(try await history.deliveries(query) == [done], "one")
            let counts = try await history.deliveryCounts(for: endpoint, since: time(1))
            try expect(counts == [.delivered: 1, .waiting: 1], "\(counts)")
            try await history.restart([done, delivery(8)])
            var fresh = done
            (fresh.state, fresh.attemptCount, fresh.firstAttempt) = (.waiting, 0, nil)
            let waiting = try await history.waiting(for: endpoint, limit: 9)
            try expect(waiting == [fresh, delivery(2), delivery(8)], "\(waiting)")
            try expect(
                try await history.deliveryOverview(since: nil).endpoints[endpoint]?.revision == 1, "and it is noticed")
        },
        Check("A notice is added once, and isn't taken for a person's request") { history in
            var tried = delivery(1)
            (tried.attemptCount, tried.nextAttempt) = (3, time(10))
            try await history.enqueue([tried])
            try await history.enqueue([delivery(1), delivery(2)])
            try expect(try await history.waiting(for: endpoint, limit: 9) == [tried, delivery(2)], "it stays as it is")
            let standing = try await history.deliveryOverview(since: nil).endpoints[endpoint]
            try expect(standing?.revision == 0 && standing?.noticeRevision == 2, "\(String(describing: standing))")
        },
        Check("A pause keeps what waits, or has it forgotten") { history in
            _ = try await history.take([delivery(1)], for: endpoint, from: .start, to: .start)
            try await history.setHealth(.init(failingSince: time(3), restsUntil: time(8)), of: endpoint)
            try expect(try await history.standings(in: "p")[endpoint]?.health.restsUntil == time(8), "it rests")
            let pause = EndpointStanding.Pause(.gone, at: time(4))
            try await history.setPause(pause, of: endpoint, skipsWaiting: false)
            var standing = try await history.deliveryOverview(since: nil).endpoints[endpoint]
            try expect(standing?.pause == pause && standing?.failingSince == time(3), "\(String(describing: standing))")
            try await history.setPause(nil, of: endpoint, skipsWaiting: false)
            standing = try await history.deliveryOverview(since: nil).endpoints[endpoint]
            try expect(standing?.pause == nil && standing?.health == .init() && standing?.revision == 2, "it goes on")
            try expect(try await history.waiting(for: endpoint, limit: 9).count == 1, "with what has waited")
            _ = try await history.take([part()], upTo: nil, at: time(5))
            try await history.setPause(nil, of: endpoint, skipsWaiting: true)
            try expect(try await history.waiting(for: endpoint, limit: 9).isEmpty, "or without")
            let overview = try await history.deliveryOverview(since: nil)
            try expect(overview.ends["p"] == EventPlace(turn: 1, number: 1), "\(overview.ends)")
            try expect(overview.endpoints[endpoint]?.place.all == overview.ends["p"], "and from now on")
            try await history.remove(endpoint)
            try expect(try await history.deliveryOverview(since: nil).endpoints.isEmpty, "nothing is left")
        },
        Check("The erasure of a lagging shard spares a returned player's deliveries and places") { history in
            var first = Example.part(1, after: nil, to: 5)
            first.events = [
                Example.event(1, 0, user: "ann", later: -1), Example.event(2, 0, user: "ann"),
                Example.seasonEnd(3, 0, first: ["ann"], project: "p"),
            ]
            _ = try await history.take([first], upTo: nil, at: Example.now)
            var deliveries = [delivery(1), delivery(2)]
            for index in deliveries.indices {
                (deliveries[index].event, deliveries[index].user) = (first.events[index].id.description, "ann")
            }
            for event in first.events.prefix(2) {
                var notice = deliveries[0]
                (notice.event, notice.place, notice.queuedAt) = ("notice_\(event.id)", nil, event.at)
                deliveries.append(notice)
            }
            _ = try await history.take(deliveries, for: endpoint, from: .start, to: .start)
            var lagging = Example.part(2, after: nil, to: 1)
            lagging.events = []
            lagging.erased = [ErasedUser(project: "p", name: Array("ann".utf8), at: first.events[0].at)]
            _ = try await history.take([lagging], upTo: nil, at: Example.now)
            let left = try await history.deliveries(DeliveryQuery(endpoint)).map(\.event)
            try expect(Set(left) == [deliveries[1].event, deliveries[3].event], "\(left)")
            let details = try await history.events(EventQuery(project: "p")).events.last?.details ?? ""
            try expect(details.contains(#""ann""#), details)
        },
        Check("Deliveries go when they are old or too many, and with the person whom they are about") { history in
            var deliveries = (1...5).map { delivery($0) }
            deliveries[0].user = "ann"
            deliveries[1].details = #""first":[{"rank":1,"user":"ann"}]"#
            _ = try await history.take(deliveries, for: endpoint, from: .start, to: .start)
            let attempt = DeliveryAttempt(at: time(9), DeliveryAttempt.Result(status: 200, milliseconds: 1))
            for index in deliveries.indices where index != 3 {
                deliveries[index].state = .delivered
                deliveries[index].last = attempt.result
                try await history.note([(deliveries[index], attempt)])
            }
            var part = part()
            part.erased = [ErasedUser(project: "p", name: Array("ann".utf8))]
            _ = try await history.take([part], upTo: nil, at: time(5))
            var left = try await history.deliveries(DeliveryQuery(endpoint)).map(\.event)
            try expect(left == ["evt_5", "evt_4", "evt_3"], "\(left)")
            try expect(try await history.attempts(of: "evt_1", to: endpoint).isEmpty, "nor what was answered")
            try await history.trimDeliveries(of: endpoint, to: 1)
            left = try await history.deliveries(DeliveryQuery(endpoint)).map(\.event)
            try expect(left == ["evt_5", "evt_4"], "\(left)")
            try await history.removeDeliveries(queuedBefore: time(99))
            left = try await history.deliveries(DeliveryQuery(endpoint)).map(\.event)
            try expect(left == ["evt_4"], "what waits stays: \(left)")
        },
        Check("An overview since a mark has only what has changed") { history in
            try await history.setPause(nil, of: EndpointKey(project: "q", id: "end_b"), skipsWaiting: false)
            let first = try await history.deliveryOverview(since: nil)
            _ = try await history.take([part()], upTo: nil, at: time(5))
            try await history.enqueue([delivery(1)])
            let second = try await history.deliveryOverview(since: first.mark)
            try expect(second.endpoints.mapValues(\.hasWaiting) == [endpoint: true], "\(second)")
            try expect(Array(second.ends.keys) == ["p"], "\(second)")
            let third = try await history.deliveryOverview(since: second.mark)
            try expect(third.endpoints.isEmpty && third.ends.isEmpty, "\(third)")
        },
        Check("Bulk deliveries displace no rare one that waits or has failed") { history in
            var deliveries = (1...4).map { delivery($0) }
            for index in [0, 1, 3] { deliveries[index].type = "top.entered" }
            try await history.enqueue(deliveries)
            let waiting = try await history.waiting(for: endpoint, limit: 1).map(\.event)
            try expect(waiting == ["evt_1", "evt_3"], "\(waiting)")
            for var failed in deliveries {
                failed.state = .failed
                try await history.note([(failed, DeliveryAttempt(at: time(9), .init(status: 500, milliseconds: 1)))])
            }
            try await history.trimDeliveries(of: endpoint, to: 1)
            let left = try await history.deliveries(DeliveryQuery(endpoint)).map(\.event)
            try expect(left == ["evt_4", "evt_3"], "\(left)")
            try expect(try await history.attempts(of: "evt_1", to: endpoint).isEmpty, "attempts go too")
        },
    ]

    private static let endpoint = EndpointKey(project: "p", id: "end_a")

    private static func time(_ second: Int) -> Timestamp { Timestamp(seconds: 1_800_000_000 + Int64(second)) }

    private static func delivery(_ number: Int) -> Delivery {
        Delivery(
            of: "evt_\(number)", "season.closed", about: "race", to: endpoint,
            at: EventPlace(turn: 1, number: Int64(number)), queuedAt: time(number))
    }

    private static func part() -> FeedPart {
        var part = FeedPart(
            shard: ShardID(3), after: nil, place: ShardPoint(position: .start, number: 9, hash: .zero, epoch: 1))
        let id = EventID(shard: part.shard, record: 9, operation: 0, type: .leaderboardDeleted, board: 0, chain: 0)
        part.events = [
            FeedEvent(id: id, at: time(5), key: LeaderboardKey(project: "p", id: "race"), content: .deletion)
        ]
        return part
    }
}

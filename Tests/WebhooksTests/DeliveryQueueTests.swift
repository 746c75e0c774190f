import EventHistories
import Leaderboards
import Testing

@testable import Webhooks

@Suite("What an endpoint has yet to get")
struct DeliveryQueueTests {
    private let start = Timestamp(seconds: 1_800_000_000)
    private static let endpoint = EndpointKey(project: "p", id: "end_a")

    private func delivery(_ number: Int, of board: String = "race") -> Delivery {
        Delivery(
            of: "evt_\(number)", "leader.changed", about: board, to: Self.endpoint, at: .start, queuedAt: start)
    }

    private func answer(_ status: Int?, retryAfter: Timestamp? = nil) -> Answer {
        Answer(result: .init(status: status, milliseconds: 1), retryAfter: retryAfter)
    }

    /// Sends what is due with one answer, and returns the events.
    private func send(_ queue: inout DeliveryQueue, _ status: Int?, at now: Timestamp) -> [String] {
        var sent: [String] = []
        while let sending = queue.next(at: now) {
            sent.append(sending.delivery.event)
            queue.finish(sending, sending.delivery.after(answer(status), at: now, jitter: 0))
        }
        return sent
    }

    @Test("Events of a leaderboard wait for one another, and those of others don't")
    func lanes() {
        var queue = DeliveryQueue(isOrdered: true)
        for number in 1...3 { queue.add(delivery(number)) }
        queue.add(delivery(4, of: "quiz"))
        queue.add(delivery(4, of: "quiz"))
        #expect(queue.count == 4 && queue.dueCount(at: start, upTo: 9) == 2)
        let first = queue.next(at: start)!
        #expect(first.delivery.event == "evt_1")
        #expect(queue.next(at: start)?.delivery.event == "evt_4")
        #expect(queue.next(at: start) == nil)
        queue.finish(first, first.delivery.after(answer(204), at: start, jitter: 0))
        #expect(queue.next(at: start)?.delivery.event == "evt_2")
        var unordered = DeliveryQueue(isOrdered: false)
        for number in 1...3 { unordered.add(delivery(number)) }
        #expect(unordered.dueCount(at: start, upTo: 2) == 2 && unordered.dueCount(at: start, upTo: 9) == 3)
    }

    @Test(
        "A rare event keeps its place unless it has waited behind a backlog, which is then late",
        arguments: [(5, 99, 5), (4, 9000, 4), (5, 100, 0)])
    func overtaking(bulkCount: Int, milliseconds: Int, expectedIndex: Int) {
        var queue = DeliveryQueue(isOrdered: true)
        queue.add(delivery(99, of: "quiz"))
        for number in 0...bulkCount + 1 {
            var next = delivery(number)
            next.place = EventPlace(turn: 1, number: Int64(number))
            if number == bulkCount { next.type = "season.closed" }
            queue.add(next)
        }
        let now = start.advanced(by: .milliseconds(milliseconds))
        var sent: [DeliveryQueue.Sending] = []
        while let sending = queue.next(at: now) {
            sent.append(sending)
            queue.finish(sending, sending.delivery.after(answer(200), at: now, jitter: 0))
        }
        #expect(sent.firstIndex { !$0.delivery.isBulk } == expectedIndex)
        #expect(sent.count == bulkCount + 3 && queue.rareCount == 0)
        #expect(sent.filter(\.isLate).map(\.delivery.event) == (expectedIndex..<bulkCount).map { "evt_\($0)" })
    }

    @Test("An event is tried ten times in three days, and holds up the next one for half an hour")
    func schedule() {
        var queue = DeliveryQueue(isOrdered: true)
        queue.add(delivery(1))
        queue.add(delivery(2))
        var tries: [Int64] = []
        var second: Int64?
        for minute in 0..<(80 * 60 * 12) {
            let now = start.advanced(by: .seconds(5 * minute))
            let sent = send(&queue, 500, at: now)
            if sent.contains("evt_1") { tries.append((now.milliseconds - start.milliseconds) / 1000) }
            if sent.contains("evt_2"), second == nil { second = (now.milliseconds - start.milliseconds) / 1000 }
        }
        #expect(tries == [0, 5, 305, 2105, 9305, 27_305, 63_305, 113_705, 185_705, 272_105])
        #expect(second == 2105)
        #expect(queue.count == 0)
    }

    @Test("An endpoint that takes events again gets all that wait")
    func recovery() {
        var queue = DeliveryQueue(isOrdered: false)
        for number in 1...3 { queue.add(delivery(number)) }
        #expect(send(&queue, nil, at: start).count == 3)
        let soon = start.advanced(by: .seconds(1))
        #expect(send(&queue, 200, at: soon) == [])
        queue.rest(until: start.advanced(by: .seconds(60)))
        queue.hurry()
        #expect(send(&queue, 200, at: soon).sorted() == ["evt_1", "evt_2", "evt_3"])
    }

    @Test("Successes of other events bring a refused one forward once for each wait, and don't end a rest")
    func refusedEvent() {
        var queue = DeliveryQueue(isOrdered: false)
        queue.add(delivery(1))
        for now in [start, start.advanced(by: .seconds(5))] {
            #expect(send(&queue, 500, at: now) == ["evt_1"])
            for expected in [["evt_1"], [], []] {
                queue.recover()
                #expect(send(&queue, 500, at: now) == expected)
            }
        }
        queue.add(delivery(2))
        queue.rest(until: start.advanced(by: .seconds(60)))
        queue.recover()
        #expect(send(&queue, 200, at: start.advanced(by: .seconds(59))) == [])
    }

    @Test("Whatever isn't wanted any more is dropped, but for what is under way")
    func dropping() {
        var queue = DeliveryQueue(isOrdered: true)
        for number in 1...4 { queue.add(delivery(number)) }
        let first = queue.next(at: start)!
        queue.keep(["evt_3"])
        queue.finish(first, first.delivery.after(answer(500), at: start, jitter: 0))
        #expect(send(&queue, 200, at: start) == ["evt_3"])
        #expect(queue.count == 0)
        queue.add(delivery(2))
        #expect(send(&queue, 200, at: start) == ["evt_2"])
    }

    @Test("An endpoint may ask for a longer wait, up to a day")
    func retryAfter() {
        let late = start.advanced(by: .seconds(900))
        #expect(delivery(1).after(answer(503, retryAfter: late), at: start, jitter: 0).nextAttempt == late)
        let never = start.advanced(by: .seconds(900_000_000))
        let day = start.advanced(by: .seconds(86_400))
        #expect(delivery(1).after(answer(503, retryAfter: never), at: start, jitter: 0).nextAttempt == day)
        #expect(DeliverySchedule.rest(answer(429), at: start) == start.advanced(by: .seconds(5)))
        #expect(DeliverySchedule.rest(answer(500), at: start) == nil)
        let waits = [0, 0.5, 1].map { DeliverySchedule.wait(after: 1, jitter: $0)! }
        #expect(waits == [.seconds(5), .milliseconds(5250), .milliseconds(5500)])
    }
}

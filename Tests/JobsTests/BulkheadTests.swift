import EventHistories
import Jobs
import Logging
import LoggingSupport
import Synchronization
import Testing

struct BulkheadTests {
    private let log = KeptLog(.notice)

    @Test func `A subject that keeps timing out is skipped for a while`() async {
        let time = Mutex(Duration.zero)
        let bulkhead = Bulkhead("work", logger: log.logger) { time.withLock { $0 } }
        for _ in 0..<5 {
            await bulkhead.run(for: "project a") {
                time.withLock { $0 += .seconds(5) }
                throw FeedError.unavailable("timeout")
            }
        }
        #expect(time.withLock { $0 } == .seconds(10))
        time.withLock { $0 += .seconds(30) }
        #expect(await bulkhead.run(for: "project a") { 1 } == 1)
        #expect(
            log.lines == ["work failed for project a and will be retried: timeout", "work has recovered for project a"])
    }

    @Test func `A batch is split to find what fails, but not in an outage`() async throws {
        let bulkhead = Bulkhead("work", logger: log.logger)
        var done: [Int] = []
        let failed = try await bulkhead.run(batch: [1, 2, 3], subject: \.description) { items in
            if items.contains(2) { throw FeedError.failed("damaged") }
            done += items
        }
        #expect(failed == [2] && done == [1, 3])
        await #expect(throws: FeedError.unavailable("away")) {
            try await bulkhead.run(batch: [1, 2], subject: \.description) { _ in throw FeedError.unavailable("away") }
        }
    }

    @Test func `Failures are remembered up to a maximum`() async {
        let bulkhead = Bulkhead("work", logger: log.logger) { .zero }
        for number in [0] + Array(0...Bulkhead.failureCountMax) + [0] {
            await bulkhead.run(for: "\(number)") { throw FeedError.failed("damaged") }
        }
        #expect(log.lines.count == Bulkhead.failureCountMax + 2)
    }
}

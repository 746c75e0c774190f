import AccessSupport
import ControlPlane
import Leaderboards
import Logging
import Synchronization
import Testing

@testable import Tenancy

@Suite struct UsageWriterTests {
    /// Counters that tests set, with a writer that reads them.
    private final class Desk: Sendable {
        let place = AccessPlace()
        let counts = Mutex<[String: [String: Int64]]>([:])

        func writer(_ source: String = "node") -> UsageWriter {
            UsageWriter(
                store: place.store, clock: place.clock.access, configuration: .init(source: source),
                logger: Logger(label: "usage") { _ in SwiftLogNoOpLogHandler() }
            ) { [self] in counts.withLock { $0 } }
        }

        func set(_ accepted: Int64, of project: String = "games") {
            counts.withLock { $0[project] = ["scores_accepted": accepted] }
        }

        /// By day, counted from the first one.
        func written(of project: String = "games", since day: Int) async throws -> [Int: Int64] {
            let rows = try await place.store.usage(of: ProjectID(project)!, days: day - 10...day + 20)
            return Dictionary(uniqueKeysWithValues: rows.map { ($0.day - day, $0.value) })
        }
    }

    @Test("A day has its last counters, also across restarts")
    func restarts() async throws {
        let desk = Desk()
        let day = desk.place.clock.now.day
        desk.set(5)
        let first = desk.writer()
        await first.write()
        await first.write()
        #expect(try await desk.written(since: day) == [0: 5])
        desk.set(8)
        let second = desk.writer()
        await second.write()
        desk.set(9)
        await second.write()
        #expect(try await desk.written(since: day) == [0: 9])
        await desk.writer("another").write()
        #expect(try await desk.written(since: day) == [0: 18])
    }

    @Test("A node that takes the job back doesn't count the requests again that another has written")
    func handback() async throws {
        let desk = Desk()
        let (day, first) = (desk.place.clock.now.day, desk.writer())
        func write(_ total: Int64?, by writer: UsageWriter) async {
            desk.counts.withLock { $0["games"] = total.map { [UsageRow.requests: $0] } }
            await writer.write()
        }
        await write(5, by: first)
        await write(20, by: desk.writer())
        desk.place.clock.advance(bySeconds: 86_400)
        await write(nil, by: first)
        await write(23, by: first)
        #expect(try await desk.written(since: day) == [0: 20, 1: 3])
    }

    @Test("At the end of a day its final counters are written, and the next day begins with them")
    func midnight() async throws {
        let desk = Desk()
        let day = desk.place.clock.now.day
        let writer = desk.writer()
        desk.set(5)
        await writer.write()
        desk.set(7)
        desk.place.clock.advance(bySeconds: 86_400)
        await writer.write()
        desk.set(11)
        await writer.write()
        #expect(try await desk.written(since: day) == [0: 7, 1: 11])
    }

    @Test("A failed write is repeated, with the final counters of days that ended in the meantime")
    func outage() async throws {
        let desk = Desk()
        let day = desk.place.clock.now.day
        let writer = desk.writer()
        desk.set(5)
        await writer.write()
        desk.place.isReachable = false
        for count in 1...9 {
            desk.set(5 + Int64(count))
            desk.place.clock.advance(bySeconds: 86_400)
            await writer.write()
        }
        desk.place.isReachable = true
        desk.set(20)
        await writer.write()
        // Seven days are kept for later.
        #expect(
            try await desk.written(since: day)
                == [0: 5, 2: 8, 3: 9, 4: 10, 5: 11, 6: 12, 7: 13, 8: 14, 9: 20])
    }

    @Test("The writer writes once more at a shutdown, and skips projects without a valid id")
    func end() async throws {
        let desk = Desk()
        let day = desk.place.clock.now.day
        desk.set(3)
        desk.set(4, of: "No Such Id")
        let writer = desk.writer()
        let running = Task { await writer.run() }
        running.cancel()
        await running.value
        #expect(try await desk.written(since: day) == [0: 3])
    }
}

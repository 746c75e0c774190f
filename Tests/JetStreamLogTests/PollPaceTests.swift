import Leaderboards
import NIOCore
import NIOPosix
import ShardModel
import StoragePorts
import Testing

@testable import NATS

@Suite("The pace of polls", .timeLimit(.minutes(20)))
struct PollPaceTests {
    private let start = ContinuousClock.now

    private func poll(of count: Int, byteCount: Int) -> [LogEntry] {
        let record = LogRecord(
            kind: .data, shard: ShardID(1), epoch: 1, node: 1, incarnation: 1, number: 1, previousHash: .zero,
            payload: [UInt8](repeating: 0, count: byteCount))
        return Array(repeating: LogEntry(position: LogPosition(1), record: record, hash: .zero), count: count)
    }

    @Test("Many small records, or a few batches of scores, are polled at the usual pace")
    func usualLoads() {
        for (count, byteCount) in [(0, 0), (256, 400), (5, 4000)] {
            var pace = PollPace()
            pace.note(poll(of: count, byteCount: byteCount), at: start)
            #expect(!pace.isBulk(at: start))
        }
    }

    @Test("A bulk load is polled less often, until two polls in a row have missed it")
    func bulkLoad() {
        var pace = PollPace()
        pace.note(poll(of: 7, byteCount: 12_000), at: start)
        #expect(pace.isBulk(at: start))
        pace.note(poll(of: 1, byteCount: 50), at: start + PollPace.bulkInterval)
        #expect(pace.isBulk(at: start + PollPace.bulkInterval))
        #expect(!pace.isBulk(at: start + PollPace.bulkInterval * 2))
    }

    @Test("An urgent record ends a wait, and prevents further ones until it has been read")
    func alarm() async {
        let (alarm, loop) = (PollAlarm(), MultiThreadedEventLoopGroup.singleton.any())
        async let sleeping: Void = alarm.sleep(for: .seconds(3600), before: 5, on: loop)
        alarm.ring(for: 7)
        await sleeping
        alarm.ring(for: 6)
        await alarm.sleep(for: .seconds(3600), before: 7, on: loop)
        await alarm.sleep(for: .milliseconds(1), before: 8, on: loop)
    }
}

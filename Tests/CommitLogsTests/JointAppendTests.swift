import CommitLogs
import Leaderboards
import LogRecords
import Testing
import UringLog

@Suite("Several appends in one call", .timeLimit(.minutes(20)))
struct JointAppendTests {
    private let disk = SimulatedDisk()
    private let results = Results()

    /// Three of the usual records fit into a group.
    private func open() throws -> SegmentedLog {
        var options = LogScenario.options
        options.segmentByteCount = 64 << 10
        options.groupByteCountMax = 1000
        return try SegmentedLog.open(directory: "/log", options: options, fileSystem: disk)
    }

    private func append(_ shard: UInt16, byteCount: Int = 200, after expected: LogPosition? = nil) -> LogAppend {
        var chain = RecordChain(shard: ShardID(shard))
        let record = chain.next([UInt8](repeating: 1, count: byteCount))
        return LogAppend(record: record, expected: expected) { results.add($0) }
    }

    @Test("records that belong together join one group, however full the queue is", arguments: 0...4, [2, 5])
    func oneGroup(earlier: Int, count: Int) async throws {
        let log = try open()
        disk.pauseWrites()
        log.enqueue(each: [append(0)])
        disk.waitUntilPaused()
        log.enqueue(each: (0..<earlier).map { append(UInt16(10 + $0)) })
        log.enqueue(together: (0..<count).map { append(UInt16(20 + $0)) })
        disk.resumeWrites()
        await results.waitFor(1 + earlier + count)
        let positions = try results.all.suffix(count).map { try $0.get().value }
        #expect(positions.last! - positions[0] == 264 * UInt64(count - 1), "no group header lies between them")
        await log.close()
    }

    @Test("a conflict, a repeated shard or too many bytes refuse all records, and hold no shard")
    func refusal() async throws {
        let log = try open()
        let tooLong = append(2, byteCount: log.togetherByteCountMax - 100)
        for bad in [append(2, after: LogPosition(7)), append(1), tooLong] { log.enqueue(together: [append(1), bad]) }
        #expect(results.all.map { try? $0.get() } == Array(repeating: nil, count: 6))
        log.enqueue(together: [append(1), append(2)])
        await results.waitFor(8)
        #expect(try await collect(log, from: .start).map(\.record.shard.number) == [1, 2])
        await log.close()
    }

    @Test("independent appends are decided one by one")
    func independence() async throws {
        let log = try open()
        log.enqueue(each: [append(1), append(2, after: LogPosition(7)), append(3)])
        await results.waitFor(3)
        #expect(results.all.contains(.failure(.conflict(last: nil))))
        #expect(try await collect(log, from: .start).map(\.record.shard.number) == [1, 3])
        await log.close()
    }
}

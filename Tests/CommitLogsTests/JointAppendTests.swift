import Glibc
import Leaderboards
import LocalStorage
import ShardModel
import StoragePorts
import Testing

@Suite("Several appends in one call", .timeLimit(.minutes(20)))
struct JointAppendTests {
    private let disk = SimulatedDisk()
    private let results = Results()

    /// Three of the usual records fit into a group.
    private func open(_ other: SimulatedDisk? = nil) throws -> SegmentedLog {
        var options = LogScenario.options
        options.segmentByteCount = 64 << 10
        options.groupByteCountMax = 1000
        options.togetherByteCountMax = 200 << 10
        return try SegmentedLog.open(directory: "/log", options: options, fileSystem: other ?? disk)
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
        for bad in [append(2, after: LogPosition(7)), append(1)] { log.enqueue(together: [append(1), bad]) }
        log.enqueue(together: (1...4).map { append($0, byteCount: 55_000) })
        #expect(results.all.map { try? $0.get() } == Array(repeating: nil, count: 8))
        log.enqueue(together: [append(1), append(2)])
        await results.waitFor(10)
        #expect(try await collect(log, from: .start).map(\.record.shard.number) == [1, 2])
        await log.close()
    }

    @Test(
        "records that exceed a segment are stored whole or not at all, whichever call fails", arguments: [false, true])
    func oversized(cutsPower: Bool) async throws {
        let groups: [[UInt16]] = [[0], [1], [2, 3, 4], [5]]
        for call in 0... {
            let disk = SimulatedDisk()
            let log = try open(disk)
            let faulty = disk.calls + call
            disk.set { $0.fault = cutsPower ? .powerCut(call: faulty) : .error(call: faulty, code: ENOSPC) }
            var acknowledged: [UInt16] = []
            for group in groups {
                let count = results.all.count
                log.enqueue(together: group.map { append($0, byteCount: 40_000) })
                await results.waitFor(count + group.count)
                if case .success? = results.all.last { acknowledged += group }
            }
            let isUnharmed = disk.calls <= faulty
            let reopened = try open(disk.afterPowerCut(.someSectors, seed: UInt64(call)))
            let stored = try await collect(reopened, from: .start).map(\.record.shard.number)
            await reopened.close()
            await log.close()
            #expect(cutsPower ? stored.starts(with: acknowledged) : stored == acknowledged, "call \(call)")
            #expect(stored.count(where: groups[2].contains) % 3 == 0, "call \(call)")
            guard isUnharmed else { continue }
            #expect(stored == [0, 1, 2, 3, 4, 5])
            break
        }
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

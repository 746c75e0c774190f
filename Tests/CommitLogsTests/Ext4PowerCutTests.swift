import Glibc
import Leaderboards
import LocalStorage
import ShardModel
import StoragePorts
import Synchronization
import TestSupport
import Testing

@Suite("A real power cut of ext4", .serialized)
struct Ext4PowerCutTests {
    @Test(
        "under load keeps every acknowledged record",
        arguments: [SegmentedLogOptions.WriteMethod.plain, .ring, .automatic])
    func underLoad(_ method: SegmentedLogOptions.WriteMethod) async throws {
        let image = try DiskImage(.ext4, megabytes: 96)
        defer { image.remove() }
        var options = SegmentedLogOptions()
        options.segmentByteCount = 1 << 20
        options.writeMethod = method
        options.ringByteCountMin = 2000
        var chains = (0..<24).map { RecordChain(shard: ShardID(UInt16($0))) }
        var last = [LogPosition?](repeating: nil, count: chains.count)
        var history = LogHistory()
        for round in 0..<4 {
            let log = try SegmentedLog.open(directory: image.path + "/log", options: options)
            #expect(history.problems(in: log).isEmpty, "round \(round)")
            try await restore(&chains, &last, &history, from: log)
            let writers = zip(chains, last).map { LoadWriter(chain: $0, last: $1) }
            let cutAfter = 300 + 450 * round
            let acknowledged = Results()
            let power = Power()
            let written = await withTaskGroup(of: LoadWriter.self) { group in
                for writer in writers {
                    group.addTask {
                        var writer = writer
                        await writer.write(to: log, counting: acknowledged, while: power)
                        return writer
                    }
                }
                await acknowledged.waitFor(cutAfter)
                power.isOn.store(false, ordering: .sequentiallyConsistent)
                #expect(throws: Never.self) { try image.cutPower() }
                return await group.reduce(into: []) { $0.append($1) }
            }
            for writer in written {
                history.acknowledged += writer.acknowledged
                history.unknown += writer.unknown
            }
            #expect(written.reduce(0) { $0 + $1.acknowledged.count } >= cutAfter)
            await log.close()
            try image.unmount()
            try image.mount()
        }
        let log = try SegmentedLog.open(directory: image.path + "/log", options: options)
        #expect(history.problems(in: log).isEmpty)
        await log.close()
    }

    /// Continues the chains at the end of the log, which settles unknown outcomes.
    private func restore(
        _ chains: inout [RecordChain], _ last: inout [LogPosition?], _ history: inout LogHistory,
        from log: SegmentedLog
    ) async throws {
        let unknown = Set(history.unknown.map(\.bytes))
        for entry in try await collect(log, from: .start) {
            chains[Int(entry.record.shard.number)] = RecordChain(after: entry)
            last[Int(entry.record.shard.number)] = entry.position
            let record = entry.record.encoded()
            if unknown.contains(record.bytes) { history.acknowledged.append((entry.position, record)) }
        }
        history.unknown = []
        for index in chains.indices where last[index] == nil { chains[index] = RecordChain(shard: chains[index].shard) }
    }
}

private final class Power: Sendable {
    let isOn = Atomic(true)
}

/// Appends for one shard until the power is cut. No answer arrives after a real cut, so one that does is unknown.
private struct LoadWriter {
    var chain: RecordChain
    var last: LogPosition?
    var acknowledged: [(position: LogPosition, record: EncodedRecord)] = []
    var unknown: [EncodedRecord] = []

    init(chain: RecordChain, last: LogPosition?) {
        self.chain = chain
        self.last = last
    }

    mutating func write(to log: SegmentedLog, counting: Results, while power: Power) async {
        while true {
            let record = chain.next([UInt8](repeating: UInt8(truncatingIfNeeded: chain.number), count: 200))
            do throws(AppendError) {
                let position = try await log.append(record, after: last)
                guard power.isOn.load(ordering: .sequentiallyConsistent) else { return unknown.append(record) }
                last = position
                acknowledged.append((position, record))
                counting.add(.success(position))
            } catch {
                if case .outcomeUnknown = error { unknown.append(record) }
                return
            }
        }
    }
}

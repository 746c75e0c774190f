import Leaderboards
import LocalStorage
import ShardModel
import StoragePorts
import TestSupport
import Testing

@Suite("The hash chain is computed once, unless the log has changed")
struct LogDigestTests {
    private let scenario = LogScenario()

    @Test("a closed log opens without hashing, continues its chains and returns the right hashes")
    func unchanged() async throws {
        let disk = SimulatedDisk()
        var chains = (0..<3).map { RecordChain(shard: ShardID(UInt16($0))) }
        var last: [LogPosition?] = [nil, nil, nil]
        var hashes: [ChainHash] = []
        for _ in 0..<3 {
            let log = try scenario.open(disk)
            #expect(log.recovery.hashedRecords == 0)
            for step in 0..<30 {
                let record = chains[step % 3].next([UInt8](repeating: UInt8(step), count: step * 97 % 500))
                last[step % 3] = try await log.append(record, after: last[step % 3])
                hashes.append(record.hash)
            }
            try await log.truncate(below: LogPosition(last[0]!.value / 2))
            let entries = try await collect(log, from: log.firstPosition())
            #expect(entries.count >= 15 && entries.map(\.hash) == Array(hashes.suffix(entries.count)))
            let crashed = try scenario.open(SimulatedDisk(files: disk.files))
            #expect(crashed.recovery.hashedRecords == entries.count)
            await crashed.close()
            await log.close()
        }
    }

    @Test("a reader gets every hash across the ends of its batches")
    func batches() async throws {
        let log = try scenario.open(SimulatedDisk())
        var chains = (0..<2).map { RecordChain(shard: ShardID(UInt16($0))) }
        var last: [LogPosition?] = [nil, nil]
        var hashes: [ChainHash] = []
        for step in 0..<520 {
            let record = chains[step % 2].next([UInt8](repeating: 1, count: 200))
            last[step % 2] = try await log.append(record, after: last[step % 2])
            hashes.append(record.hash)
        }
        #expect(try await collect(log, from: .start).map(\.hash) == hashes)
        await log.close()
    }

    @Test("a replaced record is found although all its checksums are valid")
    func replaced() async throws {
        let empty = SimulatedDisk()
        await (try scenario.open(empty)).close()
        func files(with byte: UInt8) async throws -> [String: [UInt8]] {
            let disk = SimulatedDisk(files: empty.files)
            let log = try scenario.open(disk)
            var chain = RecordChain(shard: ShardID(1))
            let first = try await log.append(chain.next([byte]), after: nil)
            _ = try await log.append(chain.next([0]), after: first)
            await log.close()
            return disk.files
        }
        let (path, firstGroup) = ("/log/00000001.log", 4096..<4208)
        var mixed = try await files(with: 1)
        let other = try await files(with: 2)
        mixed[path]![firstGroup] = other[path]![firstGroup]
        let error = #expect(throws: LogOpenError.self) { try scenario.open(SimulatedDisk(files: mixed)) }
        #expect(error?.description.contains("does not continue the hash chain") == true)
    }

    @Test("checksums of long records equal those computed bit by bit")
    func longChecksums() {
        var random = SplitMix64(seed: 56)
        var chain = RecordChain(shard: ShardID(1))
        for count in [704, 712, 720, 1480, 1488, 9001] {
            let record = chain.next((0..<count).map { _ in UInt8(truncatingIfNeeded: random.next()) })
            var sealed = record.bytes
            sealRecord(&sealed)
            #expect(sealed == record.bytes)
        }
    }
}

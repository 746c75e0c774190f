import Glibc
import Leaderboards
import LocalStorage
import ShardModel
import StoragePorts
import TestSupport
import Testing

@Suite("A log on a full disk continues as soon as there is space")
struct FullDiskTests {
    typealias WriteMethod = SegmentedLogOptions.WriteMethod

    @Test(
        "any single call without space ends nothing and leaves no outcome unknown",
        arguments: [WriteMethod.plain, .ring])
    func everyCall(_ method: WriteMethod) async throws {
        var scenario = LogScenario(method: method)
        scenario.opensAgain = true
        let reference = SimulatedDisk()
        _ = await scenario.run(on: reference)
        for call in 0..<reference.calls {
            let disk = SimulatedDisk()
            disk.set { $0.fault = .error(call: call, code: ENOSPC) }
            let history = await scenario.run(on: disk)
            #expect(history.unknown.isEmpty, "call \(call)")
            #expect(history.acknowledged.count + history.refused.count == 24, "the log ended at call \(call)")
            #expect(history.refused.count <= 1, "call \(call)")
            for later in [disk.afterKill(), disk.afterPowerCut(.nothing), disk.afterPowerCut(.everything)] {
                let problems = try await problemsAfterReopening(history, later, scenario)
                #expect(problems.isEmpty, "call \(call): \(problems)")
            }
        }
    }

    @Test(
        "changing free space loses nothing, even if overwriting needs space", arguments: [WriteMethod.plain, .ring])
    func comesAndGoes(_ method: WriteMethod) async throws {
        let scenario = LogScenario(method: method)
        var refusals = 0
        for seed in 1...40 as ClosedRange<UInt64> {
            var random = SplitMix64(seed: seed)
            let disk = SimulatedDisk()
            let log = try scenario.open(disk)
            var history = LogHistory()
            var chains = (0..<3).map { RecordChain(shard: ShardID(UInt16($0))) }
            var last: [LogPosition?] = [nil, nil, nil]
            for step in 0..<40 {
                if Int.random(in: 0..<3, using: &random) == 0 {
                    let room = Int.random(in: 0...3000, using: &random)
                    disk.set { $0.room = room }
                }
                let before = chains[step % 3]
                let record = chains[step % 3].next(
                    [UInt8](repeating: UInt8(step % 2), count: Int.random(in: 0...900, using: &random)))
                do throws(AppendError) {
                    last[step % 3] = try await log.append(record, after: last[step % 3])
                    history.acknowledged.append((last[step % 3]!, record))
                } catch {
                    try #require(error == .noSpace, "seed \(seed), step \(step)")
                    history.refused.append(record)
                    chains[step % 3] = before
                    disk.set { $0.room = nil }
                }
            }
            refusals += history.refused.count
            let cut = try await problemsAfterReopening(
                history, disk.afterPowerCut(.someSectors, seed: seed), scenario)
            #expect(cut.isEmpty, "seed \(seed), then a power cut: \(cut)")
            await log.close()
        }
        #expect(refusals > 100)
    }

    @Test(
        "a refused record never returns, whichever parts of it and of the next one reached the disk",
        arguments: [WriteMethod.plain, .ring])
    func refusedStaysOut(_ method: WriteMethod) async throws {
        let scenario = LogScenario(method: method)
        // Both end in zeros like the file, so a missing piece at the end makes no difference.
        func payload(_ byte: UInt8) -> [UInt8] {
            [UInt8](repeating: byte, count: 100) + [UInt8](repeating: 0, count: 900)
        }
        var refusals = 0
        // The last ones end inside the group's header.
        for room in Array(stride(from: 0, to: 1060, by: 48)) + Array(stride(from: 1060, through: 1112, by: 4)) {
            let disk = SimulatedDisk()
            let log = try scenario.open(disk)
            var chain = RecordChain(shard: ShardID(1))
            var history = LogHistory()
            let first = chain.next([1])
            let last = try await log.append(first, after: nil)
            history.acknowledged.append((last, first))
            var refusedChain = chain
            let refused = refusedChain.next(payload(2))
            disk.set { $0.room = room }
            do throws(AppendError) {
                _ = try await log.append(refused, after: last)
                // There was enough space.
                await log.close()
                continue
            } catch {
                #expect(error == .noSpace)
                refusals += 1
            }
            disk.set { $0.room = nil }
            let killed = try await problemsAfterReopening(history, disk.afterKill(), scenario)
            #expect(killed.isEmpty, "room \(room): \(killed)")

            disk.writeBack()
            let next = chain.next(payload(3))
            disk.set { $0.fault = .powerCut(call: $0.calls + 2) }
            await #expect(throws: AppendError.self) { try await log.append(next, after: last) }
            history.unknown.append(next)
            for seed in 0..<16 as Range<UInt64> {
                let problems = try await problemsAfterReopening(
                    history, disk.afterPowerCut(.someSectors, seed: seed), scenario)
                #expect(problems.isEmpty, "room \(room), seed \(seed): \(problems)")
            }
            await log.close()
        }
        #expect(refusals > 30)
    }

    @Test("on a real file system", arguments: [DiskImage.Kind.ext4, .btrfs], [WriteMethod.plain, .ring])
    func real(_ kind: DiskImage.Kind, _ method: WriteMethod) async throws {
        let image = try DiskImage(kind, megabytes: 160)
        defer { image.remove() }
        var options = SegmentedLogOptions()
        options.segmentByteCount = 4 << 20
        options.writeMethod = method
        let log = try SegmentedLog.open(directory: image.path + "/log", options: options)
        var chain = RecordChain(shard: ShardID(1))
        var last: LogPosition?
        var history = LogHistory()
        /// Whether there was enough space.
        func append() async throws -> Bool {
            let before = chain
            let record = chain.next([UInt8](repeating: UInt8(truncatingIfNeeded: before.number), count: 100_000))
            do throws(AppendError) {
                last = try await log.append(record, after: last)
                history.acknowledged.append((last!, record))
                return true
            } catch {
                try #require(error == .noSpace)
                history.refused.append(record)
                chain = before
                return false
            }
        }
        for _ in 0..<3 { #expect(try await append()) }
        image.fill()
        // Prepared segments can still be used if the disk overwrites in place.
        for _ in 0..<300 where history.refused.count < 3 { _ = try await append() }
        #expect(history.refused.count == 3)
        #expect(try await collect(log, from: .start).count == history.acknowledged.count)
        image.empty()
        try image.sync()
        for _ in 0..<60 { #expect(try await append()) }
        await log.close()
        let reopened = try SegmentedLog.open(directory: image.path + "/log", options: options)
        #expect(reopened.recovery.wasClosed)
        #expect(history.problems(in: reopened).isEmpty)
        await reopened.close()
    }

    @Test("a start on a full file system says what to do, changes nothing, and works once there is space")
    func start() async throws {
        for kind in [DiskImage.Kind.ext4, .btrfs] {
            let image = try DiskImage(kind, megabytes: 160)
            defer { image.remove() }
            var options = SegmentedLogOptions()
            options.segmentByteCount = 4 << 20
            let directory = image.path + "/log"
            let log = try SegmentedLog.open(directory: directory, options: options)
            var chain = RecordChain(shard: ShardID(1))
            let record = chain.next([UInt8](repeating: 1, count: 10_000))
            let history = LogHistory(acknowledged: [(try await log.append(record, after: nil), record)])
            image.fill()
            await log.close()
            do throws(LogOpenError) {
                // A few bytes may fit where a segment doesn't.
                let early = try SegmentedLog.open(directory: directory, options: options)
                await early.close()
            } catch {
                guard case .noSpace = error else { throw error }
                #expect("\(error)".contains("free some space"))
            }
            image.empty()
            try image.sync()
            let reopened = try SegmentedLog.open(directory: directory, options: options)
            #expect(history.problems(in: reopened).isEmpty)
            await reopened.close()
        }
    }
}

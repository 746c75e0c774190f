import Leaderboards
@testable import ShardEngine
@testable import ShardModel
import TestSupport
import Testing

/// Remembered outcomes compared with a plain list.
@Suite("Remembered requests")
struct RequestTableTests {
    private struct Twin {
        var items: [(key: [UInt8], answer: RequestTable.Answer)] = []

        mutating func remember(_ answer: RequestTable.Answer, for key: [UInt8], at time: Timestamp, countMax: Int) {
            items.removeAll { $0.key == key }
            var answer = answer
            answer.time = time
            items.append((key, answer))
            if items.count > countMax { items.removeFirst() }
        }

        /// The bytes that the table writes.
        var bytes: [UInt8] {
            var writer = ByteWriter()
            writer.writeVarint(UInt64(items.count))
            for (key, answer) in items {
                writer.writeRun(key)
                writer.write(answer.time.milliseconds)
                writer.write(answer.fingerprint)
                writer.writeVarint(UInt64(answer.leaderboard))
                writer.writeRun(answer.outcome)
            }
            return writer.bytes
        }
    }

    @Test(
        "The table has the same contents as a simple list, and is stored as the same bytes",
        arguments: 1...20 as ClosedRange<UInt64>)
    func twin(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let countMax = [10, 300, 5000][random.below(3)]
        let horizon = Duration.seconds(1000)
        var table = RequestTable(horizon: horizon, countMax: countMax)
        var twin = Twin()
        var now = Timestamp(seconds: 0)
        var pushedOut = Timestamp(seconds: -1000)
        for step in 0..<6000 {
            now = now.advanced(by: .milliseconds(random.below(step < 4000 ? 300 : 3000)))
            table.forget(before: now)
            twin.items.removeAll { $0.answer.time.advanced(by: horizon) <= now }
            let key = Array("key-\(random.below(random.chance(3) ? 20 : 20_000))".utf8)
            let outcome = [UInt8](repeating: UInt8(step & 255), count: random.chance(200) ? 70_000 : random.below(60))
            let answer = RequestTable.Answer(
                fingerprint: random.next(), leaderboard: UInt32(random.below(5)), outcome: outcome)
            if twin.items.count == countMax, table.answer(to: key, at: now) == nil {
                pushedOut = twin.items[0].answer.time
            }
            table.remember(answer, for: key, at: now)
            twin.remember(answer, for: key, at: now, countMax: countMax)
            let asked = random.chance(2) ? key : Array("key-\(random.below(40))".utf8)
            #expect(table.answer(to: asked, at: now) == twin.items.last { $0.key == asked }?.answer)
            #expect(table.count == twin.items.count)
            let start = now.advanced(by: .zero - horizon)
            let latest = table.count == countMax ? twin.items[0].answer.time : start
            #expect(max(start, pushedOut)...latest ~= table.completeSince(at: now))
            guard step.isMultiple(of: 1000) else { continue }
            var writer = ByteWriter()
            table.write(to: &writer)
            #expect(writer.bytes == twin.bytes, "seed \(seed), step \(step)")
            var restored = RequestTable(horizon: horizon, countMax: countMax)
            try writer.withBytes { bytes in
                var reader = ByteReader(bytes)
                try restored.read(from: &reader)
            }
            #expect(
                restored.count == table.count && restored.answer(to: key, at: now) == table.answer(to: key, at: now))
        }
        table.forget(before: now.advanced(by: horizon))
        #expect(table.count == 0 && table.memoryBytes < 1024)
    }
}

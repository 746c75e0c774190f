import Leaderboards
@testable import ShardEngine
@testable import ShardModel
import TestSupport
import Testing

/// Remembered outcomes compared with a dictionary and a queue.
@Suite("Remembered requests")
struct RequestTableTests {
    private struct Twin {
        private(set) var answers: [String: (number: Int, answer: RequestTable.Answer)] = [:]
        /// By number. Includes keys that were remembered again later.
        private var keys: [String] = []
        private var firstNumber = 0

        var count: Int { answers.count }
        /// Precondition: it isn't empty.
        var oldestTime: Timestamp { answers[keys[firstNumber]]!.answer.time }

        mutating func remember(_ answer: RequestTable.Answer, for key: String, at time: Timestamp, countMax: Int) {
            var answer = answer
            answer.time = time
            answers[key] = (keys.count, answer)
            keys.append(key)
            findOldest()
            if count > countMax { removeOldest() }
        }

        mutating func removeOldest() {
            answers[keys[firstNumber]] = nil
            findOldest()
        }

        private mutating func findOldest() {
            while firstNumber < keys.count, answers[keys[firstNumber]]?.number != firstNumber { firstNumber += 1 }
        }

        /// The bytes that the table writes.
        var bytes: [UInt8] {
            var writer = ByteWriter()
            writer.writeVarint(UInt64(count))
            for (number, key) in keys.enumerated() {
                guard let (latest, answer) = answers[key], latest == number else { continue }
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
        "The table has the same contents as a simple model, and is stored as the same bytes",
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
            while twin.count > 0, twin.oldestTime.advanced(by: horizon) <= now { twin.removeOldest() }
            let name = "key-\(random.below(random.chance(3) ? 20 : 20_000))"
            let key = Array(name.utf8)
            let outcome = [UInt8](repeating: UInt8(step & 255), count: random.chance(200) ? 70_000 : random.below(60))
            let answer = RequestTable.Answer(
                fingerprint: random.next(), leaderboard: UInt32(random.below(5)), outcome: outcome)
            if twin.count == countMax, table.answer(to: key, at: now) == nil {
                pushedOut = twin.oldestTime
            }
            table.remember(answer, for: key, at: now)
            twin.remember(answer, for: name, at: now, countMax: countMax)
            let asked = random.chance(2) ? name : "key-\(random.below(40))"
            #expect(table.answer(to: Array(asked.utf8), at: now) == twin.answers[asked]?.answer)
            #expect(table.count == twin.count)
            let start = now.advanced(by: .zero - horizon)
            let latest = table.count == countMax ? twin.oldestTime : start
            #expect(max(start, pushedOut)...latest ~= table.completeSince(at: now))
            guard step.isMultiple(of: 1000) else { continue }
            var writer = ByteWriter()
            table.write(to: &writer)
            let isSame = writer.withBytes { written in twin.bytes.withUnsafeBytes { written.hasBytes(of: $0) } }
            #expect(isSame, "seed \(seed), step \(step)")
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

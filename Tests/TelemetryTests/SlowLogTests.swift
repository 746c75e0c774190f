import Testing

@testable import Telemetry

struct SlowLogTests {
    private let log = SlowLog()
    private let steps: LoopSteps
    private let millisecond: Int64 = 1_000_000

    init() { steps = LoopSteps(loop: 3, slowMilliseconds: 25, log: log) }

    private func end(after milliseconds: Int64, atSecond second: Int64 = 100) {
        steps.endStep(at: second * 1000 * millisecond, duration: milliseconds * millisecond, processorTime: millisecond)
    }

    @Test("A slow step is named after the operation and project with the largest sum")
    func largest() throws {
        steps.charge(30 * millisecond, to: "submit", project: "golf")
        for _ in 0..<10 { steps.charge(4 * millisecond, to: "submit", project: "race") }
        for number in 0..<LoopSteps.chargeCountMax { steps.charge(millisecond, to: "read", project: "\(number)") }
        end(after: 100)
        let entry = try #require(log.latest(9).first)
        #expect(entry.operation == "submit")
        #expect(entry.project == "race")
        let figures: [Int] = [entry.loop, entry.milliseconds, entry.processorMilliseconds, entry.operationMilliseconds]
        #expect(figures == [3, 100, 1, 40])
    }

    @Test("A project's operations count together, and the longest is named")
    func project() throws {
        steps.charge(15 * millisecond, to: "parse scores", project: "race")
        steps.charge(20 * millisecond, to: "submit", project: "race")
        for operation in ["checkpoint", "send responses"] { steps.charge(22 * millisecond, to: operation, project: "") }
        end(after: 100)
        let entry = try #require(log.latest(9).first)
        #expect(entry.operation == "submit" && entry.project == "race")
    }

    @Test("Neither a small part nor an earlier step gets the blame")
    func other() {
        steps.charge(24 * millisecond, to: "submit", project: "race")
        end(after: 24)
        steps.charge(4 * millisecond, to: "submit", project: "race")
        end(after: 25)
        #expect(log.latest(9).map(\.operation) == ["other"])
        #expect(log.latest(9).first?.project == nil)
    }

    @Test("The log keeps the newest steps")
    func bounded() {
        for _ in 1...2500 { end(after: 25) }
        let newest: [Int] = (1501...2500).reversed()
        #expect(log.latest(.max).map(\.id) == newest)
        #expect(log.latest(2).map(\.id) == [2500, 2499])
    }

    @Test("The longest step is shown for a minute")
    func longest() {
        func seconds(at second: Int64) -> Double { steps.longestSeconds(at: second * 1000 * millisecond) }
        end(after: 500)
        end(after: 1)
        end(after: 250, atSecond: 130)
        #expect(seconds(at: 160) == 0.5)
        #expect(seconds(at: 161) == 0.25)
        end(after: 125, atSecond: 161)
        #expect(seconds(at: 200) == 0.125)
        #expect(seconds(at: 300) == 0)
    }
}

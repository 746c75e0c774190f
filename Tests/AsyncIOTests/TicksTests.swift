import Testing

@testable import AsyncIO

struct TicksTests {
    private func ends(every interval: Int, from start: Int, working work: Int) -> [Duration] {
        var now = Duration.milliseconds(start)
        return (0..<4).map { _ in
            now += Ticks.pause(atMost: .milliseconds(interval), uptime: now)
            defer { now += .milliseconds(work) }
            return now
        }
    }

    @Test func `Loops that start apart wake together, and keep their intervals`() {
        #expect(ends(every: 250, from: 1010, working: 3) == [1250, 1500, 1750, 2000].map { .milliseconds($0) })
        #expect(ends(every: 500, from: 1249, working: 40) == [1500, 2000, 2500, 3000].map { .milliseconds($0) })
        #expect(ends(every: 200, from: 1137, working: 1) == [1300, 1500, 1700, 1900].map { .milliseconds($0) })
    }

    @Test(arguments: [50, 100, 150, 250, 1000, 86_400_000])
    func `A pause is never empty, and never longer than its interval`(milliseconds: Int) {
        let interval = Duration.milliseconds(milliseconds)
        for uptime in 0...500 {
            let pause = Ticks.pause(atMost: interval, uptime: .milliseconds(uptime))
            #expect(pause > .zero && pause > interval - .milliseconds(250) && pause <= interval)
        }
    }

    @Test(arguments: [0, 25, 137])
    func `An interval that fits no tick is kept as it is`(milliseconds: Int) {
        #expect(
            Ticks.pause(atMost: .milliseconds(milliseconds), uptime: .milliseconds(7)) == .milliseconds(milliseconds))
    }
}

import Logging
import Testing

@testable import NodeRuntime

@Suite("A node's clearance for deliveries")
struct StandingTests {
    @Test("It outlasts a slow look at the backup, but no freeze in which a successor could have begun")
    func clearance() {
        let clock = ManualClock()
        let standing = NodeStanding(clock: clock, logger: Logger(label: "test"))
        standing.requireClearance()
        #expect(!standing.isCleared)
        let begun = clock.uptime()
        for _ in 0..<40 {
            clock.advance(by: NodeStanding.beatInterval)
            standing.beat()
        }
        standing.clear(asOf: begun)
        #expect(standing.isCleared)

        let beforeFreeze = clock.uptime()
        clock.advance(by: .seconds(3))
        #expect(!standing.isCleared)
        standing.clear(asOf: beforeFreeze)
        #expect(!standing.isCleared)
        standing.clear(asOf: clock.uptime())
        #expect(standing.isCleared)
    }
}

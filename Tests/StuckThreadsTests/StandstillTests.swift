import Testing

@testable import HostProcess

@Suite struct StandstillTests {
    /// After twenty intervals, in each of which the thread has computed for `milliseconds`.
    private func duration(isRunnable: Bool, milliseconds: Int, work: (Int) -> UInt? = { _ in 1 }) -> Duration {
        var standstill = Standstill()
        for round in 0...20 {
            standstill.observe(work(round), isRunnable: isRunnable, processorTime: .milliseconds(round * milliseconds))
        }
        return standstill.duration
    }

    @Test func `Spinning and being blocked count in full`() {
        #expect(duration(isRunnable: true, milliseconds: 500) == .seconds(10))
        #expect(duration(isRunnable: false, milliseconds: 0) == .seconds(10))
    }

    @Test func `Waiting for a processor does not count`() {
        #expect(duration(isRunnable: true, milliseconds: 5) == .milliseconds(100))
    }

    @Test func `A jump of the clock counts as one interval`() {
        #expect(duration(isRunnable: true, milliseconds: 60_000) == .seconds(10))
    }

    @Test func `Idle threads and those that move on do not stand still`() {
        #expect(duration(isRunnable: false, milliseconds: 0) { _ in nil } == .zero)
        #expect(duration(isRunnable: true, milliseconds: 500) { UInt($0 / 10) } == .zero)
    }
}

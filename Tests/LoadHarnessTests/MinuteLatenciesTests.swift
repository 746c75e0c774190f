import Testing

@testable import LoadHarness

@Suite("Latency by minute")
struct MinuteLatenciesTests {
    @Test("A stall shows in its own minute only")
    func stall() {
        var minutes = MinuteLatencies()
        for second in 0..<240 where second / 60 != 1 {
            minutes.record((120..<123).contains(second) ? 90_000_000 : 2_000_000, at: second)
        }
        let milliseconds: [Double] = minutes.p99s.map { ($0 / 1000).rounded() }
        #expect(milliseconds == [2, 0, 90, 2])
    }
}

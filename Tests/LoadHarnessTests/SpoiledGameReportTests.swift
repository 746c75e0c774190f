import Testing

@testable import LoadHarness

@Suite struct SpoiledGameReportTests {
    private func failures(p99: Double = 200, planned: Int = 11, _ change: (inout SpoiledGameReport.Period) -> Void)
        -> [String]
    {
        var period = SpoiledGameReport.Period(residentBytes: [100 << 20])
        period.honest = ["scores": .init(sent: 1), "sign-ins": .init(sent: 1)]
        (period.spoilsports, period.neighbour) = (["reads": .init(sent: 1)], ["requests": .init(sent: 1)])
        period.neighbourMicroseconds.p99 = 100
        var (periods, latency) = (Array(repeating: period, count: 11), LatencySummary())
        change(&periods[10])
        latency.p99 = p99
        return SpoiledGameReport(periods, neighbour: latency, plannedRequests: planned).failures
    }

    @Test("A run passes at its limits, and each check fails beyond them")
    func verdict() {
        #expect(failures { $0.residentBytes = [104 << 20] }.isEmpty)
        #expect(
            failures { $0.residentBytes = [106 << 20] } == ["the memory of node 0 still grows: from 100 to 106 MiB"])
        #expect(
            failures { $0.honest["scores"]?.count("plan_limit") } == ["honest scores: 11 of 12 accepted, 1 plan_limit"])
        #expect(failures(p99: 201) { _ in } == ["the neighbour's p99 more than doubled"])
        #expect(failures(planned: 14) { _ in } == ["the spoilsports sent only 11 of 14 requests"])
    }
}

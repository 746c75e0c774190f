import Telemetry
import Testing

@Suite("Rates in health checks")
struct MissRateTests {
    /// The result after readings that are 5 s apart, with 100 more events each.
    private func percentage(after misses: [Double]) -> Int? {
        var (rate, total, result) = (MissRate(), 0.0, Int?.none)
        for (index, count) in ([0] + misses).enumerated() {
            total += count
            result = rate.percentage(after: (Double(index * 100), total), above: 6, at: .seconds(index * 5))
        }
        return result
    }

    @Test("Misses are reported while they continue")
    func lasting() {
        #expect(percentage(after: [50, 50]) == 50)
        #expect(percentage(after: [50, 50, 0, 0]) == nil)
    }

    @Test("A few misses, a low share and a short peak aren't reported")
    func harmless() {
        #expect(percentage(after: [9]) == nil)
        #expect(percentage(after: [5, 5, 5]) == nil)
        #expect(percentage(after: Array(repeating: 0, count: 11) + [50]) == nil)
    }

    @Test("Readings older than a minute don't count")
    func forgetting() { #expect(percentage(after: [100, 100] + Array(repeating: 10, count: 12)) == 10) }
}

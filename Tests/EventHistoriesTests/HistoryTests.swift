import EventHistories
import InMemoryPorts
import PortConformance
import Testing

struct HistoryTests {
    @Test(arguments: HistoryConformance.checks)
    func `A history in memory keeps the promises`(_ check: HistoryConformance.Check) async throws {
        try await check.run(on: InMemoryHistory())
    }
}

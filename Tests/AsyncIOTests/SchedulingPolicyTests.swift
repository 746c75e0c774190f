import AsyncIO
import Foundation
import Testing

@Suite("Scheduling policies", .timeLimit(.minutes(20)))
struct SchedulingPolicyTests {
    @Test("New threads get the policy, and their creator keeps its own", arguments: [SchedulingPolicy.normal, .batch])
    func inheritance(own: SchedulingPolicy) async {
        let (reports, report) = AsyncStream<(String, SchedulingPolicy?)>.makeStream()
        Thread.detachNewThread {
            own.apply()
            SchedulingPolicy.batch.apply(toThreadsOf: {
                Thread.detachNewThread { report.yield(("new", .current)) }
            })
            report.yield(("creator", .current))
        }
        for await (thread, policy) in reports.prefix(2) { #expect(policy == (thread == "new" ? .batch : own)) }
    }
}

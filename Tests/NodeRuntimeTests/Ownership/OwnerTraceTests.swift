import InMemoryPorts
import Leaderboards
import NodeCalls
import ShardModel
import StoragePorts
import Telemetry
import Testing

@Suite("Traces of records", .timeLimit(.minutes(20)))
struct OwnerTraceTests {
    @Test("An owner knows a record's trace before another node can read that record")
    func beforeTheAppend() async throws {
        let tracer = Tracer(.init(ratio: 0, slowSeconds: 1))
        tracer.install()
        let request = TraceContext(trace: 7, span: 1, isSampled: true)
        let place = ClusterPlace(shardCount: 1, lease: .seconds(3600))
        let member = place.member(1)
        try await place.run(member) {
            try await place.pass { await holder(of: .a, among: [member]) != nil }
            _ = try await member.node.create(.a, .points())
            let next = try #require(await place.records.tail(of: ShardID(0))).number + 1
            place.records.holdAppends()
            defer { place.records.releaseAppends() }
            let node = member.node
            let submission = Task { try await Tracer.$current.withValue(request) { try await node.add("ann") } }
            try await place.pass {
                tracer.operations.context(ofOperation: 0, record: next, shard: 0)?.trace == request.trace
            }
            place.records.releaseAppends()
            _ = try await submission.value
        }
    }
}

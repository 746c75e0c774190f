import AdminAPI
import AdminUseCases
import ControlPlane
import Leaderboards
import PortConformance
import Testing
import UseCases

@Suite("Quarantines that nodes report")
struct QuarantineReportsTests {
    private let store = InMemoryControlStore(database: InMemoryControlDatabase())
    private let shard = ShardID(3)
    private let now = Office.start

    private func reports(of node: UInt64) -> QuarantineReports {
        QuarantineReports(store, cluster: "test", node: node)
    }

    /// The reasons of the orders in force.
    private func reasons() async throws -> [String] { try await store.orders(of: "test").map(\.reason) }

    /// Returns the version of the lifted order.
    private func release() async throws -> Int64 {
        var order = try #require(try await store.orders(of: "test").first)
        order.state = .lifted
        let note = AuditNote(actor: "operator", action: "shard.release", target: "\(shard)", tenant: nil, detail: "")
        try await store.commit([.replace(.order(order))], note, at: now)
        return try #require(try await store.order(order.id)).version
    }

    @Test("A report from before a release doesn't undo it, and damage that is found after it counts")
    func overtaken() async throws {
        let (first, late) = (reports(of: 1), reports(of: 2))
        first.add(shard, reason: "first", after: nil)
        late.add(shard, reason: "late", after: nil)
        try await first.write(at: now)
        #expect(try await reasons() == ["first"])
        let release = try await release()

        try await late.write(at: now)
        #expect(try await reasons() == [])
        #expect(try await late.releases(whileQuarantined: []) == [shard: release])

        late.add(shard, reason: "still", after: release)
        try await late.write(at: now)
        #expect(try await reasons() == ["still"])
    }

    @Test("A node learns of a release whether it has read the order, written it, or found it there")
    func learned() async throws {
        let (writer, second, reader) = (reports(of: 1), reports(of: 2), reports(of: 3))
        for (node, reason) in [(writer, "first"), (second, "second")] {
            node.add(shard, reason: reason, after: nil)
            try await node.write(at: now)
        }
        #expect(try await reasons() == ["first"])
        #expect(try await reader.releases(whileQuarantined: [shard]) == [:])
        // Its list of orders is older than its own.
        #expect(try await writer.releases(whileQuarantined: []) == [:])
        let release = try await release()
        for node in [writer, second, reader] {
            #expect(try await node.releases(whileQuarantined: []) == [shard: release])
        }
    }
}

import Testing

@testable import NodeRuntime

@Suite("Looking up shards")
struct ShardLookupTests {
    @Test("A million lookups leave no chain of closures, whose release would overflow the stack")
    func lookups() {
        let table = ShardTable(configuredCount: 1)
        table.open([]) { _ in preconditionFailure("the table doesn't grow") }
        #expect((0..<1_000_000).allSatisfy { table.actor(at: $0) == nil })
        table.close()
    }
}

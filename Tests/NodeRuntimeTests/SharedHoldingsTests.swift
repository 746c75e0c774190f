import Leaderboards
import ShardModel
import Testing

@testable import NodeRuntime

@Suite("Holdings of other nodes")
struct SharedHoldingsTests {
    @Test("Only changes travel, and a new owner's counts replace the old ones")
    func changes() throws {
        let (owner, successor, reader) = (SharedHoldings(), SharedHoldings(), SharedHoldings())
        var cursor = HoldingsCursor.start
        func fetch(from node: SharedHoldings) throws -> [String] {
            let changes = try HoldingsChanges.decode(node.changes(after: cursor).encoded)
            reader.apply(changes)
            cursor = changes.cursor
            return changes.parts.flatMap(\.projects.keys).sorted()
        }
        func entries() -> Int { reader.shares(ofShard: 3).reduce(0) { $0 + $1.holdings.entries } }

        owner.publish([("a", Holdings(entries: 1)), ("b", Holdings(entries: 10))], ofShard: 3)
        #expect(try fetch(from: owner) == ["a", "b"])
        #expect(entries() == 11)
        owner.publish([("a", Holdings(entries: 1))], ofShard: 3)
        #expect(try fetch(from: owner) == ["b"])
        #expect(try fetch(from: owner).isEmpty)
        #expect(entries() == 1)
        successor.publish([("c", Holdings(entries: 100))], ofShard: 3)
        #expect(try fetch(from: successor) == ["c"])
        owner.publish(nil, ofShard: 3)
        #expect(try fetch(from: owner).isEmpty)
        #expect(entries() == 100)
    }

    @Test("Reports from before a division don't count moved keys twice")
    func division() {
        let (owner, reader) = (SharedHoldings(), SharedHoldings())
        owner.publish([("a", Holdings(entries: 1))], ofShard: 0)
        reader.apply(owner.changes(after: .start))
        #expect(!reader.beginCount(in: ShardLayout(2)))
        #expect(reader.isOutdated(by: ShardLayout(4)))
        #expect(reader.beginCount(in: ShardLayout(4)))
        #expect(reader.shares(ofShard: 0).isEmpty && !reader.isOutdated(by: ShardLayout(4)))
        let recounts = (0..<4).map { _ in reader.beginCount(in: ShardLayout(4)) }
        #expect(recounts == [false, false, false, true] && reader.shares(ofShard: 0).count == 1)
    }
}

import ClusterTopology
import Leaderboards
import ShardModel
import Testing

@testable import NodeRuntime

@Suite("Quota usage")
struct QuotaUsageTests {
    @Test("Only changes travel, and a new owner's counts replace the old ones")
    func changes() throws {
        let (owner, successor, reader) = (QuotaUsage(nil), QuotaUsage(nil), QuotaUsage(nil))
        var cursor = HoldingsCursor.start
        func fetch(from node: QuotaUsage) throws -> [String] {
            let changes = try HoldingsChanges.decode(node.changes(after: cursor).encoded)
            reader.apply(changes)
            cursor = changes.cursor
            return changes.parts.flatMap(\.projects.keys).sorted()
        }
        func entries() -> Int { reader.received(ofShard: 3).reduce(0) { $0 + $1.holdings.entries } }

        owner.count([("a", Holdings(entries: 1)), ("b", Holdings(entries: 10))], of: 3, isOwned: true)
        #expect(try fetch(from: owner) == ["a", "b"])
        #expect(entries() == 11)
        owner.count([("a", Holdings(entries: 1))], of: 3, isOwned: true)
        #expect(try fetch(from: owner) == ["b"])
        #expect(try fetch(from: owner).isEmpty)
        #expect(entries() == 1)
        successor.count([("c", Holdings(entries: 100))], of: 3, isOwned: true)
        #expect(try fetch(from: successor) == ["c"])
        owner.count([], of: 3, isOwned: false)
        #expect(try fetch(from: owner).isEmpty)
        #expect(entries() == 100)
    }

    @Test("A reservation counts in all shards, and lapses if it isn't used")
    func reservations() {
        let usage = QuotaUsage(nil)
        usage.count([("a", Holdings(leaderboards: 1))], of: 0, isOwned: true)
        #expect(usage.reserve(leaderboards: 1, of: "a", in: 1, limit: 2))
        #expect(!usage.reserve(leaderboards: 2, of: "a", in: 0, limit: 2))
        usage.count([], of: 1, isOwned: true)
        #expect(usage.reserve(leaderboards: 2, of: "a", in: 0, limit: 2))
    }

    @Test("A node announces its part of what is left, so one node fills a quota with few announcements")
    func announcements() {
        var announcements = Announcements()
        announcements.peerCount = 1
        announcements.setLimits(PlanLimits(entriesMax: 64), of: "a")
        var announced: [Int] = []
        for used in 1...70 where announcements.note(Holdings(entries: 1), of: "a", used: Holdings(entries: used)) {
            let projects = announcements.begin()
            #expect(projects == ["a"] && announcements.holdsBack("a") && !announcements.holdsBack("b"))
            if !announcements.end() { announced.append(used) }
        }
        #expect(announced == [32, 48, 56, 60, 62, 63, 64])
    }

    @Test("An announcement outranks older counts for a while")
    func floors() {
        let (owner, reader) = (QuotaUsage(nil), QuotaUsage(nil))
        owner.count([("a", Holdings(leaderboards: 2))], of: 0, isOwned: true)
        reader.hear(owner.ownHoldings(of: ["a"]))
        let admitted = (0..<4).map { _ in
            reader.count([], of: 0, isOwned: false)
            return reader.reserve(leaderboards: 1, of: "a", in: 1, limit: 2)
        }
        #expect(admitted == [false, false, false, true])
    }

    @Test("Reports from before a division don't count moved keys twice")
    func division() {
        let (owner, reader) = (QuotaUsage(nil), QuotaUsage(nil))
        owner.count([("a", Holdings(entries: 1))], of: 0, isOwned: true)
        reader.apply(owner.changes(after: .start))
        let stamp = UsageStamp(memory: ObjectIdentifier(reader), record: 0, stepCount: 0, isLent: false, role: .vacant)
        func recounts(among count: Int) -> Bool { reader.beginCount(in: ShardLayout(count), at: [stamp]) == [0] }
        #expect(recounts(among: 2))
        #expect(!recounts(among: 2))
        #expect(reader.isOutdated(by: ShardLayout(4)))
        #expect(recounts(among: 4))
        #expect(reader.received(ofShard: 0).isEmpty && !reader.isOutdated(by: ShardLayout(4)))
        let later = (0..<4).map { _ in recounts(among: 4) }
        #expect(later == [false, false, false, true] && reader.received(ofShard: 0).count == 1)
    }
}

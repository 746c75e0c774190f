import Leaderboards
import ShardEngine
import ShardModel
import TestSupport
import Testing

/// The list of keys compared with a sorted array.
@Suite("Listing keys")
struct ListingTests {
    @Test(
        "Pages in either order match a sorted list, whatever changes in between",
        arguments: 1...12 as ClosedRange<UInt64>)
    func pages(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let harness = ShardHarness(at: Examples.start)
        let projects = ["a", "b", "long-name-of-a-project"]
        var twin: Set<LeaderboardKey> = []
        for step in 0..<600 {
            let key = LeaderboardKey(
                project: random.pick(projects), id: "board-\(random.below(step < 400 ? 300 : 40))é")
            if twin.contains(key) {
                #expect(harness.delete(key) == nil)
                twin.remove(key)
            } else {
                #expect(harness.create(key, LeaderboardDefinition(columns: [Examples.column()])).refusal == nil)
                twin.insert(key)
            }
            harness.commit()
            guard step % 10 == 0 else { continue }
            let project = random.pick(projects)
            let mine = twin.filter { $0.project == project }
            #expect(harness.shard.keyCounts(of: project, at: harness.now).total == mine.count)
            let some = mine.sorted().first ?? key
            for place in [
                KeyPlace.behind(id: nil), .behind(id: some.id), .behind(id: "board-2"), .hash(0), .hash(key.scanPlace),
            ] {
                let count = random.below(20)
                #expect(
                    harness.shard.keys(of: project, from: place, countMax: count, at: harness.now)
                        == place.page(of: mine, countMax: count), "seed \(seed), step \(step)")
            }
        }
        #expect(harness.shard.keys(of: "a", at: harness.now) == twin.filter { $0.project == "a" }.sorted())
        #expect(try harness.replayed().keys(of: "b", at: harness.now) == twin.filter { $0.project == "b" }.sorted())
        for key in twin { #expect(harness.delete(key) == nil) }
        #expect(projects.allSatisfy { harness.shard.keyCounts(of: $0, at: harness.now).total == 0 })
    }

    @Test("A key's position in a scan never changes, because clients hold it as a cursor")
    func cursor() {
        #expect(LeaderboardKey(project: "p", id: "a").scanPlace == LeaderboardKey(project: "q", id: "a").scanPlace)
        #expect(LeaderboardKey(project: "p", id: "weekly").scanPlace == 3_633_075_282_018_477)
    }

    @Test("Expired sets are neither listed nor counted, even before they are deleted")
    func expired() throws {
        let harness = ShardHarness(at: Examples.start)
        for id in ["a", "b", "c"] {
            let key = LeaderboardKey(project: "p", id: id)
            let deadline = harness.now.advanced(by: .seconds(1))
            _ = harness.command { shard, record in
                var set: SortedSet?
                _ = Array("m".utf8).withUnsafeBytes { member in
                    try? shard.set(member, to: 1, in: &set, of: key, seed: 1, into: &record)
                }
                if id == "b" { shard.keyspace.setDeadline(deadline, of: set!, into: &record) }
            }
        }
        harness.commit()
        harness.now = harness.now.advanced(by: .seconds(2))
        let place = KeyPlace.behind(id: "a")
        #expect(harness.shard.keys(of: "p", from: place, countMax: 1, at: harness.now).map(\.id) == ["c"])
        #expect(harness.shard.keyCounts(of: "p", at: harness.now).total == 2)
    }
}

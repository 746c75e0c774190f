import Leaderboards
import ShardEngine
import ShardModel
import TestSupport
import Testing

@Suite("Layouts with dedicated shards")
struct DedicationLayoutTests {
    @Test(
        "In any series of separations and reshardings, keys go only from a parent to its children",
        arguments: 1...8 as ClosedRange<UInt64>)
    func series(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let keys = (0..<90).map { LeaderboardKey(project: "p\($0 % 6)", id: "\($0)") }
        var last = ShardLayout(1 + random.below(3))
        for round in 0..<5 {
            let start =
                random.chance(2)
                ? last.separating("p\(round)") : ShardLayout(from: last.to, to: last.to * 2, last.dedications)!
            for count in 0...start.parentCount {
                let next = try #require(
                    ShardLayout(from: start.from, to: start.to, dividedCount: count, start.dedications))
                #expect(last < next && ShardLayout(number: next.number, next.dedications) == next)
                let strays = keys.filter { key in
                    let (old, new) = (last.shard(of: key), next.shard(of: key))
                    let isInTurn = old == new || old == last.nextParent && last.children(of: old).contains(new)
                    return !isInTurn || next.modulus(of: new) == nil || !next.shard(new, serves: key.project)
                }
                #expect(strays == [])
                last = next
            }
            let dedications = last.dedications
            #expect(
                keys.allSatisfy {
                    dedications.position(of: last.shard(of: $0)).section == dedications.section(of: $0.project)
                })
        }
    }

    @Test("The first shard takes only one of two orders that were made for the same layout")
    func rivals() throws {
        let first = ShardHarness(at: RandomDefinitions.start, id: ShardID(0))
        let (taken, rival) = (ShardLayout(1).separating("p"), ShardLayout(1).separating("q"))
        for stage in [Division.Stage.planned, .divided, .done] {
            #expect(try first.move(.divide(Division(taken, stage))))
            #expect(try !first.move(.divide(Division(rival, .planned))))
            #expect(try !first.move(.divide(Division(rival.completed, .revised))))
            #expect(try !first.move(.divide(Division(ShardLayout(from: 1, to: 2)!, .planned))))
        }
        #expect(try first.move(.divide(Division(taken.completed.separating("q"), .planned))))
    }

    @Test("The numbers of projects and shards are bounded")
    func limits() {
        let dedications = ShardLayout(2048).separating("p").dedications
        #expect(ShardLayout(from: 2048, to: 4096, dedications) == nil)
        var all = dedications.all
        all[0].projects = Set((0...Dedications.projectCountMax).map(String.init))
        #expect(dedications.revised(to: all) == nil)
    }
}

extension ShardLayout {
    func separating(_ project: String) -> ShardLayout {
        let added = Dedications.Dedication(tenant: "t", pool: "n", modulus: to, projects: [project])
        return ShardLayout(from: to, to: to, dedications.revised(to: dedications.all + [added])!)!
    }
}

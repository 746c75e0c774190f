import ClusterTopology
import Foundation
import GossipSimulation
import Leaderboards
import TestSupport
import Testing

/// Gossip and `ShardWatch` together: node 0 owns a shard, nodes 1 and 2 follow it. Runs 100 seeds, or as many as `LAUREL_SEEDS` says.
@Suite("Fail-over, simulated")
struct FailoverTests {
    private static let seeds = UInt64(ProcessInfo.processInfo.environment["LAUREL_SEEDS"] ?? "") ?? 100

    private struct Run {
        var gossip: Simulation
        private var watch: ShardWatch
        private let lease: DeclaredLease?
        private static let terms = LeaseTerms(duration: .milliseconds(800))

        /// With an even seed the owner has just appended. Otherwise its lease is long over, and only gossip protects it.
        init(seed: UInt64, isWatched: Bool = true, declaredBy incarnation: UInt64 = 1) {
            gossip = Simulation(3 + Int(seed % 5), seed: seed, conditions: Conditions(lostPerMille: 10))
            if isWatched { for follower in [1, 2] { gossip.handle(.watch([Simulation.id(0)]), follower) } }
            gossip.run(for: .milliseconds(1000 + seed * 37 % 1000))
            lease = DeclaredLease(Self.terms, incarnation: incarnation)
            let appended = seed.isMultiple(of: 2) ? gossip.now - .start : .seconds(-60)
            watch = ShardWatch(terms: Self.terms, at: appended, spread: 1)
            watch.saw(
                LastWord(position: LogPosition(1), epoch: 1, number: 1, node: Simulation.id(0), incarnation: 1),
                at: appended, spread: 1)
        }

        /// How long it takes until node 1 claims. It looks ten times a second, as a keeper does.
        mutating func claim(within time: Duration) -> Duration? {
            gossip.run(atMost: time, step: .milliseconds(100)) { [watch, lease] gossip in
                let own = gossip.nodes[1].membership
                let surroundings = ShardWatch.Surroundings(
                    me: own.id, incarnation: 1, target: own.id, follows: true, lease: lease
                ) {
                    own.member($0).map(own.standing(of:)) ?? .gone
                }
                return watch.step(as: .follower, among: surroundings, at: gossip.now - .start)
                    == .claim(after: LogPosition(1))
            }
        }
    }

    @Test("A pause of half a second moves no shard, and a death moves it within a second")
    func pauseAndDeath() {
        for seed in 1...Self.seeds {
            var (paused, dead) = (Run(seed: seed), Run(seed: seed))
            paused.gossip.pause(0, for: .milliseconds(500))
            #expect(paused.claim(within: .seconds(2)) == nil, "seed \(seed)")
            dead.gossip.crash(0)
            #expect(dead.claim(within: .seconds(1)) != nil, "seed \(seed)")
        }
    }

    @Test("A fail-over is expected before it is due, and no longer once the owner answers")
    func expected() {
        var run = Run(seed: 1)
        #expect(!run.gossip.nodes[1].membership.expectsFailover)
        run.gossip.pause(0, for: .milliseconds(750))
        #expect(run.claim(within: .milliseconds(700)) == nil)
        #expect(run.gossip.nodes[1].membership.expectsFailover)
        run.gossip.run(for: .milliseconds(500))
        #expect(!run.gossip.nodes[1].membership.expectsFailover)
    }

    @Test("A node that can't reach the log counts as cut off only while it answers")
    func cutOff() {
        var run = Run(seed: 1)
        let description = run.gossip.nodes[1].membership.member(Simulation.id(0))!.description
        run.gossip.handle(.describe(description.with(reachesLog: false)), 0)
        run.gossip.run(for: .seconds(2))
        #expect(run.gossip.nodes[1].membership.cutOff.map(\.id) == [Simulation.id(0)])
        run.gossip.crash(0)
        run.gossip.run(for: .seconds(1))
        #expect(run.gossip.nodes[1].membership.cutOff.isEmpty)
    }

    @Test("Canary: probes alone often take longer")
    func unwatched() {
        let lateCount = (1...40 as ClosedRange<UInt64>).count { seed in
            var run = Run(seed: seed, isWatched: false)
            run.gossip.crash(0)
            return run.claim(within: .seconds(1)) == nil
        }
        #expect(lateCount > 4)
    }

    @Test(
        "Neither a pause of the follower nor a broken way between the two makes the owner silent",
        arguments: 1...10 as ClosedRange<UInt64>)
    func blameless(seed: UInt64) {
        var run = Run(seed: seed)
        run.gossip.pause(1, for: .seconds(2))
        #expect(run.claim(within: .seconds(4)) == nil)
        run.gossip.cut = [Link(from: 0, to: 1), Link(from: 1, to: 0)]
        #expect(run.claim(within: .seconds(5)) == nil)
    }

    @Test("The short lease of another process of the node doesn't count")
    func otherProcess() throws {
        var run = Run(seed: 2, declaredBy: 7)
        run.gossip.crash(0)
        let time = run.claim(within: .seconds(5))
        #expect(try #require(time) > LeaseTerms().duration)
    }
}

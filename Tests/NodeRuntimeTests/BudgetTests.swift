import ClusterTopology
import Leaderboards
import NodeCalls
import ShardEngine
import ShardModel
import Synchronization
import Testing

@testable import NodeRuntime

/// What a project may have counts over all shards of a node.
@Suite("Budgets of a node", .timeLimit(.minutes(20)))
struct BudgetTests {
    /// Plans that a test changes.
    final class Plans: ProjectLimits {
        private let plans = Mutex<[String: PlanLimits]>([:])
        let asked = Mutex<Set<String>>([])

        var revision: UInt64 { UInt64(truncatingIfNeeded: plans.withLock { $0.hashValue }) }

        func set(_ limits: PlanLimits, of project: String) { plans.withLock { $0[project] = limits } }

        func limits(of project: String) -> PlanLimits {
            asked.withLock { _ = $0.insert(project) }
            return plans.withLock { $0[project] } ?? PlanLimits()
        }
    }

    @Test("a count covers no project on an idle node, those of one shard after a score, and all after a plan change")
    func idle() async throws {
        let place = NodePlace(shardCount: 8)
        let plans = Plans()
        place.limits = plans
        let keys = (0..<40).map { LeaderboardKey(project: "p\($0)", id: "a") }
        try await place.run { node async throws in
            func counted() async -> Set<String> {
                await place.pass()
                return plans.asked.withLock { exchange(&$0, with: []) }
            }
            for key in keys { _ = try await node.create(key, .points()) }
            #expect(await counted().count == 40)
            #expect(await counted().isEmpty)
            try await node.add("ann", to: keys[0])
            let some = await counted()
            #expect(some.contains("p0") && some.count < 20)
            plans.set(PlanLimits(entriesMax: 1), of: "p1")
            #expect(await counted().count == 40)
        }
    }

    @Test("what is in all shards counts, with the next count or after a restart, and other projects are not concerned")
    func shards() async throws {
        let place = NodePlace(shardCount: 3)
        let plans = Plans()
        place.limits = plans
        plans.set(PlanLimits(entriesMax: 6), of: "p")
        let keys = LeaderboardKey.spread(over: 3)
        let refused = SubmissionOutcome.Status.refused(.planLimit(what: "entries", limit: 6))
        try await place.run { node async throws in
            for key in keys {
                _ = try await node.create(key, .points())
                try await node.add("ann", "bob", to: key)
            }
            await place.pass()
            for key in keys { #expect(try await node.add("cid", to: key).status == refused) }
            #expect(try await node.add("ann", to: keys[0]).status == .accepted)
            let other = LeaderboardKey(project: "q", id: "a")
            _ = try await node.create(other, .points())
            #expect(try await node.add("cid", to: other).status == .accepted)
            _ = try await node.removeEntry(keys[0], user: Array("ann".utf8))
            await place.pass()
            #expect(try await node.add("cid", to: keys[1]).status == .accepted)
        }
        try await place.run { node async throws in
            #expect(try await node.add("dan", to: keys[0]).status == refused, "before anything was counted anew")
            plans.set(PlanLimits(entriesMax: 7), of: "p")
            await place.pass()
            #expect(try await node.add("dan", to: keys[0]).status == .accepted)
        }
        #expect(await place.verify() == [])
    }

    @Test("leaderboards in other shards count at once, and so does their deletion")
    func burst() async throws {
        let place = NodePlace(shardCount: 3)
        let plans = Plans()
        place.limits = plans
        plans.set(PlanLimits(leaderboardsMax: 2), of: "p")
        let keys = LeaderboardKey.spread(over: 3)
        try await place.run { node async throws in
            for key in keys.prefix(2) { _ = try await node.create(key, .points()) }
            #expect(
                await problem { try await node.create(keys[2], .points()) }
                    == .refused(.planLimit(what: "leaderboards", limit: 2)))
            _ = try await node.delete(keys[0])
            _ = try await node.create(keys[2], .points())
        }
    }

    @Test(
        "entries and bytes in other shards count before the next count",
        arguments: [PlanLimits(entriesMax: 50), PlanLimits(storedBytesMax: 5000)])
    func entryBurst(limits: PlanLimits) async throws {
        let place = NodePlace(shardCount: 8)
        let plans = Plans()
        place.limits = plans
        plans.set(limits, of: "p")
        try await place.run { node async throws in
            for key in LeaderboardKey.spread(over: 8) { #expect(await node.start(.enterMany(40), key).end() == nil) }
            let holdings = try await node.usage(of: "p").value.holdings
            if let limit = limits.entriesMax { #expect(holdings.entries == limit) }
            if let limit = limits.storedBytesMax { #expect((limit / 2...limit).contains(holdings.storedBytes)) }
        }
    }

    @Test("a follower's shard keeps counting while a thread applies its records")
    func lent() async throws {
        let place = ClusterPlace(shardCount: 1)
        let (owner, follower) = (place.member(1), place.member(2, limits: Plans()))
        owner.membership.believe(alive: [1])
        follower.membership.believe(alive: [1, 2])
        let environment = follower.node.environment
        try await place.run(owner, follower) {
            try await place.pass { (await problem { try await owner.node.create(.a, .points()) }) == nil }
            try await owner.node.add("ann")
            try await place.pass { environment.quotas.budget(of: "p")?.used.entries == 1 }
            await environment.table.all[0].borrow()
            await place.pass(.seconds(3))
            #expect(environment.quotas.budget(of: "p")?.used.entries == 1)
            await environment.table.all[0].endLending()
        }
    }

    @Test("one project's reads can't take all places while a follower's shard is lent")
    func lentWaiters() async throws {
        let place = ClusterPlace(shardCount: 1)
        let (owner, follower) = (place.member(1), place.member(2, limits: Plans()))
        owner.membership.believe(alive: [1])
        follower.membership.believe(alive: [1, 2])
        let environment = follower.node.environment
        try await place.run(owner, follower) {
            try await place.pass { (await problem { try await owner.node.create(.a, .points()) }) == nil }
            try await owner.node.add("ann")
            try await place.pass { environment.quotas.budget(of: "p")?.used.entries == 1 }
            let shard = environment.table.all[0]
            await shard.borrow()
            await withTaskGroup(of: ServiceError?.self) { group in
                for _ in 0...environment.configuration.waitersMax / 2 {
                    group.addTask { await problem { try await shard.waitForReturn(for: "p") } }
                }
                #expect(await group.next() == .overloaded(retryAfter: 1))
                #expect(await shard.lentShares.admits(for: "q"))
                await shard.endLending()
                for await error in group { #expect(error == nil) }
            }
            #expect(await shard.lentShares.total == 0)
        }
    }

    @Test("a project that begins is held to its plan at once, and over HTTP and Redis alike")
    func beginning() async throws {
        let place = NodePlace()
        let plans = Plans()
        place.limits = plans
        plans.set(PlanLimits(leaderboardsMax: 1), of: "p")
        try await place.run { node async throws in
            _ = try await node.create(.a, .points())
            #expect(
                await problem { try await node.create(.b, .points()) }
                    == .refused(.planLimit(what: "leaderboards", limit: 1)))
            #expect(await node.start(.enter("ann"), .b).end() == nil)
            #expect(try await node.usage(of: "p").value.holdings.leaderboards == 1)
        }
    }
}

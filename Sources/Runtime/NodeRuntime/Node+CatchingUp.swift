internal import ClusterTopology
internal import Leaderboards
package import NodeCalls
internal import ShardEngine
package import ShardModel

/// The rounds of a node's own loops.
struct NodeRounds: Sendable {
    let dueWork = JobRounds()
    /// Counts quotas, takes checkpoints and cuts a standalone node's log.
    let upkeep = JobRounds()
    let feed = JobRounds()
    let placement = JobRounds()
    let truncation = JobRounds()
}

extension Node {
    package var layout: ShardLayout { environment.table.layout }

    /// Nil unless the node serves.
    package func ownedShards() async -> Set<Int>? {
        guard let shards = try? shards() else { return nil }
        return Set(await shards.matching { $0.role == .owner }.map { Int($0.id.number) })
    }

    /// The due work that the shards of this node have now.
    package func pendingDueWork(of projects: Set<String>?) async -> [PendingWork] {
        await environment.table.all.pendingWork(of: projects)
    }

    package func addJobs(to jobs: NodeJobs) {
        let rounds = environment.rounds
        jobs.add("due work", rounds.dueWork, to: .dueWork) { _ in true }
        for step in [CatchUpStep.counting, .limiting] {
            jobs.add("counting quotas", to: step) { _ in
                // What it leaves are checkpoints, which have a step of their own.
                _ = try await rounds.upkeep.next(hurrying: true)
                return []
            }
        }
        jobs.add("checkpoints", rounds.upkeep, to: .checkpoints)
        if cluster != nil {
            // Its steps are timed against leases, and come ten times a second.
            jobs.add("placement", to: .placement) { _ in try await rounds.placement.next(hurrying: false) }
            jobs.add("cutting the log", rounds.truncation, to: .checkpoints)
        }
        guard feed != nil else { return }
        jobs.add("syncing the log", to: .feed, for: { _ in true }) { [self] project in
            try await awaitLog(of: project)
            return []
        }
        // A round reads a shared log at least as far as it went in the round before.
        for _ in 0..<(cluster == nil ? 1 : 2) { jobs.add("the feed", rounds.feed, to: .feed) { _ in true } }
    }

    /// The feed reads only what is durable. Due work and relaxed writes don't wait for that.
    private func awaitLog(of project: String?) async throws {
        let (all, layout) = (environment.table.all, layout)
        var shards = all.filter { shard in project.map { layout.shard(Int(shard.id.number), serves: $0) } ?? true }
        let newest = await all.inspect { $0.commits.newest }
        while true {
            shards = await shards.matching {
                $0.role == .owner && $0.commits.durable < min(newest[Int($0.id.number)], $0.commits.newest)
            }
            if shards.isEmpty { return }
            try await clock.sleep(for: .milliseconds(10))
        }
    }
}

extension [ShardActor] {
    /// The due work of the shards that this node owns.
    ///
    /// - Parameter projects: those that somebody waits for, or nil for all. The result may name others too.
    func pendingWork(of projects: Set<String>?) async -> [PendingWork] {
        await inspect { $0.pendingWork(of: projects) }.flatMap(\.self)
    }
}

extension ShardActor {
    fileprivate func pendingWork(of awaited: Set<String>?) -> [PendingWork] {
        guard role == .owner, modulus != nil else { return [] }
        guard mayDoOwnWork, !state.isLent else { return [PendingWork(shard: id, "it doesn't take writes")] }
        // A season that a request has just ended is over a millisecond later.
        let now = environment.clock.now().advanced(by: .milliseconds(2))
        let projects = shard.projectsWithDueWork(at: now).union(leaderSearches.keys)
            .union(shard.projectsWithRestingChecks(among: awaited, at: now))
        let own = projects.map { PendingWork(project: $0, "a leaderboard has work left") }
        return own
            + (hasOtherDueWork ? [PendingWork("shard \(id)", "it is freeing expired data", for: .noProject)] : [])
    }
}

import ControlPlane
import Leaderboards
import NodeCalls
import ShardModel
import Tenancy

// A shard learns of other nodes' new leaderboards only after a few seconds. So in a cluster, the creations of a project
// with a quota take turns, and each counts the leaderboards first.
extension LeaderboardActions {
    /// Longer than a dead node keeps its turn.
    private static let turnTimeout = Duration.seconds(20)

    func createWithinQuota(_ key: LeaderboardKey, _ definition: LeaderboardDefinition, in project: ProjectID)
        async throws -> Positioned<LeaderboardDescription>
    {
        guard let limit = gatekeeper.clusterLeaderboardsMax(of: project) else {
            return try await service.create(key, definition)
        }
        let turn = try await waitForTurn(in: project)
        defer { withExtendedLifetime(turn) {} }
        // While another shard is down, the shard's own check has to do. It also reports an ID that is taken.
        if let usage = try? await (service as? any UsageService)?.usage(of: key.project),
            usage.value.holdings.leaderboards >= limit, (try? await service.describe(key)) == nil
        {
            throw ServiceError.refused(.planLimit(what: "leaderboards", limit: limit))
        }
        return try await service.create(key, definition)
    }

    private func waitForTurn(in project: ProjectID) async throws -> LimitSlot {
        let deadline = ContinuousClock.now + Self.turnTimeout
        while ContinuousClock.now < deadline {
            if let turn = await gatekeeper.creationSlot(of: project) { return turn }
            try await Task.sleep(for: .milliseconds(Int.random(in: 10...100)))
        }
        throw ServiceError.overloaded(retryAfter: 1)
    }
}

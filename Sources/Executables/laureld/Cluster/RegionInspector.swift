import Clustering
import Leaderboards
import NodeCalls
import NodeLink
import NodeRuntime
import Routing
import ShardModel

/// Reports the state of the regions as this node sees it.
struct RegionInspector: RegionInspection {
    let routing: RegionRouting
    let gateways: RegionGateways
    let watcher: RegionsWatcher
    let mirrors: OpenMirrors
    let mover: HomeMover

    func regions() async -> RegionsSight {
        RegionsSight(
            me: routing.me, map: watcher.map, newestElsewhere: routing.newestElsewhere, refusal: watcher.refusal,
            gateways: gateways.sights(), moves: routing.moved.all)
    }

    func mirror(of region: String, askingLogs: Bool) async -> MirrorSight? {
        await mirrors.nodes[region]?.mirrorSight(askingLogs: askingLogs)
    }

    func move(_ key: LeaderboardKey, to region: String) async throws(ServiceError) -> HomeMove? {
        try await mover.move(key, to: region)
    }

    func promote(_ region: String, acceptsLoss: Bool, dryRun: Bool) async throws -> PromotionProgress? {
        guard let logs = mirrors.logs[region] else { return nil }
        return try await Promotion(logs, clock: SystemClock()).advance(acceptsLoss: acceptsLoss, dryRun: dryRun)
    }
}

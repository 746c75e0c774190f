import Leaderboards
package import NodeCalls
import ShardModel

extension LeaderboardActions {
    /// Gives a player bonus or penalty points in the standings.
    package func adjust(_ request: AdjustmentRequest, by principal: Principal) async throws -> Positioned<
        AdjustmentRequest.Answer
    > {
        let id = try principal.authorize(request.key.id).id
        guard service.clusterSupports(revision: 4) else { throw ServiceError.refused(.objection(.olderNodes)) }
        return try await audited(
            "standings.adjust", id, player: request.adjustment.user, by: principal,
            detail: request.adjustment.auditText(isForced: request.isForced), if: { $0.value.isChange },
            change: { try await service.apply(request) })
    }

    package func removeAdjustment(_ adjustment: UInt64, isForced: Bool, from id: String, by principal: Principal)
        async throws
    {
        let request = AdjustmentRemoval(try principal.authorize(id), id: adjustment, isForced: isForced)
        guard service.clusterSupports(revision: 4) else { throw ServiceError.refused(.objection(.unknownAdjustment)) }
        let removed = try await service.apply(request).value
        _ = try await audited(
            "standings.remove-adjustment", id, player: removed.user, by: principal,
            detail: removed.auditText(isForced: isForced),
            change: {})
    }
}

extension Adjustment {
    /// Without the reason, which may describe the player and must go when they are erased.
    fileprivate func auditText(isForced: Bool) -> String {
        "\(points > 0 ? "+" : "")\(Thousandths.value(points).auditText)\(isForced ? ", also in ended seasons" : "")"
    }
}

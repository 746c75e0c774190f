import ControlPlane
import Formats
import NodeCalls
package import ShardModel
package import UseCases

extension Administration {
    /// Has the cluster divide its shards, unless it does or has done so. Returns how far it is.
    package func divide(into count: Int, dryRun: Bool, _ call: AdminCall) async throws -> ShardLayout {
        let state = try await state(call)
        let inspection = try inspection(call)
        let current = await inspection.newestLayout()
        if current.to == count, !current.isSeparating { return current }
        try current.checkAtRest()
        try current.checkRoom(for: count * current.dedications.sectionCount)
        guard let layout = ShardLayout(from: current.to, to: count, current.dedications) else {
            throw AdminProblem(
                .notPossible,
                "\(count) isn't a multiple of the \(current.to) shards that there are. For any other number, restore a backup with --shards."
            )
        }
        try state.checkNoQuarantine()
        if dryRun { return layout }
        try await askingNode { try await inspection.divide(layout) }
        try await audit(call, "shard.divide", "\(current.to) shards", detail: "into \(count)")
        return layout
    }

    /// Notes what was done outside of the control database.
    func audit(_ call: AdminCall, _ action: String, _ target: String, tenant: TenantID? = nil, detail: String)
        async throws
    {
        let note = note(call, action, target, tenant: tenant, detail: detail)
        _ = try await changing { try await store.commit([], note, at: clock()) }
    }
}

extension ShardLayout {
    func checkAtRest() throws(AdminProblem) {
        guard isDividing else { return }
        let activity = isSeparating ? "A tenant is moving to its own shards" : "The shards are being divided into \(to)"
        throw AdminProblem(.notPossible, "\(activity). Wait until that is done.")
    }

    func checkRoom(for total: Int) throws(AdminProblem) {
        guard total > Self.shardCountMax else { return }
        throw AdminProblem(
            .notPossible,
            "With those of dedicated tenants, the cluster would have \(total) shards. The limit is \(Self.shardCountMax)."
        )
    }
}

extension ClusterState {
    func checkNoQuarantine() throws(AdminProblem) {
        guard let shard = shards.first(where: { $0.quarantine != nil }) else { return }
        throw AdminProblem(.notPossible, "Shard \(shard.id) is quarantined, and would hold the division up.")
    }
}

import ControlPlane
import HTTPConventions
import NodeCalls
package import ShardModel

extension Administration {
    /// Has the cluster divide its shards, unless it does or has done so. Returns how far it is.
    package func divide(into count: Int, dryRun: Bool, _ call: AdminCall) async throws -> ShardLayout {
        let state = try await state(call)
        let inspection = try inspection(call)
        let current = inspection.layout
        if current.to == count { return current }
        guard !current.isDividing else {
            throw AdminProblem(
                .notPossible, "The shards are being divided into \(current.to). Wait until that is done.")
        }
        guard let layout = ShardLayout(from: current.to, to: count) else {
            throw AdminProblem(
                .notPossible,
                "\(count) isn't a multiple of the \(current.to) shards that there are. For any other number, restore a backup with --shards."
            )
        }
        if let shard = state.shards.first(where: { $0.quarantine != nil }) {
            throw AdminProblem(.notPossible, "Shard \(shard.id) is quarantined, and would hold the division up.")
        }
        if dryRun { return layout }
        do throws(ServiceError) { try await inspection.divide(layout) } catch { throw AdminProblem(error) }
        try await audit(call, "shard.divide", "\(current.to) shards", detail: "into \(count)")
        return layout
    }

    /// Notes what was done outside of the control database.
    func audit(_ call: AdminCall, _ action: String, _ target: String, detail: String) async throws {
        do { try await store.commit([], note(call, action, target, detail: detail), at: clock()) } catch {
            throw AdminProblem(error, whileChanging: true)
        }
    }
}

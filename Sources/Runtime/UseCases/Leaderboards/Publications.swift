package import ControlPlane
import Leaderboards
import NodeCalls
import ShardModel
package import Tenancy

/// Where public pages are stored. They name leaderboards by id, so a page must go with its leaderboard, or it would
/// publish the next one with that id.
package struct Publications: Sendable {
    fileprivate let store: any ControlStore
    fileprivate let directory: AccessDirectory

    package init(store: any ControlStore, directory: AccessDirectory) {
        self.store = store
        self.directory = directory
    }
}

extension LeaderboardActions {
    /// Removes the public pages of a leaderboard that is about to be deleted. Afterwards, a failure couldn't be retried.
    func unpublish(_ key: LeaderboardKey, ifVersion version: UInt32?, by principal: Principal) async throws {
        guard let publications, publications.directory.publishes(key.id, in: principal.project) else { return }
        let definition = try await service.describe(key).value.definition
        // Sorted sets come and go with their entries. With another version, the deletion will be refused.
        guard !definition.isPlainSet, version ?? definition.version == definition.version else { return }
        let note = AuditNote(
            actor: principal.actor, action: "project.configure", target: key.project, tenant: principal.tenant,
            requestID: principal.requestID, detail: "public_boards")
        do {
            guard var project = try await publications.store.project(principal.project) else { return }
            project.settings.publicBoards.removeAll { $0.leaderboard == key.id }
            _ = try await publications.store.commit([.replace(.project(project))], note, at: clock.now())
            try await publications.directory.refresh()
        } catch {
            throw ServiceError.unavailable("the leaderboard's public page can't be removed now", retryAfter: 1)
        }
    }
}

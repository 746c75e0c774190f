package import ControlPlane
package import EventHistories
package import Leaderboards
package import Logging
package import NodeCalls
import ShardModel

/// Removes the data of projects and tenants that were deleted at least `delay` ago.
///
/// Only a record that says "deleted" starts a purge, never a missing one. The purge first rewrites that record, and so
/// fails if it has changed since. The audit entry of the record's revision says how far the purge is.
package struct Purger: Sendable {
    private enum Stage: String {
        case started, finished
    }

    private static let pageCount = 1000

    private let store: any RetentionStore
    private let history: (any PurgeableHistory)?
    private let service: any LeaderboardService & UsageService
    private let delay: Duration
    private let clock: any NodeClock = SystemClock()
    private let bulkhead: Bulkhead

    package init(
        _ store: any RetentionStore, history: (any PurgeableHistory)?,
        of service: any LeaderboardService & UsageService, after delay: Duration, logger: Logger
    ) {
        (self.store, self.history, self.service, self.delay) = (store, history, service, delay)
        bulkhead = Bulkhead("purging", logger: logger)
    }

    package var interval: Duration { min(max(delay, .seconds(1)), .seconds(60)) }

    package func purge(at now: Timestamp, in share: JobShare) async throws {
        var finished: [ProjectID] = []
        for (id, change) in try await store.deletedProjects() {
            let stage = change.note.action == "project.purge" ? Stage(rawValue: change.note.detail) : nil
            if stage == .finished {
                finished.append(id)
            } else if share.includes(id.text), stage == .started || change.at.advanced(by: delay) <= now {
                await bulkhead.run(for: "project \(id)") { try await purge(id, version: change.revision, from: stage) }
            }
        }
        for (id, change) in try await store.deletedTenants()
        where share.includes(tenant: id.text) && change.note.action != "tenant.purge"
            && (change.note.action != "tenant.delete" || change.at.advanced(by: delay) <= now)
        {
            await bulkhead.run(for: "tenant \(id)") {
                guard let tenant = try await store.tenant(id), tenant.version == change.revision else { return }
                let removal = try await store.lastRemoval(of: tenant) ?? change
                guard removal.note.action == "tenant.purge" || removal.at.advanced(by: delay) <= now else { return }
                let note = AuditNote(actor: "laureld", action: "tenant.purge", target: id.text, tenant: id)
                try await store.purge(tenant, note, at: clock.now())
            }
        }
        // The search asks every shard and rarely finds anything, so one node does it.
        if share.isCoordinator, !finished.isEmpty { try await removeLeftovers(of: finished) }
    }

    private func purge(_ id: ProjectID, version: Int64, from stage: Stage?) async throws {
        guard var project = try await store.project(id), project.version == version else { return }
        if stage == nil {
            project = project.purged
            project.version = try await commit(project, .started)
        }
        try await removeData(of: id.text)
        try await store.redactPlayers(in: project) { _, _ in true }
        project.name = id.text
        _ = try await commit(project, .finished)
    }

    private func commit(_ project: Project, _ stage: Stage) async throws -> Int64 {
        let note = AuditNote(
            actor: "laureld", action: "project.purge", target: project.id.text, tenant: project.tenant,
            detail: stage.rawValue)
        return try await store.commit([.replace(.project(project))], note, at: clock.now())
    }

    /// A lagging feed or a restore can bring data back, and each region has a history of its own.
    private func removeLeftovers(of projects: [ProjectID]) async throws {
        let usage = try await service.usageOfAll().value
        let places = try await history?.lastEventPlaces() ?? [:]
        for id in projects.map(\.text) where places[id] != nil || usage[id]?.holdings.storedBytes ?? 0 > 0 {
            await bulkhead.run(for: "project \(id)") { try await removeData(of: id) }
        }
    }

    private func removeData(of project: String) async throws {
        if let history { try await removeActivity(in: project, from: history) }
        try await service.purge(project: project)
        try await history?.purge(project: project)
    }

    /// Only the leaderboards still have the names of players whose events have expired.
    private func removeActivity(in project: String, from history: any PurgeableHistory) async throws {
        let adoptions = try await service.adoptions(of: project)
        var last: String?
        repeat {
            let boards = try await service.list(project: project, after: last, limit: Self.pageCount)
            for board in boards where !board.definition.isPlainSet || adoptions.adoption(of: board.key.id) != nil {
                let players = board.definition.readable(BoardSelector())
                for offset in stride(from: 0, to: board.entryCount, by: Self.pageCount) {
                    try Task.checkCancellation()
                    let page = try await service.page(
                        board.key, players, .from(offset: offset, limit: Self.pageCount), ReadOptions())
                    try await history.removeActivity(of: page.value.entries.map(\.user), in: project)
                }
            }
            last = boards.last?.key.id
        } while last != nil
    }
}

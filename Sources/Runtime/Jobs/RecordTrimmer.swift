package import ControlPlane
package import Leaderboards
package import Logging

/// Keeps each tenant's audit log within its plan, and removes records that ended long ago. One node runs it.
package struct RecordTrimmer: Sendable {
    package struct Progress: Sendable {
        fileprivate var revision: Int64 = 0
        /// Each tenant's latest entry at the last step. All nodes have read that far by the next.
        fileprivate var audited: [TenantID: Int64] = [:]
        fileprivate var day: Int?

        package init() {}
    }

    private let store: any RetentionStore
    private let grace: GracePeriod
    private let bulkhead: Bulkhead

    package init(_ store: any RetentionStore, grace: GracePeriod, logger: Logger) {
        (self.store, self.grace) = (store, grace)
        bulkhead = Bulkhead("removing old records", logger: logger)
    }

    package func trim(_ progress: inout Progress, at now: Timestamp) async throws {
        for (id, revision) in progress.audited {
            await bulkhead.run(for: "tenant \(id)") {
                guard let tenant = try await store.tenant(id),
                    grace.end(forCreationAt: tenant.createdAt, at: now) == nil,
                    let limit = try await store.plan(tenant.plan)?.quota.auditEntryLimit
                else { return }
                try await store.trimAudit(of: id, to: Int(limit), before: revision, at: now)
            }
        }
        if progress.day != now.day {
            await bulkhead.run(for: "all tenants") {
                try await store.removeEndedRecords(at: now)
                // Plans change, and a restored database repeats revisions.
                (progress.day, progress.revision) = (now.day, 0)
            }
        }
        progress.audited = try await store.auditedTenants(after: progress.revision)
        progress.revision = progress.audited.values.reduce(progress.revision, max)
    }
}

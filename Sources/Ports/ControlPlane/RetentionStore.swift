package import Leaderboards

/// The control database's part in erasing players, purging deleted projects and tenants, and freeing old rows.
package protocol RetentionStore: ControlStore {
    /// The start of the `GracePeriod`: the first call, or 1970 if there were no projects then.
    func graceStart(at now: Timestamp) async throws(ControlError) -> Timestamp

    /// The tenants with audit entries after a revision, each with its latest.
    func auditedTenants(after revision: Int64) async throws(ControlError) -> [TenantID: Int64]
    /// Removes the oldest entries of whoever has repeated an action most, and adds an entry that says so.
    ///
    /// - Parameter revision: later entries stay, since other nodes may still need their `CommitStamp`
    func trimAudit(of tenant: TenantID, to countMax: Int, before revision: Int64, at now: Timestamp)
        async throws(ControlError)
    /// Removes the keys, tokens, members and accounts that ended a week ago, except each owner's latest few.
    func removeEndedRecords(at now: Timestamp) async throws(ControlError)

    /// The audit entry of the last change of each deleted project, by id: its deletion, or a step of its purge.
    func deletedProjects() async throws(ControlError) -> [ProjectID: AuditEntry]
    /// The same for tenants.
    func deletedTenants() async throws(ControlError) -> [TenantID: AuditEntry]

    /// Removes players' ids from a project's audit entries, like `AuditStore.redact`.
    ///
    /// - Parameter isErased: gets each ending of a target that may be a player's id, and the entry's time
    func redactPlayers(
        in project: Project, where isErased: (_ player: String, Timestamp) -> Bool
    ) async throws(ControlError)

    /// Rewrites a deleted tenant as `commit` does, and removes all names and addresses that no invoice needs.
    func purge(_ tenant: Tenant, _ note: AuditNote, at now: Timestamp) async throws(ControlError)
}

extension ControlStore {
    /// The audit entry of a deleted tenant's purge, or else of its deletion. The end of its subscription can have
    /// rewritten the record since.
    package func lastRemoval(of tenant: Tenant) async throws(ControlError) -> AuditEntry? {
        try await audit(of: tenant.id, before: tenant.version + 1, limit: 1000).first {
            $0.note.action == "tenant.delete" || $0.note.action == "tenant.purge"
        }
    }
}

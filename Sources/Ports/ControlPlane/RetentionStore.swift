package import Leaderboards

/// The control database's part in erasing players and purging deleted projects and tenants.
package protocol RetentionStore: ControlStore {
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

    /// Rewrites a deleted tenant as `commit` does, and removes its members' email addresses, also from the audit log.
    func purge(_ tenant: Tenant, _ note: AuditNote, at now: Timestamp) async throws(ControlError)
}

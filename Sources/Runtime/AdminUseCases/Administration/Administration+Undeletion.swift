package import ControlPlane
import Formats
package import Leaderboards
package import UseCases

/// A deleted project that can still be brought back.
package struct DeletedProject: Sendable {
    package var project: Project
    package var deletedAt: Timestamp
    package var expiresAt: Timestamp
}

// A deleted record keeps its data until a purge rewrites it. Both replace the version that the deletion wrote, so only
// one of an undeletion and a purge succeeds.
extension Administration {
    /// A page may be shorter than its limit although there is a next one.
    package func deletedProjects(of tenant: TenantID?, after id: ProjectID? = nil, limit: Int, _ call: AdminCall)
        async throws -> AdminPage<DeletedProject>
    {
        let page = try await projects(of: tenant, withDeleted: true, after: id, limit: limit, call)
        var items: [DeletedProject] = []
        for project in page.items where project.isDeleted {
            guard let time = try await reading({ try await undoableDeletion(of: project.version) }) else { continue }
            items.append(
                DeletedProject(project: project, deletedAt: time, expiresAt: time.advanced(by: hooks.purgeDelay)))
        }
        return AdminPage(items: items, next: page.next)
    }

    /// Also returns the slugs of the public pages that were removed, because other projects have taken them.
    package func undeleteProject(_ id: ProjectID, _ call: AdminCall) async throws
        -> (project: Project, unpublished: [String])
    {
        var unpublished: [String] = []
        let project = try await changeProject(id, .manage, call) { project -> Change<Project> in
            guard project.isDeleted else { return .none(project) }
            guard try await undoableDeletion(of: project.version) != nil else {
                throw AdminProblem(.projectDeleted, "Project \(id) was purged, and can't be brought back.")
            }
            let tenant = try await existingTenant(project.tenant, call)
            try tenant.checkNotDeleted()
            let all = try await allProjects(of: nil)
            // A game's two projects were deleted together if they have the same version.
            var twin = all.first {
                $0.version == project.version && ($0.isTwin(of: project) || project.isTwin(of: $0))
            }
            if let allowed = try await existingPlan(tenant.plan).quota.projects {
                let count = all.count { $0.tenant == tenant.id && !$0.isDeleted }
                try checkRoom(count, below: allowed, "projects", plan: tenant.plan)
                if count + 2 > allowed { twin = nil }
            }
            var restored = project
            unpublished = restored.undelete(among: all)
            // Replacing the tenant conflicts with its deletion, and with another project that takes the last place.
            var writes: [ControlWrite] = [.replace(.project(restored)), .replace(.tenant(tenant))]
            if var twin {
                unpublished += twin.undelete(among: all)
                writes.append(.replace(.project(twin)))
            }
            return Change(
                "project.undelete", restored, of: tenant.id, writes: writes,
                detail: unpublished.isEmpty ? "" : "unpublished \(unpublished.joined(separator: ", "))")
        }
        return (project, unpublished)
    }

    /// Brings back a tenant and the projects that were deleted with it.
    package func undeleteTenant(_ id: TenantID, _ call: AdminCall) async throws
        -> (tenant: Tenant, unpublished: [String])
    {
        try call.administrator.check(.own, in: id)
        var unpublished: [String] = []
        let tenant = try await carryOut(call) { _ -> Change<Tenant> in
            var tenant = try await existingTenant(id, call)
            try tenant.check(call.version)
            guard tenant.status == .deleted else { return .none(tenant) }
            guard let deletion = try await undoableDeletion(of: tenant) else {
                throw AdminProblem(.tenantDeleted, "Tenant \(id) was purged, and can't be brought back.")
            }
            if !deletion.isByMember { try call.administrator.check(.operate, in: id) }
            tenant.status = .active
            let all = try await allProjects(of: nil)
            let own = all.filter { $0.tenant == id && $0.version == deletion.revision }
            var writes: [ControlWrite] = [.replace(.tenant(tenant))]
            unpublished = []
            for var project in own {
                unpublished += project.undelete(among: all)
                writes.append(.replace(.project(project)))
            }
            return Change(
                "tenant.undelete", tenant, of: id, writes: writes,
                detail: own.isEmpty ? "" : "with \(own.map(\.id.text).joined(separator: ", "))")
        }
        return (tenant, unpublished)
    }

    /// Starts the purge of a deleted project now. The purging job does the rest.
    package func purgeProject(_ id: ProjectID, _ call: AdminCall) async throws -> Project {
        try await changeProject(id, .manage, call) { project -> Change<Project> in
            guard project.isDeleted else {
                throw AdminProblem(.notPossible, "Delete project \(id) before you purge it.")
            }
            if try await auditEntry(of: project.version)?.note.action == "project.purge" { return .none(project) }
            return Change("project.purge", project.purged, of: project.tenant, detail: "started")
        }
    }

    func undoableDeletion(of tenant: Tenant) async throws -> AuditEntry? {
        guard tenant.status == .deleted, let entry = try await store.lastRemoval(of: tenant) else { return nil }
        return try await undoableDeletion(of: entry.revision) == nil ? nil : entry
    }

    /// The time of a revision, if it is a deletion that hasn't expired.
    private func undoableDeletion(of revision: Int64) async throws -> Timestamp? {
        guard let entry = try await auditEntry(of: revision),
            entry.note.action == "project.delete" || entry.note.action == "tenant.delete"
        else { return nil }
        return entry.at.advanced(by: hooks.purgeDelay) > clock() ? entry.at : nil
    }

    func auditEntry(of revision: Int64) async throws -> AuditEntry? {
        try await store.audit(of: nil, before: revision + 1, limit: 1).first { $0.revision == revision }
    }
}

extension AuditEntry {
    var isByMember: Bool { note.actor.hasPrefix("member ") }
}

extension Project {
    /// Returns the slugs that it has lost to other projects.
    fileprivate mutating func undelete(among all: [Project]) -> [String] {
        let taken = Set(all.filter { !$0.isDeleted }.flatMap(\.settings.publicBoards).map(\.slug))
        let lost = settings.publicBoards.map(\.slug).filter { taken.contains($0) }
        settings.publicBoards.removeAll { taken.contains($0.slug) }
        isDeleted = false
        return lost
    }
}

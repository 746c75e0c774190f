package import ControlPlane
import Formats
package import Leaderboards
import Logging
package import UseCases

/// A studio that an owner has deleted, and that the caller can still restore.
package struct DeletedStudio: Sendable {
    package let tenant: Tenant
    package let expiresAt: Timestamp
    package let call: AdminCall
}

extension Project {
    /// Whether the two are a pair as `createGame` makes them.
    package func isTwin(of live: Project) -> Bool {
        environment == .test && live.environment == .live && tenant == live.tenant && id.text == "\(live.id)-test"
    }
}

extension Administration {
    /// The test project that is renamed and deleted with a live one.
    package func twin(of live: Project) async throws -> Project? {
        let found = try await reading { try await store.project(ProjectID(unchecked: "\(live.id)-test")) }
        return found.flatMap { $0.isTwin(of: live) && !$0.isDeleted ? $0 : nil }
    }

    /// Renames a project, and its twin unless that has a name of its own.
    package func renameGame(_ id: ProjectID, to name: String, _ call: AdminCall) async throws {
        _ = try await changeProject(id, .manage, call) { project in
            var change = try project.renamed(name)
            if let twin = try await twin(of: project), twin.name == project.name {
                change.writes += try twin.renamed(name).writes
            }
            return change
        }
    }

    /// Deletes a project and its twin in one transaction.
    package func deleteGame(_ id: ProjectID, _ call: AdminCall) async throws {
        _ = try await changeProject(id, .manage, call) { project in
            var change = project.changed("project.delete", of: project.tenant) { $0.isDeleted = true }
            if !project.isDeleted, var twin = try await twin(of: project) {
                twin.isDeleted = true
                change.writes.append(.replace(.project(twin)))
                change.detail = "with \(twin.id)"
            }
            return change
        }
    }

    /// - Parameter secret: an account's session, or a member's token. Returns nil if it isn't valid.
    package func deletedStudios(for secret: String) async throws -> [DeletedStudio]? {
        try await reading {
            guard let calls = try await memberships(of: secret) else { return nil }
            var studios: [DeletedStudio] = []
            for call in calls {
                guard case .member(_, let id, .owner) = call.administrator, let tenant = try await store.tenant(id),
                    let deletion = try await undoableDeletion(of: tenant), deletion.isByMember
                else { continue }
                studios.append(
                    DeletedStudio(tenant: tenant, expiresAt: deletion.at.advanced(by: hooks.purgeDelay), call: call))
            }
            return studios
        }
    }

    /// Includes those in deleted tenants.
    private func memberships(of secret: String) async throws -> [AdminCall]? {
        if let token = MemberToken(secret) { return try await authenticate(token, admitsDeleted: true).map { [$0] } }
        let accounts = try accounts
        guard let ticket = try await accounts.ticket(secret, of: .session),
            let account = try await accounts.account(.email(ticket.email))
        else { return nil }
        return try await accounts.hooks.store.members(linkedTo: account.id).map { AdminCall($0.administrator) }
    }

    /// Tells the owners how to undo a deletion. The deletion stands even if this fails.
    func announceDeletion(of tenant: Tenant) async {
        guard let accounts = try? accounts, let mailer = accounts.hooks.mailer else { return }
        let end = clock().advanced(by: hooks.purgeDelay).description.prefix(16).replacing("T", with: " at ")
        let text = """
            An owner deleted the studio "\(tenant.name)". Its games are offline, and any subscription won't renew.

            Its data will be permanently removed on \(end) UTC. Until then, any owner can restore it:

            \(accounts.hooks.dashboardURL())/deleted-studios
            """
        do {
            for owner in try await allMembers(of: tenant.id) where owner.role == .owner && !owner.isRemoved {
                // Anybody can add a stranger's address as a member.
                guard try await accounts.account(.member(owner.id)) != nil else { continue }
                var mail = Mail(to: owner.email, subject: "Your studio on Laurel was deleted", text: text)
                (mail.idempotencyKey, mail.payer) = ("deleted \(tenant.id) \(clock().day)", "tenant \(tenant.id)")
                try await mailer.send(mail)
            }
        } catch {
            hooks.logger.warning("can't queue the deletion notice of tenant \(tenant.id): \(error)")
        }
    }
}

package import ControlPlane
package import EventHistories

/// Mails warnings about budgets, plan limits and paused webhooks to a tenant's owners and admins.
package struct WarningMailer: Sendable {
    private let mailer: any Mailer
    private let store: any ControlStore
    private let dashboardURL: @Sendable () -> String

    /// - Parameter dashboardURL: returns an empty text if there is no dashboard
    package init(_ mailer: any Mailer, store: any ControlStore, dashboardURL: @escaping @Sendable () -> String) {
        self.mailer = mailer
        self.store = store
        self.dashboardURL = dashboardURL
    }

    /// A `Notice.Post`.
    package func post(_ notices: [Notice]) async throws {
        // Each project of a tenant has a copy of a budget's notice.
        var seen: Set<String> = []
        for notice in notices where seen.insert(notice.id).inserted {
            guard let id = ProjectID(notice.project), let project = try await store.project(id),
                let tenant = try await store.tenant(project.tenant),
                let warning = Warning(
                    notice, tenant: tenant.name, project: project.name + (project.environment == .test ? " (test)" : "")
                )
            else { continue }
            let base = dashboardURL()
            let link = base.isEmpty ? "" : "\(base)/p/\(notice.project)/\(warning.page)\n\n"
            let text = "\(warning.text)\n\n\(link)You get this message as an owner or admin of \(tenant.name)."
            try await send(id: notice.id, to: tenant.id, subject: warning.subject, text: text)
        }
    }

    /// Sending the same `id` again has no effect.
    package func send(id: String, to tenant: TenantID, subject: String, text: String) async throws {
        for recipient in try await recipients(in: tenant) {
            try await mailer.send(Mail(to: recipient, subject: subject, text: text, idempotencyKey: id))
        }
    }

    private func recipients(in tenant: TenantID) async throws -> [String] {
        var members: [Member] = []
        while case let page = try await store.members(of: tenant, after: members.last?.id, limit: 500), !page.isEmpty {
            members += page
        }
        return members.filter { !$0.isRemoved && [.owner, .admin].contains($0.role) }.map(\.email)
    }
}

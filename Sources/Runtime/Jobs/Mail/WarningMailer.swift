package import ControlPlane
package import EventHistories
package import Logging
import NodeCalls

/// Mails warnings about budgets, plan limits and paused webhooks to a tenant's owners and admins.
package struct WarningMailer: Sendable {
    package typealias Store = AccountStore & ControlStore & MailQueue

    /// For each tenant and topic, so that paused webhooks can't silence a failed payment.
    private static let dailyCountMax = 50

    private let mailer: any Mailer
    private let store: any Store
    private let logger: Logger
    private let dashboardURL: @Sendable () -> String

    /// - Parameter dashboardURL: returns an empty text if there is no dashboard
    package init(_ mailer: any Mailer, store: any Store, logger: Logger, dashboardURL: @escaping @Sendable () -> String)
    {
        self.mailer = mailer
        self.store = store
        self.logger = logger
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
            let footer = "You're receiving this email because you're an owner or admin of \(tenant.name)."
            let text = "\(warning.text)\n\n\(link)\(footer)"
            try await send(id: notice.id, on: notice.kind.rawValue, to: tenant.id, subject: warning.subject, text: text)
        }
    }

    /// Sending the same `id` again has no effect.
    package func send(id: String, on topic: String = "plan", to tenant: TenantID, subject: String, text: String)
        async throws
    {
        let recipients = try await store.warningRecipients(in: tenant)
        if recipients.isEmpty { return logger.info("warning \(id) isn't mailed: \(tenant) has no verified address") }
        let limits = [AttemptLimit(key: "mail \(tenant) \(topic)", count: Self.dailyCountMax, window: .seconds(86_400))]
        guard try await store.charge(limits, at: SystemClock().now()) == nil else {
            return logger.notice("warning \(id) isn't mailed: \(tenant) has had \(Self.dailyCountMax) like it today")
        }
        do {
            for recipient in recipients {
                var mail = Mail(to: recipient, subject: subject, text: text, idempotencyKey: id)
                mail.payer = "tenant \(tenant)"
                try await mailer.send(mail)
            }
        } catch {
            // The caller retries.
            try await store.refund(limits)
            throw error
        }
    }
}

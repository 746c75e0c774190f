package import ControlPlane
package import EventHistories
package import Leaderboards
package import Logging
import NodeCalls
package import ShardModel

/// Mails warnings about budgets, plan limits, paused webhooks, runs and held results to a tenant's owners and admins.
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
            try await send(id: notice.id, on: notice.kind.rawValue, about: notice.project) {
                Warning(notice, tenant: $0, project: $1)
            }
        }
    }

    /// A project's incidents that begin on the same day share one mail, whichever nodes report them.
    package func warn(of backlog: RunBacklog, since: Timestamp, verifier: WebhookEndpoint?, isOnHold: Bool)
        async throws
    {
        let project = backlog.leaderboard.project
        try await send(id: "runs_\(project)_\(since.milliseconds / 86_400_000)", on: "runs", about: project) {
            Warning(backlog, since: since, verifier: verifier, isOnHold: isOnHold, project: $1)
        }
    }

    /// A project gets one such mail a day.
    func warn(of health: RunHealth, on day: Int) async throws {
        let project = health.leaderboard.project
        try await send(id: "rejected_\(project)_\(day)", on: "runs", about: project) { Warning(health, project: $1) }
    }

    /// Results that are held together share one mail, which is named after the latest.
    func warn(of results: [HeldResults], in project: String) async throws {
        let all = results.flatMap { held in held.seasons.map { (leaderboard: held.leaderboard.id, season: $0) } }
        guard let last = all.max(by: { $0.season.since < $1.season.since }) else { return }
        let name = [project, last.leaderboard, last.season.window, last.season.id, last.season.wait.name]
        try await send(id: "held_" + name.joined(separator: "_"), on: "results", about: project) {
            Warning(held: all, project: $1)
        }
    }

    private func send(
        id: String, on topic: String, about name: String, _ write: (_ tenant: String, _ project: String) -> Warning?
    ) async throws {
        guard let projectID = ProjectID(name), let project = try await store.project(projectID),
            let tenant = try await store.tenant(project.tenant),
            let warning = write(tenant.name, project.name + (project.environment == .test ? " (test)" : ""))
        else { return }
        let base = dashboardURL()
        let link = base.isEmpty ? "" : "\(base)/p/\(name)/\(warning.page)\n\n"
        let footer = "You're receiving this email because you're an owner or admin of \(tenant.name)."
        let text = "\(warning.text)\n\n\(link)\(footer)"
        try await send(id: id, on: topic, to: tenant.id, subject: warning.subject, text: text)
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

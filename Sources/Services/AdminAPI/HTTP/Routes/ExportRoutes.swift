package import AdminUseCases
package import ControlPlane
import EventHistories
import Events
import Formats
import HTTPServing
import HTTPTypes
import HummingbirdCore
import Leaderboards
import PageParts
package import UseCases

extension AdminRoute {
    static let exports: [AdminRoute] = [
        AdminRoute(.get, "projects/{project}/export") { exchange in
            let export = try await exchange.administration.exportProject(exchange.id("project"), exchange.call)
            var answer = AdminAnswer([], type: "application/json")
            answer.headers[.contentDisposition] = "attachment; filename=\"\(export.fileName)\""
            answer.stream = .parts { try await export.write(to: $0) }
            return answer
        }
    ]
}

extension Administration {
    /// The part of a project's export that consists of the admin API's documents. None of them has a secret.
    package func writeRecords(of project: Project, _ call: AdminCall, to output: ExportWriter) async throws {
        try await output.add("project", json: project.json)
        try await output.add("settings", json: project.settings.shown)
        var targets: Set<String> = [project.id.text]
        var last: KeyID?
        repeat {
            let page = try await keys(of: project.id, withEnded: true, after: last, limit: 500, call)
            for key in page.items {
                targets.insert(key.record.id.text)
                try await output.add("key", json: key.record.json(lastUsedAt: key.lastUsedAt, at: clock()))
            }
            last = page.next.flatMap { KeyID($0) }
        } while last != nil
        if hooks.webhooks != nil { try await writeWebhooks(of: project.id, call, to: output) }
        try await writeDays(of: project, call, to: output)
        try await writeAudit(of: project.tenant, about: targets, call, to: output)
    }

    private func writeWebhooks(of id: ProjectID, _ call: AdminCall, to output: ExportWriter) async throws {
        for report in try await endpoints(of: id, call) {
            try await output.add("webhook", json: report.json)
            var last: (queuedAt: Timestamp, event: String)?
            repeat {
                let page = try await deliveries(to: report.endpoint.id, of: id, nil, after: last, limit: 500, call)
                for delivery in page { try await output.add("delivery", json: delivery.json) }
                last = page.last.map { ($0.queuedAt, $0.event) }
            } while last != nil
        }
    }

    private func writeDays(of project: Project, _ call: AdminCall, to output: ExportWriter) async throws {
        let rows = try await usage(of: project.id, days: 0...max(0, clock().day), call).rows
        for (day, rows) in Dictionary(grouping: rows, by: \.day).sorted(by: { $0.key < $1.key }) {
            try await output.add("usage", json: ["day": .day(day), "metrics": .counts(AdminRoute.totals(rows))])
        }
        guard hooks.analytics != nil else { return }
        try await analyze(project.id, call) { own in
            let days = min(own.zone.day(at: project.createdAt), own.today)...own.today
            let players = try await own.store.players(of: own.project)
            try await output.add("daily_players", json: Sheet(players.days(days)).json)
            let cohorts = players.cohorts(days, byWeeks: false, today: own.today)
            try await output.add("retention", json: Sheet(cohorts).json)
        }
    }

    private func writeAudit(of tenant: TenantID, about targets: Set<String>, _ call: AdminCall, to output: ExportWriter)
        async throws
    {
        var last: Int64?
        repeat {
            let entries = try await audit(of: tenant, before: last, limit: 500, call).items
            for entry in entries where targets.contains(String(entry.note.target.prefix(while: { $0 != "/" }))) {
                try await output.add("audit", json: entry.json)
            }
            last = entries.last?.revision
        } while last != nil
    }
}

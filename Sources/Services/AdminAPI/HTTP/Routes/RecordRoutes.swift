import AdminUseCases
import ControlPlane
import Formats
import HTTPTypes
import Leaderboards

extension AdminRoute {
    /// The records of usage and of changes.
    static let records: [AdminRoute] = [
        AdminRoute(.get, "projects/{project}/usage", [.from, .to]) { exchange in
            let days = try exchange.days()
            let project: ProjectID = try exchange.id("project")
            var usage = try await exchange.administration.usage(of: project, days: days, exchange.call)
            usage.now["history_bytes"] = await exchange.administration.hooks.historyBytes(project)
            let byDay = Dictionary(grouping: usage.rows, by: \.day)
            return AdminAnswer([
                "project": .string(project.text), "from": .day(days.lowerBound), "to": .day(days.upperBound),
                "days": .array(
                    byDay.sorted { $0.key < $1.key }.map { day, rows in
                        ["day": .day(day), "metrics": .counts(totals(rows))]
                    }),
                "total": .counts(totals(usage.rows)), "now": .counts(usage.now),
            ])
        },
        AdminRoute(.get, "audit", [.limit, .cursor, .tenant], for: .members) { exchange in
            try await exchange.administration.audit(
                of: exchange.tenant,
                before: exchange.cursor { ClientNumber.opaque($0, as: Int64.self).flatMap { $0 > 0 ? $0 : nil } },
                limit: exchange.limit, exchange.call)
        },
    ]

    /// Sums up the days. A running metric counts on from day to day, so its last day has the total. Precondition: the
    /// rows are in the order of their days.
    static func totals(_ rows: [UsageRow]) -> [String: Int64] {
        rows.reduce(into: [:]) { totals, row in
            let isRunning = UsageRow.RunningMetric(rawValue: row.metric) != nil
            totals[row.metric] = isRunning ? row.value : totals[row.metric, default: 0] &+ row.value
        }
    }
}

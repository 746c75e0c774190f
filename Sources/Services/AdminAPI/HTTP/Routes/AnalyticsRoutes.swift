import AdminUseCases
import EventHistories
import Events
import Formats
import HTTPTypes
import Leaderboards
import PageParts
import UseCases

extension AdminRoute {
    private static let range: [AdminParameter] = [.from, .to, .days]

    static let analytics: [AdminRoute] = [
        report("players/summary", range) { exchange, own in
            Sheet(try await own.store.players(of: own.project).days(exchange.days(until: own.today, usualCount: 28)))
        },
        report("players/retention", range + [.step]) { exchange, own in
            let days = try exchange.days(until: own.today, usualCount: 42)
            let byWeeks = try exchange.word(.step, of: ["day", "week"]) == "week"
            return Sheet(try await own.store.players(of: own.project).cohorts(days, byWeeks: byWeeks, today: own.today))
        },
        report("activity", range + [.step]) { try await $0.activity(of: "", $1) },
        report("trends", [.limit]) { exchange, own in
            Sheet(try await own.store.trends(of: own.project, today: own.today, limit: exchange.limit))
        },
        report("leaderboards/{leaderboard}/activity", range + [.step]) {
            try await $0.activity(of: $0.leaderboard, $1)
        },
        report("leaderboards/{leaderboard}/distribution", range) { exchange, own in
            Sheet(
                try await own.spreads(of: exchange.leaderboard, days: exchange.days(until: own.today, usualCount: 28)))
        },
    ]

    private static func report(
        _ path: String, _ parameters: [AdminParameter],
        _ sheet: @escaping @Sendable (Exchange, ProjectAnalytics) async throws -> Sheet
    ) -> AdminRoute {
        AdminRoute(.get, "projects/{project}/" + path, parameters + [.format]) { exchange in
            try await exchange.administration.analyze(exchange.id("project"), exchange.call) { own in
                // First, so that the figures are at least as new as it says.
                let progress = try await own.store.countingProgress(of: own.project)
                let head: JSONValue = [
                    "project": .string(own.project), "time_zone": .string(own.zone.id), "as_of": .time(progress?.asOf),
                    "position": .optional(progress?.position.description),
                ]
                return try exchange.answer(await sheet(exchange, own), head)
            }
        }
    }
}

extension Exchange {
    fileprivate var leaderboard: String {
        get throws {
            let id = Form.decoded(path["leaderboard"] ?? "")
            guard LeaderboardDefinition.isID(id.utf8) else {
                throw AdminProblem(.invalidPath, "Expected the id of a leaderboard.")
            }
            return id
        }
    }

    fileprivate func activity(of leaderboard: String, _ own: ProjectAnalytics) async throws -> Sheet {
        let byHours = try word(.step, of: ["day", "hour"]) == "hour"
        let days = try days(until: own.today, usualCount: byHours ? 1 : 28)
        return try await own.scores(of: leaderboard, days: days, byHours: byHours).sheet
    }
}

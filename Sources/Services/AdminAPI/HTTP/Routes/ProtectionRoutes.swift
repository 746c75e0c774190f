import AdminUseCases
import ControlPlane
import Events
import Formats
import HTTPTypes
import Tenancy

extension AdminRoute {
    static let protection: [AdminRoute] = [
        AdminRoute(.get, "projects/{project}/protection") { exchange in
            try await exchange.administration.traffic(of: exchange.id("project"), exchange.call)
        },
        AdminRoute(.get, "unprotected-projects", [.limit, .cursor, .tenant], for: .members) { exchange in
            try await exchange.administration.unprotectedProjects(
                of: exchange.tenant, after: exchange.after(), limit: exchange.limit, exchange.call)
        },
    ]
}

extension TrafficReport: AdminDocument {
    var json: JSONValue {
        [
            "players": .array(players.map { json(of: $0, as: "user") }),
            "addresses": .array(addresses.map { json(of: $0, as: "address") }),
            "refusals": .array(refusals.map(json)), "complete": .boolean(isComplete),
        ]
    }

    private func json(of row: Row, as name: String) -> JSONValue {
        [
            name: .string(EventDocument.text(of: row.name)), "requests": .integer(row.counts.requests),
            "scores": .integer(row.counts.scores), "refused": .integer(row.counts.refused),
            "bytes": .integer(row.counts.bytes), "last_at": .time(row.lastAt),
        ]
    }

    private func json(of reason: Reason) -> JSONValue {
        [
            "code": .string(reason.code), "detail": .string(reason.detail), "count": .integer(reason.count),
            "last_at": .time(reason.lastAt),
        ]
    }
}

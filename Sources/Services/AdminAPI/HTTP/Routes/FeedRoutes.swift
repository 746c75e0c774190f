import AdminUseCases
import ControlPlane
import EventHistories
import Events
import Formats
import HTTPTypes
import Leaderboards
import NodeCalls
import ShardModel

extension AdminRoute {
    static let feed: [AdminRoute] = [
        AdminRoute(.get, "projects/{project}/events", [.limit, .cursor, .since, .type, .leaderboard, .user]) {
            exchange in
            let project: ProjectID = try exchange.id("project")
            let query = try exchange.events(of: project)
            let page = try await exchange.administration.events(of: project, query, exchange.call)
            return AdminAnswer([
                "items": .array(try page.events.map { try $0.json() }), "next": .string(page.end.description),
                "more": .boolean(page.hasMore),
            ])
        },
        AdminRoute(.get, "projects/{project}/feed") { exchange in
            try await exchange.administration.feed(of: exchange.id("project"), exchange.call)
        },
        AdminRoute(.get, "feed") { exchange in
            let (status, gaps) = try await exchange.administration.historyStatus(exchange.call)
            return AdminAnswer([
                "waiting_bytes": status.waitingBytes.map { .number($0) } ?? .null,
                "held_bytes_max": status.heldBytesMax.map { .integer($0) } ?? .null,
                "waiting_records": status.waitingRecords.map { .number($0) } ?? .null,
                "problem": .optional(status.problem), "gaps": .array(gaps.map(\.json)),
            ])
        },
    ]
}

extension Exchange {
    fileprivate func events(of project: ProjectID) throws -> EventQuery {
        var wanted = EventQuery(project: project.text)
        wanted.limit = try limit
        if let place = try cursor({ EventPlace($0) }) { wanted.after = place }
        wanted.since = try value(.since, "It must be a time such as 2026-12-24T18:00:00Z.") { Timestamp(rfc3339: $0) }
        if let types = try value(.type, EventQuery.typesMessage, { EventQuery.types(named: $0) }) {
            wanted.types = types
        }
        wanted.leaderboard = query[AdminParameter.leaderboard.rawValue]
        wanted.user = query[AdminParameter.user.rawValue]
        return wanted
    }
}

extension EventDocument {
    fileprivate func json() throws -> JSONValue {
        var writer = JSONWriter()
        writer.event(self)
        return try Array(writer.text.utf8).withUnsafeBytes { try JSONValue($0) }
    }
}

extension ProjectFeed: AdminDocument {
    var json: JSONValue {
        let status: JSONValue = [
            "lag_seconds": .integer(lagSeconds), "near_limit": .boolean(isNearLimit),
            "backpressure": .boolean(hasBackpressure), "scores_paused": .boolean(areScoresPaused),
            "gaps": gaps.map { .array($0.map(\.json)) } ?? .null,
        ]
        return HistoryPart.allCases.filter { trims[$0] != nil }.reduce(status) {
            $0.merged(with: ["trimmed": [$1.rawValue: .time(trims[$1])]])
        }
    }
}

extension ShardGap {
    fileprivate var json: JSONValue {
        let fields: JSONValue = [
            "shard": .shard(shard), "first_record": .number(gap.records.lowerBound),
            "last_record": .number(gap.records.upperBound), "reason": .string(gap.reason.rawValue), "at": .time(at),
        ]
        return fields.merged(with: [
            "project": .optional(gap.project), "from": .time(gap.period?.lowerBound),
            "to": .time(gap.period?.upperBound),
        ])
    }
}

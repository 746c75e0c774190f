package import Feeds
package import Leaderboards

extension SQLHistory: DeliveryStore {
    package func deliveryOverview() async throws(FeedError) -> DeliveryOverview {
        try await read { (connection) throws(SQLError) in
            var overview = DeliveryOverview()
            for var row in try connection.run(
                "SELECT project, id, turn, number, failing_since, paused_at, pause_reason, revision"
                    + " FROM history_endpoints")
            {
                let key = EndpointKey(project: try row.text(), id: try row.text())
                overview.endpoints[key] = try EndpointStanding(&row)
            }
            for var row in try connection.run("SELECT project, turn, number FROM history_projects") {
                overview.ends[try row.text()] = EventPlace(turn: try row.integer(), number: try row.integer())
            }
            return overview
        }
    }

    package func take(
        _ deliveries: [Delivery], for endpoint: EndpointKey, from start: EventPlace, to end: EventPlace
    ) async throws(FeedError) -> Bool {
        try await write { (connection) throws(SQLError) in
            if start == .start { try connection.makeStanding(of: endpoint) }
            let moved = try connection.run(
                "UPDATE history_endpoints SET turn = $1, number = $2 WHERE project = $3 AND id = $4 AND turn = $5"
                    + " AND number = $6 RETURNING id",
                [.integer(end.turn), .integer(end.number)] + endpoint.values
                    + [.integer(start.turn), .integer(start.number)])
            if moved.isEmpty { return false }
            try connection.addMissing(deliveries)
            return true
        }
    }

    package func enqueue(_ deliveries: [Delivery]) async throws(FeedError) {
        try await write { (connection) throws(SQLError) in
            try connection.addMissing(deliveries)
            try connection.raiseRevisions(for: deliveries, by: EndpointStanding.noticeStep)
        }
    }

    package func restart(_ deliveries: [Delivery]) async throws(FeedError) {
        try await write { (connection) throws(SQLError) in
            for delivery in deliveries {
                var fresh = delivery
                (fresh.state, fresh.attemptCount) = (.waiting, 0)
                (fresh.firstAttempt, fresh.nextAttempt) = (nil, nil)
                try connection.run(
                    "INSERT INTO history_deliveries (\(Delivery.columns)) VALUES (\(Delivery.parameters))"
                        + " ON CONFLICT (project, endpoint, event) DO UPDATE SET queued_at = excluded.queued_at,"
                        + " state = excluded.state, attempts = 0, first_attempt = NULL, next_attempt = NULL",
                    fresh.values)
            }
            try connection.raiseRevisions(for: deliveries, by: 1)
        }
    }

    package func note(
        _ results: [(delivery: Delivery, attempt: DeliveryAttempt)]
    ) async throws(FeedError) {
        let (results, attempts) = (results.map(\.delivery), results.map(\.attempt))
        try await write { (connection) throws(SQLError) in
            var counts: [String: Int] = [:]
            for (delivery, attempt) in zip(results, attempts) {
                let found = try connection.run(
                    "UPDATE history_deliveries SET state = $1, attempts = $2, first_attempt = $3, next_attempt = $4,"
                        + " last_status = $5, last_milliseconds = $6, last_problem = $7"
                        + " WHERE project = $8 AND endpoint = $9 AND event = $10 AND state <> 'delivered'"
                        + " RETURNING event",
                    delivery.progress + delivery.endpoint.values + [.text(delivery.event)])
                // The endpoint was removed, the person was erased, or this was noted before.
                if found.isEmpty { continue }
                if delivery.state == .delivered { counts[delivery.endpoint.project, default: 0] += 1 }
                try connection.run(
                    "INSERT INTO history_attempts (project, endpoint, event, at, status, milliseconds, problem, answer)"
                        + " VALUES ($1, $2, $3, $4, $5, $6, $7, $8) ON CONFLICT DO NOTHING",
                    delivery.endpoint.values + [.text(delivery.event), .integer(attempt.at.milliseconds)]
                        + attempt.result.values + [.text(attempt.answer)])
            }
            try Self.delivered.merge(counts.sorted { $0.key < $1.key }.map { [.text($0), .number($1)] }, connection)
        }
    }

    private static let delivered = MergedTable("history_delivered", key: ["project"], ["total": .added])

    package func deliveredTotals() async throws(FeedError) -> [String: Int64] {
        try await read { (connection) throws(SQLError) in
            var totals: [String: Int64] = [:]
            for var row in try connection.run("SELECT project, total FROM history_delivered") {
                let project = try row.text()
                totals[project] = try row.integer()
            }
            return totals
        }
    }

    package func waiting(for endpoint: EndpointKey, limit: Int) async throws(FeedError) -> [Delivery] {
        try await read { (connection) throws(SQLError) in
            // NULLs are first in SQLite and last in Postgres.
            var found: [Delivery] = []
            for place in ["turn IS NULL", "turn IS NOT NULL"] where found.count < limit {
                let rows = try connection.run(
                    "SELECT \(Delivery.columns) FROM history_deliveries WHERE project = $1 AND endpoint = $2"
                        + " AND state = 'waiting' AND \(place) ORDER BY turn, number, event LIMIT $3",
                    endpoint.values + [.count(limit - found.count)])
                for var row in rows { found.append(try Delivery(&row)) }
            }
            return found
        }
    }

    package func deliveries(_ query: DeliveryQuery) async throws(FeedError) -> [Delivery] {
        var conditions = ["project = $1", "endpoint = $2"]
        var values = query.endpoint.values
        func require(_ condition: String, _ wanted: SQLValue...) {
            let first = values.count + 1
            conditions.append(condition.replacing("?", with: "$\(first)").replacing("!", with: "$\(first + 1)"))
            values += wanted
        }
        if let state = query.state { require("state = ?", .text(state.rawValue)) }
        if let event = query.event { require("event = ?", .text(event)) }
        if let (at, event) = query.after {
            require("(queued_at, event) < (?, !)", .integer(at.milliseconds), .text(event))
        }
        let statement =
            "SELECT \(Delivery.columns) FROM history_deliveries WHERE \(conditions.joined(separator: " AND "))"
            + " ORDER BY queued_at DESC, event DESC LIMIT $\(values.count + 1)"
        return try await read { [values] (connection) throws(SQLError) in
            var found: [Delivery] = []
            for var row in try connection.run(statement, values + [.count(query.limit)]) {
                found.append(try Delivery(&row))
            }
            return found
        }
    }

    package func attempts(
        of event: String, to endpoint: EndpointKey
    ) async throws(FeedError) -> [DeliveryAttempt] {
        try await read { (connection) throws(SQLError) in
            var attempts: [DeliveryAttempt] = []
            for var row in try connection.run(
                "SELECT at, status, milliseconds, problem, answer FROM history_attempts"
                    + " WHERE project = $1 AND endpoint = $2 AND event = $3 ORDER BY at",
                endpoint.values + [.text(event)])
            {
                let at = Timestamp(milliseconds: try row.integer())
                let result = DeliveryAttempt.Result(
                    status: try row.optionalInteger().map { Int($0) }, milliseconds: Int(try row.integer()),
                    problem: try row.optionalText())
                attempts.append(DeliveryAttempt(at: at, result, answer: try row.text()))
            }
            return attempts
        }
    }

    package func deliveryCounts(
        for endpoint: EndpointKey, since: Timestamp
    ) async throws(FeedError) -> [Delivery.State: Int] {
        try await read { (connection) throws(SQLError) in
            var counts: [Delivery.State: Int] = [:]
            for var row in try connection.run(
                "SELECT state, COUNT(*) FROM history_deliveries WHERE project = $1 AND endpoint = $2"
                    + " AND queued_at >= $3 GROUP BY state", endpoint.values + [.integer(since.milliseconds)])
            {
                counts[try Delivery.State(&row)] = Int(try row.integer())
            }
            return counts
        }
    }
}

// How endpoints stand.
extension SQLHistory {
    package func setFailing(_ endpoint: EndpointKey, since: Timestamp?) async throws(FeedError) {
        try await write { (connection) throws(SQLError) in
            try connection.makeStanding(of: endpoint)
            try connection.run(
                "UPDATE history_endpoints SET failing_since = $1 WHERE project = $2 AND id = $3",
                [SQLValue(since?.milliseconds)] + endpoint.values)
        }
    }

    package func setPause(
        _ pause: EndpointStanding.Pause?, of endpoint: EndpointKey, skipsWaiting: Bool
    ) async throws(FeedError) {
        try await write { (connection) throws(SQLError) in
            try connection.makeStanding(of: endpoint)
            try connection.run(
                "UPDATE history_endpoints SET paused_at = $1, pause_reason = $2, revision = revision + 1"
                    + (pause == nil ? ", failing_since = NULL" : "") + " WHERE project = $3 AND id = $4",
                [SQLValue(pause?.at.milliseconds), SQLValue(pause?.reason.rawValue)] + endpoint.values)
            guard skipsWaiting else { return }
            for var row in try connection.run(
                "SELECT turn, number FROM history_projects WHERE project = $1", .text(endpoint.project))
            {
                try connection.run(
                    "UPDATE history_endpoints SET turn = $1, number = $2 WHERE project = $3 AND id = $4",
                    [.integer(try row.integer()), .integer(try row.integer())] + endpoint.values)
            }
            try connection.removeDeliveries("endpoint = $2 AND state = 'waiting'", endpoint.values)
        }
    }

    package func remove(_ endpoint: EndpointKey) async throws(FeedError) {
        try await write { (connection) throws(SQLError) in
            try connection.run("DELETE FROM history_endpoints WHERE project = $1 AND id = $2", endpoint.values)
            try connection.removeDeliveries("endpoint = $2", endpoint.values)
        }
    }

    package func removeDeliveries(queuedBefore time: Timestamp, keeping countMax: Int) async throws(FeedError) {
        try await write { (connection) throws(SQLError) in
            for var row in try connection.run("SELECT project, id FROM history_endpoints") {
                let endpoint = EndpointKey(project: try row.text(), id: try row.text())
                var last = try connection.run(
                    "SELECT queued_at FROM history_deliveries WHERE project = $1 AND endpoint = $2"
                        + " AND state <> 'waiting' ORDER BY queued_at DESC LIMIT 1 OFFSET $3",
                    endpoint.values + [.count(countMax - 1)]
                ).first
                let oldest = max(time.milliseconds, try last?.integer() ?? .min)
                try connection.removeDeliveries(
                    "endpoint = $2 AND queued_at < $3 AND state <> 'waiting'", endpoint.values + [.integer(oldest)])
            }
        }
    }
}

extension SQLConnection {
    fileprivate func addMissing(_ deliveries: [Delivery]) throws(SQLError) {
        for delivery in deliveries {
            try run(
                "INSERT INTO history_deliveries (\(Delivery.columns)) VALUES (\(Delivery.parameters))"
                    + " ON CONFLICT DO NOTHING", delivery.values)
        }
    }

    fileprivate func raiseRevisions(for deliveries: [Delivery], by step: Int64) throws(SQLError) {
        for endpoint in Set(deliveries.map(\.endpoint)).sorted() {
            try makeStanding(of: endpoint)
            try run(
                "UPDATE history_endpoints SET revision = revision + $1 WHERE project = $2 AND id = $3",
                [.integer(step)] + endpoint.values)
        }
    }

    fileprivate func makeStanding(of endpoint: EndpointKey) throws(SQLError) {
        try run(
            "INSERT INTO history_endpoints (project, id, turn, number, revision) VALUES ($1, $2, 0, 0, 0)"
                + " ON CONFLICT DO NOTHING", endpoint.values)
    }

    /// With their attempts.
    ///
    /// - Parameter condition: beside the project, which is the first value
    fileprivate func removeDeliveries(_ condition: String, _ values: [SQLValue]) throws(SQLError) {
        let wanted = "project = $1 AND \(condition)"
        try run(
            "DELETE FROM history_attempts WHERE (project, endpoint, event) IN"
                + " (SELECT project, endpoint, event FROM history_deliveries WHERE \(wanted))", values)
        try run("DELETE FROM history_deliveries WHERE \(wanted)", values)
    }
}

extension EndpointKey {
    fileprivate var values: [SQLValue] { [.text(project), .text(id)] }
}

extension EndpointStanding {
    /// Both revisions share one column, so that a node of an older version sees every change.
    fileprivate static let noticeStep: Int64 = 1 << 24

    fileprivate init(_ row: inout SQLRow) throws(SQLError) {
        self.init()
        place = EventPlace(turn: try row.integer(), number: try row.integer())
        failingSince = try row.optionalInteger().map(Timestamp.init(milliseconds:))
        let pausedAt = try row.optionalInteger()
        let reason = try row.optionalText()
        if let pausedAt {
            pause = Pause(Pause.Reason(rawValue: reason ?? "") ?? .asked, at: .init(milliseconds: pausedAt))
        }
        (noticeRevision, revision) = try row.integer().quotientAndRemainder(dividingBy: Self.noticeStep)
    }
}

extension DeliveryAttempt.Result {
    fileprivate var values: [SQLValue] {
        [SQLValue(status.map { Int64($0) }), .integer(Int64(milliseconds)), SQLValue(problem)]
    }
}

extension Delivery.State {
    fileprivate init(_ row: inout SQLRow) throws(SQLError) {
        guard let state = Self(rawValue: try row.text()) else {
            throw .failed("the history was written by a newer version")
        }
        self = state
    }
}

extension Delivery {
    fileprivate static let columns =
        "project, endpoint, event, type, leaderboard, member, turn, number, details, queued_at, state, attempts,"
        + " first_attempt, next_attempt, last_status, last_milliseconds, last_problem"
    fileprivate static let parameters = (1...17).map { "$\($0)" }.joined(separator: ", ")

    fileprivate var values: [SQLValue] {
        endpoint.values + [
            .text(event), .text(type), .text(leaderboard), SQLValue(user), SQLValue(place?.turn),
            SQLValue(place?.number), SQLValue(details), .integer(queuedAt.milliseconds),
        ] + progress
    }

    /// What changes with each attempt.
    fileprivate var progress: [SQLValue] {
        [
            .text(state.rawValue), .integer(Int64(attemptCount)), SQLValue(firstAttempt?.milliseconds),
            SQLValue(nextAttempt?.milliseconds), SQLValue(last?.status.map { Int64($0) }),
            SQLValue((last?.milliseconds).map { Int64($0) }), SQLValue(last?.problem),
        ]
    }

    fileprivate init(_ row: inout SQLRow) throws(SQLError) {
        let endpoint = EndpointKey(project: try row.text(), id: try row.text())
        let event = try row.text()
        let type = try row.text()
        let leaderboard = try row.text()
        let user = try row.optionalText()
        let (turn, number) = (try row.optionalInteger(), try row.optionalInteger())
        let details = try row.optionalText()
        self.init(
            of: event, type, about: leaderboard, user: user, to: endpoint,
            at: turn.flatMap { turn in number.map { EventPlace(turn: turn, number: $0) } },
            queuedAt: Timestamp(milliseconds: try row.integer()))
        self.details = details
        state = try State(&row)
        attemptCount = Int(try row.integer())
        firstAttempt = try row.optionalInteger().map(Timestamp.init(milliseconds:))
        nextAttempt = try row.optionalInteger().map(Timestamp.init(milliseconds:))
        let status = try row.optionalInteger().map { Int($0) }
        let milliseconds = try row.optionalInteger()
        let problem = try row.optionalText()
        if let milliseconds {
            last = DeliveryAttempt.Result(status: status, milliseconds: Int(milliseconds), problem: problem)
        }
    }
}

import AdminUseCases
import ControlPlane
import EventHistories
import Events
import Formats
import HTTPTypes
import Leaderboards
import ShardModel
import UseCases

extension AdminRoute {
    private static let endpoint = "projects/{project}/endpoints/{endpoint}"

    static let webhooks: [AdminRoute] = [
        AdminRoute(.get, "projects/{project}/endpoints") { exchange in
            let reports = try await exchange.administration.endpoints(of: exchange.id("project"), exchange.call)
            return AdminAnswer(["items": .array(reports.map(\.json)), "next": .null])
        },
        AdminRoute(.post, "projects/{project}/endpoints") { exchange in
            let project: ProjectID = try exchange.id("project")
            let new = try exchange.read { $0.endpoint(isNew: true) }
            let (report, secret) = try await exchange.administration.createEndpoint(new, in: project, exchange.call)
            return .created(
                report.json(with: secret), version: report.project.version,
                at: "projects/\(project)/endpoints/\(report.endpoint.id)")
        },
        AdminRoute(.get, endpoint) { exchange in
            AdminAnswer(
                try await exchange.administration.endpoint(
                    exchange.id("endpoint"), of: exchange.id("project"), exchange.call))
        },
        AdminRoute(.patch, endpoint) { exchange in
            let edit = try exchange.read { $0.endpoint(isNew: false) }
            return AdminAnswer(
                try await exchange.administration.editEndpoint(
                    exchange.id("endpoint"), of: exchange.id("project"), edit, exchange.call))
        },
        AdminRoute(.delete, endpoint) { exchange in
            try exchange.readNothing()
            let id: EndpointID = try exchange.id("endpoint")
            try await exchange.administration.deleteEndpoint(id, of: exchange.id("project"), exchange.call)
            return AdminAnswer(["id": .string(id.text), "status": .string("deleted")])
        },
        AdminRoute(.post, endpoint + "/rotate") { exchange in
            let (report, secret) = try await exchange.administration.rotateEndpoint(
                exchange.id("endpoint"), of: exchange.id("project"), overlapSeconds: exchange.overlapSeconds,
                exchange.call)
            return AdminAnswer(report.json(with: secret), version: report.project.version)
        },
        AdminRoute(.post, endpoint + "/pause") { exchange in
            try exchange.readNothing()
            return AdminAnswer(
                try await exchange.administration.pauseEndpoint(
                    exchange.id("endpoint"), of: exchange.id("project"), exchange.call))
        },
        AdminRoute(.post, endpoint + "/resume") { exchange in
            let skips = try exchange.read { $0.flag("skip_waiting") }
            return AdminAnswer(
                try await exchange.administration.resumeEndpoint(
                    exchange.id("endpoint"), of: exchange.id("project"), skipsWaiting: skips, exchange.call))
        },
        AdminRoute(.post, endpoint + "/test") { exchange in
            let leaderboard = try exchange.read { $0.text("leaderboard", byteCount: 1...128) }
            return AdminAnswer(
                try await exchange.administration.testEndpoint(
                    exchange.id("endpoint"), of: exchange.id("project"), leaderboard: leaderboard, exchange.call
                ).json)
        },
        AdminRoute(.post, endpoint + "/replay") { exchange in
            let wanted = try exchange.read { $0.replay }
            let count = try await exchange.administration.replay(
                wanted, to: exchange.id("endpoint"), of: exchange.id("project"), exchange.call)
            return AdminAnswer(["events": .integer(count), "done": .boolean(!wanted.isTried)])
        },
        AdminRoute(.get, endpoint + "/deliveries", [.limit, .cursor, .state]) { exchange in
            let limit = try exchange.limit
            let found = try await exchange.administration.deliveries(
                to: exchange.id("endpoint"), of: exchange.id("project"), exchange.deliveryState,
                after: exchange.cursor(deliveryPlace), limit: limit, exchange.call)
            let next = found.count < limit ? nil : found.last.map { "\($0.queuedAt.milliseconds)-\($0.event)" }
            return AdminAnswer(["items": .array(found.map(\.json)), "next": .optional(next)])
        },
        AdminRoute(.get, endpoint + "/deliveries/{event}") { exchange in
            let (delivery, attempts) = try await exchange.administration.delivery(
                of: exchange.event, to: exchange.id("endpoint"), of: exchange.id("project"), exchange.call)
            guard case .object(let members) = delivery.json else { return AdminAnswer(delivery.json) }
            return AdminAnswer(
                .object(members + [JSONValue.Member("tried", .array(attempts.map(\.json)))]))
        },
        AdminRoute(.post, endpoint + "/deliveries/{event}/retry") { exchange in
            try exchange.readNothing()
            return AdminAnswer(
                try await exchange.administration.retryDelivery(
                    of: exchange.event, to: exchange.id("endpoint"), of: exchange.id("project"), exchange.call
                ).json)
        },
    ]
}

/// The place in a list of deliveries that its cursor names.
private func deliveryPlace(_ text: String) -> (queuedAt: Timestamp, event: String)? {
    let parts = text.split(separator: "-", maxSplits: 1).map(String.init)
    guard parts.count == 2, let at = ClientNumber.integer(parts[0], in: ClientNumber.safeCounts) else { return nil }
    return (Timestamp(milliseconds: Int64(at)), parts[1])
}

extension AdminAnswer {
    fileprivate init(_ report: EndpointReport) { self.init(report.json, version: report.project.version) }
}

extension Exchange {
    /// The id of an event in the path.
    fileprivate var event: String {
        get throws {
            guard let text = path["event"], text.hasPrefix("evt_"), text.utf8.count <= 200 else {
                throw AdminProblem(.invalidPath, "The id of an event begins with evt_.")
            }
            return text
        }
    }

    fileprivate var deliveryState: Delivery.State? {
        get throws {
            guard let text = query[AdminParameter.state.rawValue] else { return nil }
            guard let state = Delivery.State(rawValue: text) else {
                let words = Delivery.State.allCases.map(\.rawValue).joined(separator: ", ")
                throw AdminProblem(.invalidParameter, at: "state", "One of \(words) is allowed.")
            }
            return state
        }
    }
}

extension ObjectReader {
    private static let typeNames =
        EventType.listed.filter { !$0.isScore }.map(\.name) + [TopEntry.type] + Notice.Kind.allCases.map(\.rawValue)

    private var types: [String]? {
        let names = Self.typeNames
        return texts("types", countMax: names.count) { text in
            if names.contains(text) { return nil }
            if EventType(name: text)?.isScore == true {
                return "Scores aren't sent, since there are so many. Programs read them from GET /v1/events."
            }
            return "One of \(names.joined(separator: ", ")) is allowed."
        }
    }

    fileprivate func endpoint(isNew: Bool) -> EndpointEdit {
        var edit = EndpointEdit()
        if isNew || has("url") { edit.url = text("url", byteCount: 1...2000, required: true) ?? "" }
        edit.format = choice("format", of: WebhookEndpoint.Format.self)
        edit.types = types
        if has("leaderboards") {
            edit.leaderboards = .some(
                texts("leaderboards", countMax: KeyGrant.leaderboardCountMax, LeaderboardPattern.problem))
        }
        edit.isOrdered = has("ordered") ? flag("ordered") : nil
        edit.topCount = integer("top", in: 1...1000).map { Int($0) }
        return edit
    }

    fileprivate var replay: Administration.EndpointReplay {
        var replay = Administration.EndpointReplay()
        (replay.from, replay.to) = (time("from"), time("to"))
        replay.types = types ?? []
        replay.onlyFailed = flag("only_failed")
        replay.isTried = flag("dry_run")
        return replay
    }
}

extension EndpointReport {
    fileprivate var json: JSONValue { json(with: nil) }

    /// - Parameter secret: only where it is new
    fileprivate func json(with secret: String?) -> JSONValue {
        var members = [JSONValue.Member("id", .string(endpoint.id.text))]
        if let secret { members.append(JSONValue.Member("secret", .string(secret))) }
        func add(_ name: String, _ value: JSONValue) { members.append(JSONValue.Member(name, value)) }
        add("project", .string(project.id.text))
        add("url", .string(endpoint.shownURL))
        if endpoint.format != .standard { add("format", .string(endpoint.format.rawValue)) }
        add("types", .strings(endpoint.types))
        add("leaderboards", endpoint.leaderboards.map(JSONValue.strings) ?? .null)
        add("ordered", .boolean(endpoint.isOrdered))
        add("top", .integer(endpoint.topCount))
        add("status", .string(standing.pause == nil ? "active" : "paused"))
        add("paused_at", .time(standing.pause?.at))
        add("pause_reason", .optional(standing.pause?.reason.rawValue))
        add("failing_since", .time(standing.failingSince))
        add("old_secret_until", .time(endpoint.lastSecretEnd))
        add("created_at", .time(endpoint.createdAt))
        add(
            "last_week",
            .object(Delivery.State.allCases.map { .init($0.rawValue, .integer(counts[$0] ?? 0)) }))
        add("version", .integer(project.version))
        return .object(members)
    }
}

extension Delivery {
    fileprivate var json: JSONValue {
        [
            "event": .string(event), "type": .string(type),
            "leaderboard": leaderboard.isEmpty ? .null : .string(leaderboard), "state": .string(state.rawValue),
            "queued_at": .time(queuedAt), "attempts": .integer(attemptCount), "next_attempt": .time(nextAttempt),
            "last": last?.json ?? .null,
        ]
    }
}

extension DeliveryAttempt.Result {
    fileprivate var json: JSONValue {
        [
            "status": .optional(status.map { Int64($0) }), "milliseconds": .integer(milliseconds),
            "problem": .optional(problem),
        ]
    }
}

extension DeliveryAttempt {
    fileprivate var json: JSONValue {
        guard case .object(let members) = result.json else { return .null }
        return .object([.init("at", .time(at))] + members + [.init("answer", .string(answer))])
    }
}

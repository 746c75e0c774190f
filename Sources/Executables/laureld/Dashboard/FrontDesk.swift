import ControlPlane
import Dashboard
import Feeds
import HTTPConventions
import JSON
import Leaderboards
import NodeCalls
import Sharding
import UseCases

/// Admits anyone who has the operator's token or a member's.
struct FrontDesk: Reception {
    let administration: Administration
    let token: OperatorToken
    let service: any LeaderboardService

    func desk(for token: String) async throws -> (any Desk)? {
        do {
            guard let administrator = try await administration.owner(ofToken: token, operator: self.token) else {
                return nil
            }
            let call = AdminCall(administrator)
            var desk = OpenDesk(administration: administration, call: call, service: service)
            if case .member(let id, _, _) = administrator {
                desk.email = try await administration.member(id, call).email
            }
            return desk
        } catch let problem as AdminProblem {
            throw DashboardProblem(problem)
        }
    }
}

/// What a visitor may see and do, which is what the admin API lets them.
struct OpenDesk: Desk {
    let administration: Administration
    let call: AdminCall
    let service: any LeaderboardService
    /// Nil for the operator.
    var email: String?

    private static let keyPageCount = 500
    private static let anomalyCountMax = 5

    var visitor: Visitor {
        Visitor(name: call.administrator.text, email: email, isOperator: call.administrator == .operator)
    }

    func project(_ id: ProjectID) async throws -> Project? {
        do {
            let project = try await administration.project(id, call)
            return project.isDeleted ? nil : project
        } catch let problem as AdminProblem {
            if problem.code == .unknownProject { return nil }
            throw DashboardProblem(problem)
        }
    }

    func projects(of tenant: TenantID?, after id: ProjectID?, limit: Int) async throws -> Listing<Project> {
        let found = try await collect(limit + 1, after: id) {
            try await administration.projects(of: tenant, after: $0, limit: limit + 1, call)
        }
        return Listing(found, limit: limit) { $0.id.text }
    }

    func tenants(after id: TenantID?, limit: Int) async throws -> Listing<Tenant> {
        let found = try await collect(limit + 1, after: id) {
            try await administration.tenants(after: $0, limit: limit + 1, call)
        }
        return Listing(found, limit: limit) { $0.id.text }
    }

    /// Reads pages until it has `count` items or all. A page can be short, since deleted records use up its places.
    func collect<ID: RecordID, Item>(
        _ count: Int, after id: ID?, page: (ID?) async throws -> AdminPage<Item>
    ) async throws -> [Item] {
        var (items, place): ([Item], ID?) = ([], id)
        repeat {
            let part = try await ask { _ in try await page(place) }
            items += part.items
            place = part.next.map { ID(unchecked: $0) }
        } while place != nil && items.count < count
        return items
    }

    func rename(_ project: ProjectID, to name: String) async throws {
        _ = try await ask { try await $0.renameProject(project, to: name, call) }
    }

    func keys(of project: ProjectID) async throws -> [(record: KeyRecord, lastUse: Timestamp?)] {
        let keys = try await collect(.max, after: KeyID?.none) {
            try await administration.keys(of: project, after: $0, limit: Self.keyPageCount, call)
        }
        return keys.map { ($0.record, $0.lastUsedAt) }
    }

    func makeKey(named name: String, _ scopes: Scopes, in project: ProjectID) async throws -> String {
        let new = NewKey(name: name, grant: KeyGrant(scopes: scopes))
        return try await ask { try await $0.createKey(new, in: project, call).key.text }
    }

    func replaceKey(_ id: KeyID) async throws -> String {
        try await ask { try await $0.rotateKey(id, overlapSeconds: 86_400, call).key.text }
    }

    func revokeKey(_ id: KeyID) async throws { _ = try await ask { try await $0.revokeKey(id, call) } }

    func scores(of project: ProjectID, days: ClosedRange<Int>) async throws -> [Int] {
        let record = try await ask { try await $0.project(project, call) }
        let usage = try await ask { try await $0.usage(of: project, days: days.lowerBound - 1...days.upperBound, call) }
        return DailyCounts.scores(
            usage.rows, now: usage.now, days: days, isNew: record.createdAt.day >= days.lowerBound)
    }

    func changes(before revision: Int64?, limit: Int) async throws -> Listing<AuditEntry> {
        let found = try await ask { try await $0.audit(of: nil, before: revision, limit: limit + 1, call).items }
        return Listing(found, limit: limit) { String($0.revision) }
    }

    func name(of key: KeyID) async throws -> String {
        try await ask { try await $0.key(key, call).record.name }
    }

    func name(of token: TokenID) async throws -> String {
        let record = try await ask { try await $0.token(token, call) }
        return "\(record.name) of \(try await member(record.member).email)"
    }

    func may(_ right: VisitorRight, in project: Project) -> Bool {
        let needed: Right =
            switch right {
            case .change: .configure
            case .manageKeys, .manageMembers, .setBudgets, .rename: .manage
            case .manageOwners: .own
            }
        return (try? call.administrator.check(needed, in: project.tenant)) != nil
    }

    func setPublicBoards(_ boards: [PublicBoard], of project: Project) async throws {
        let patch: JSONValue = ["public_boards": .array(boards.map(\.json))]
        _ = try await ask { try await $0.configureProject(project.id, by: patch, call) }
    }

    func note(_ action: String, _ target: String, in project: Project) async throws {
        // The key of a sorted set may contain a zero byte, which no database stores.
        let target = target.replacing("\0", with: "\u{1A}00")
        try await ask { try await $0.note(action, "\(project.id)/\(target)", in: project.tenant, call) }
    }

    func ask<Value>(_ body: (Administration) async throws -> Value) async throws -> Value {
        do { return try await body(administration) } catch let problem as AdminProblem {
            throw DashboardProblem(problem)
        }
    }
}

extension OpenDesk {
    func service() async throws -> ServiceReport {
        var report = ServiceReport()
        let readiness = await service.readiness()
        if readiness != .ready { report.problems.append("This node is \(readiness.text).") }
        report.figures.append(("State", readiness.text))
        report.figures.append(("Shards", "\(service.shardCount)"))
        if let cluster = try await ask({ try await $0.overview(call) }) { report.add(cluster) }
        do {
            let (status, gaps) = try await administration.historyStatus(call)
            if let problem = status.problem { report.problems.append("The history doesn’t go on: \(problem)") }
            if !gaps.isEmpty {
                report.problems.append(
                    "The history lacks \(gaps.count) pieces. laurel feed refill fills them from a backup.")
            }
            if let waiting = status.waitingBytes {
                report.addFigure("The history has yet to read", bytes: Int(clamping: waiting))
            }
            if let waiting = status.waitingRecords {
                report.addFigure("The history has yet to read", records: Int(clamping: waiting))
            }
        } catch let problem as AdminProblem where problem.code == .notPossible {
            report.figures.append(("History", "off"))
        } catch let problem as AdminProblem {
            report.problems.append("The history can’t be asked. \(problem.detail)")
        }
        let anomalies = try await ask { try await $0.anomalies(of: nil, limit: Self.anomalyCountMax + 1, call) }
        report.problems += anomalies.prefix(Self.anomalyCountMax).map { "\($0.project): \($0.explanation)" }
        if anomalies.count > Self.anomalyCountMax {
            report.problems.append("There are earlier anomalies too. laurel anomalies list prints them.")
        }
        return report
    }
}

extension OpenDesk {
    func setDrained(_ isDrained: Bool, node: UInt64) async throws {
        try await ask { try await $0.setDrained(isDrained, node: node, call) }
    }
}

extension ServiceReport {
    fileprivate mutating func add(_ cluster: ClusterOverview) {
        problems += cluster.problems.map { $0.prefix(1).uppercased() + $0.dropFirst() + "." }
        nodes = cluster.nodes.map { node in
            let place = [node.zone, node.version].filter { !$0.isEmpty }.joined(separator: ", ")
            return Node(
                number: node.number, name: node.name, place: place, state: node.state,
                isDrained: node.isDrained, ownedCount: node.ownedCount, followedCount: node.followedCount)
        }
        for log in cluster.logs {
            if let fill = log.fill { figures.append(("Log \(log.name) is full to", "\(Int(fill * 100))%")) }
            for reader in log.readers {
                addReader(reader.name, of: log.name, waiting: reader.waiting.map { Int(clamping: $0) })
            }
        }
    }
}

extension DashboardProblem {
    fileprivate init(_ problem: AdminProblem) { self.init(problem.code.status, problem.detail) }
}

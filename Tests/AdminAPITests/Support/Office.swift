import Admission
import ControlPlane
import EventHistories
import Events
import Formats
import InMemoryPorts
import Leaderboards
import Logging
import LoggingSupport
import NodeCalls
import PortConformance
import ShardModel
import Synchronization
import Tenancy
import TestSupport

@testable import AdminAPI
@testable import AdminUseCases
@testable import UseCases

/// An administration over a database in memory, with a clock that only tests move and seeded randomness.
struct Office: Sendable {
    let database = InMemoryControlDatabase()
    let store: InMemoryControlStore
    let administration: Administration
    let history = InMemoryHistory()
    let accounts = FakeAccounts()
    let log = KeptLog(.error)
    private let state: State

    static let start = Timestamp(rfc3339: "2026-11-23T12:00:00Z")!
    static let pepper = KeyPepper(bytes: Array(0..<32))
    static let chief = AdminCall(.operator, requestID: "req-1")

    private final class State: Sendable {
        let now = Mutex(Office.start)
        let random: Mutex<SplitMix64>
        let changes = Mutex(0)

        init(seed: UInt64) { random = Mutex(SplitMix64(seed: seed)) }
    }

    /// With the plans that every node has.
    init(
        seed: UInt64 = 7, use: [String: Int64]? = [:], anomalies: [FoundAnomaly] = [],
        filtered: [FilterRule: FilterCounts] = [:], cluster: FakeCluster? = nil, regions: FakeRegions? = nil
    ) async throws {
        let state = State(seed: seed)
        self.state = state
        store = InMemoryControlStore(database: database)
        var hooks = Administration.Hooks()
        hooks.didChange = { state.changes.withLock { $0 += 1 } }
        hooks.use = { _ in
            guard let use else { throw ServiceError.stopping }
            return use
        }
        hooks.logger = log.logger
        hooks.anomalies = { project, tenant, limit in
            Array(
                anomalies.filter { report in
                    (project == nil || report.project == project) && (tenant == nil || report.tenant == tenant)
                }.prefix(limit))
        }
        hooks.filtered = { _ in filtered }
        hooks.history = HistoryHooks(history) {
            FeedStatus(waitingBytes: 7, heldBytesMax: 100, problem: "the disk is gone")
        }
        hooks.webhooks = WebhookHooks(history, rules: TargetRules()) { _, leaderboard, _ in
            guard leaderboard != "none" else { return nil }
            return EventDocument(
                id: "evt_x", type: .seasonClosed, at: Office.start, leaderboard: leaderboard ?? "quiz", user: nil,
                details: #""entries":0"#)
        }
        hooks.analytics = AnalyticsHooks(history) { _ in nil }
        hooks.accounts = AccountHooks(
            store: accounts, hasher: accounts, signUp: .closed, dashboardURL: { "https://example.com" }, mailer: nil)
        hooks.cluster = cluster
        hooks.regions = regions
        hooks.backup = BackupHooks(
            outline: { Array(#"{"shardCount":1}"#.utf8) },
            checkpoint: { shard, send in try await send(Array("checkpoint \(shard)".utf8)) },
            records: { group, position, send in
                try await send(Array("records \(group) ".utf8))
                try await send(Array("\(position)".utf8))
            }, control: { send in try await send(Array("{}".utf8)) })
        administration = Administration(
            store: store, billing: InMemoryBillingStore(beside: store), pepper: Office.pepper, hooks: hooks,
            clock: { state.now.withLock { $0 } },
            random: { count in
                state.random.withLock { random in
                    (0..<count).map { _ in UInt8(truncatingIfNeeded: random.next()) }
                }
            })
        let note = AuditNote(actor: "laureld", action: "service.start", target: "-", tenant: nil)
        _ = try await store.commit(
            [.insert(.plan(.unlimited)), .insert(.plan(.free)), .insert(.plan(.studio))], note, at: Office.start)
    }

    var now: Timestamp { state.now.withLock { $0 } }
    func advance(seconds: Int64) { state.now.withLock { $0 = $0.advanced(by: .seconds(seconds)) } }
    /// How often the node was told of a change.
    var changeCount: Int { state.changes.withLock { $0 } }

    func tenant(_ id: String = "acme", plan: Plan = .unlimited) async throws -> Tenant {
        try await administration.createTenant(
            id: TenantID(id), name: "Acme", plan: plan.id, Office.chief)
    }

    func project(_ id: String = "game", in tenant: TenantID = TenantID("acme")!) async throws -> Project {
        try await administration.createProject(id: ProjectID(id), name: "Game", in: tenant, Office.chief)
    }

    func key(in project: ProjectID = ProjectID("game")!, name: String = "server") async throws -> FreshKey {
        try await administration.createKey(
            name: name, grant: KeyGrant(scopes: [.read, .write]), in: project, Office.chief)
    }

    func member(
        _ email: String, _ role: Member.Role, of tenant: TenantID = TenantID("acme")!
    ) async throws -> Member {
        try await administration.addMember(email, as: role, to: tenant, Office.chief)
    }

    func configure(_ patch: JSONValue, _ id: ProjectID = ProjectID("game")!) async throws -> Project {
        try await administration.configureProject(id, by: patch, Office.chief)
    }

    /// The newest line of the audit log.
    func lastNote() async throws -> AuditNote? {
        try await administration.audit(of: nil, limit: 1, Office.chief).items.first?.note
    }
}

/// The error of a call; nil if it succeeds.
func refusal(_ body: () async throws -> Void) async throws -> AdminProblem? {
    do {
        try await body()
        return nil
    } catch let problem as AdminProblem {
        return problem
    }
}

/// The code of its error.
func code(_ body: () async throws -> Void) async throws -> AdminCode? { try await refusal(body)?.code }

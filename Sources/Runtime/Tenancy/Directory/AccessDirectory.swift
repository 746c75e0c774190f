internal import Admission
package import ControlPlane
internal import Leaderboards
package import Logging
internal import ServiceLifecycle
internal import Synchronization
internal import Telemetry

/// The keys, projects, tenants and plans of the control database, in memory and at most a quarter of a second old.
///
/// - Requests use it synchronously and never wait for the database.
/// - While the database is unavailable, known keys continue to work. Once the directory is older than `staleAfter`,
///   clients with an unknown key are told to try again, since the key may be new.
/// - Expired keys are refused at once, whatever the database says.
/// - If the database has lost commits, as after a failover, all records are read again. One that is empty or belongs to
///   another installation counts as unavailable.
package final class AccessDirectory: Service {
    package struct Configuration: Sendable {
        /// The time between two reads of the changes.
        package var interval = Duration.milliseconds(250)
        /// From this age on, an unknown key may be new rather than invalid.
        package var staleAfter = Duration.seconds(10)
        /// The time between two writes of the last uses of keys.
        package var useInterval = Duration.seconds(30)
        /// The time between two reads of the monthly requests.
        package var monthInterval = Duration.seconds(60)
        /// The maximum of changes in one read.
        package var changeCountMax = 1000

        package init() {}
    }

    /// Returns the stored number of requests that a project had in a month, on all nodes. Months are counted from
    /// January of the year 0.
    package typealias MonthlyRequests = @Sendable (_ project: ProjectID, _ month: Int64) async throws -> Int64
    /// Returns, in one query, a number for each project that differs after its monthly requests have changed. Projects
    /// without one are read every time.
    package typealias RequestMarks = @Sendable (_ today: Int) async throws -> [String: Int64]
    /// Receives records before they take effect, one call at a time: all that there are, or the changes since the last call.
    package typealias Observer = @Sendable (_ records: [ControlRecord], _ areAll: Bool) async -> Void

    let clock: AccessClock
    let store: any ControlStore
    let configuration: Configuration
    let monthlyRequests: MonthlyRequests
    let requestMarks: RequestMarks
    let monthReads = Mutex<[ProjectID: MonthRead]>([:])
    let usedUpMonthCount = Atomic<UInt64>(0)
    let logger: Logger
    private let didRead: Observer
    private let tables = Mutex(AccessTables())
    private let changeCount = Atomic<UInt64>(0)
    /// The time of the last complete read; 0 if there was none.
    private let freshAt = Atomic<UInt64>(0)
    private let refreshing = AsyncLock()
    /// The last commit that was read. Nil while the tables can't be continued from one.
    private let position = Mutex<Position?>(nil)
    let isForeign = Atomic(false)
    /// True from the discovery of lost changes until all records have been read again.
    let hasNotedLoss = Atomic(false)
    /// All endpoints as they were before a loss that isn't reported yet.
    let unreportedLoss = Mutex<[WebhookEndpoint]?>(nil)
    /// The origins of all projects, with the generation that they are from.
    let knownOrigins = Mutex((generation: UInt64.max, origins: Set<String>()))
    /// Those by slug, with the generation that they are from.
    let knownEndpoints = Mutex((generation: UInt64.max, endpoints: [String: [WebhookEndpoint]]()))
    let publicBoards = Mutex((generation: UInt64.max, boards: [String: (project: Project, board: PublicBoard)]()))

    package init(
        store: any ControlStore, clock: AccessClock = .system, configuration: Configuration = Configuration(),
        logger: Logger, monthlyRequests: @escaping MonthlyRequests = { _, _ in 0 },
        requestMarks: @escaping RequestMarks = { _ in [:] },
        didRead: @escaping Observer = { _, _ in }
    ) {
        self.store = store
        self.clock = clock
        self.configuration = configuration
        self.logger = logger
        self.monthlyRequests = monthlyRequests
        self.requestMarks = requestMarks
        self.didRead = didRead
    }

    // MARK: Reading

    func key(_ digest: KeyDigest) -> KeyAccess? { tables.withLock { $0.keys[digest] } }
    func project(_ id: ProjectID) -> ProjectAccess? { tables.withLock { $0.projects[id] } }
    func quota(ofTenant id: TenantID) -> Quota { tables.withLock { $0.quota(ofTenant: id) } }

    /// Of a tenant or of all, in the order of their IDs and without deleted ones.
    package func firstProjects(of tenant: TenantID?, count: Int) -> [Project] {
        tables.withLock { $0.firstProjects(of: tenant, count: count) }
    }

    /// Differs after each change.
    var generation: UInt64 { changeCount.load(ordering: .acquiring) }

    /// The time since the last complete read; nil before the first one.
    package var age: Duration? {
        let fresh = freshAt.load(ordering: .relaxed)
        return fresh == 0 ? nil : .nanoseconds(Int64(max(clock.uptime().nanoseconds, fresh) - fresh))
    }

    var keys: [KeyAccess] { tables.withLock { Array($0.keys.values) } }
    var projects: [ProjectAccess] { tables.withLock { Array($0.projects.values) } }

    /// The projects that have had requests since the last call.
    func takeServedProjects() -> [ProjectAccess] { tables.withLock { $0.served }.take().compactMap(project) }

    var isStale: Bool { age.map { $0 > configuration.staleAfter } ?? true }

    /// The last one that was read. Nil while all records have to be read.
    package var revision: Int64? { position.withLock { $0?.revision } }

    /// If the database was found to have lost changes since the last call, returns all endpoints as they were before.
    package func takeLoss() -> [WebhookEndpoint]? { unreportedLoss.withLock { exchange(&$0, with: nil) } }

    // MARK: Refreshing

    /// Reads the changes from the database. Called after each change in this process, so that it takes effect at once.
    package func refresh() async throws(ControlError) {
        // Concurrent reads could replace newer records with older ones.
        await refreshing.begin()
        defer { refreshing.end() }
        let began = clock.uptime()
        if try await !readChanges() { try await reload() }
        freshAt.store(max(1, began.nanoseconds), ordering: .relaxed)
    }

    /// Starts from a copy. The directory stays stale, and its first refresh reads all records.
    package func preload(_ records: [ControlRecord]) { enter(records) }

    /// Has the first refresh look for changes that the database lost while the node was stopped. Ignores the copy of
    /// another installation, since the operator may have replaced the database.
    package func recall(_ copy: [ControlRecord]) async throws(ControlError) {
        var known = AccessTables()
        let now = clock.now()
        for record in copy { known.apply(record, at: now) }
        guard let first = known.firstTenant, try await store.tenant(first.id)?.createdAt == first.createdAt else {
            return
        }
        tables.withLock { [known] in $0 = known }
    }

    /// Returns false if there is no position from which the database continues.
    private func readChanges() async throws(ControlError) -> Bool {
        guard let known = position.withLock({ $0 }) else { return false }
        guard let (records, end) = try await self.records(after: known) else {
            // The commit's audit entry may merely have been trimmed while this node was cut off.
            let isTrimmed = try await store.changes(after: known.revision, limit: 1).previousStamp == .start
            if !isTrimmed { noteLoss(upTo: known.revision) }
            position.withLock { $0 = nil }
            return false
        }
        if !records.isEmpty {
            await didRead(records, false)
            enter(records)
        }
        position.withLock { $0 = end }
        return true
    }

    private func reload() async throws(ControlError) {
        // Requests continue with the old tables while the new ones are built.
        var new = tables.withLock { $0 }
        let (records, end) = try await allRecords(replacing: new)
        await didRead(records, true)
        new.replace(with: records, at: clock.now())
        tables.withLock { [new] in $0 = new }
        position.withLock { $0 = end }
        announce(records)
    }

    private func enter(_ records: [ControlRecord]) {
        let now = clock.now()
        tables.withLock { tables in
            tables.forgetLongEndedKeys(at: now)
            for record in records { tables.apply(record, at: now) }
        }
        announce(records)
    }

    private func announce(_ records: [ControlRecord]) {
        changeCount.add(1, ordering: .releasing)
        for case .project(let changed) in records {
            let (problems, subject) = (project(changed.id)?.problems ?? [], "the settings of \(changed.id)")
            if problems.isEmpty || changed.isDeleted {
                RaisedFaults.clear(subject)
            } else {
                let message = "A project has invalid settings: \(problems.joined(separator: "; "))."
                logger.raise(.warning(.configuration, message, advice: "Save its settings again."), of: subject)
            }
        }
    }

    // MARK: Keeping up

    /// Reads changes until the service shuts down, then stores the last uses.
    package func run() async {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                group.addTask { await self.keepFresh() }
                group.addTask { await self.clock.every(self.configuration.useInterval) { await self.writeUses() } }
                group.addTask { await self.keepMonths() }
            }
        }
        // A call to the database would fail in a cancelled task.
        await Task { await self.writeUses() }.value
    }

    private func keepFresh() async {
        var isWell = true
        while (try? await clock.pause(configuration.interval)) != nil, !Task.isCancelled {
            do throws(ControlError) {
                try await refresh()
                if !isWell { logger.notice("the control database is available again") }
                isWell = true
            } catch {
                if isWell { logger.error("the control database is unavailable; known keys continue to work: \(error)") }
                isWell = false
            }
        }
    }

    /// Stores when keys were last used. A failed write is repeated next time.
    package func writeUses() async {
        let used = tables.withLock { tables in
            tables.keys.values.compactMap { key in key.use.unwritten.map { (key.record.id, key.use, $0) } }
        }
        guard !used.isEmpty else { return }
        do throws(ControlError) {
            try await store.noteUse(of: Dictionary(used.map { ($0.0, $0.2) }, uniquingKeysWith: max))
            for (_, use, time) in used { use.noteWritten(time) }
        } catch {
            logger.debug("can't store the last uses of keys; trying again: \(error)")
        }
    }
}

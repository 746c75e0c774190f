import Billing
package import ControlPlane
package import EventHistories
import Leaderboards
package import Logging
package import NodeCalls
import ServiceLifecycle

/// Reads the meters, warns of budgets and limits, and closes months.
///
/// Each node does it for the projects and tenants in its `JobShare`.
/// Every step can be repeated, also by two nodes at once.
package struct Bookkeeper: Service {
    private static let interval = Duration.seconds(15)
    /// Until the first reading has succeeded: for a log that is new to the store, counting begins with it.
    private static let firstInterval = Duration.milliseconds(250)

    package let rounds = JobRounds()
    private let control: any ControlStore
    private let store: any BillingStore
    private let meters: MeterReader
    private let post: Notice.Post
    private let share: JobShare.Source
    private let clock: any NodeClock
    private let logger: Logger
    private let closing: Bulkhead
    private let warning: Bulkhead

    package init(
        _ control: any ControlStore, _ store: any BillingStore, reading meters: MeterReader,
        post: @escaping Notice.Post,
        share: @escaping JobShare.Source, clock: any NodeClock, logger: Logger
    ) {
        self.control = control
        self.store = store
        self.meters = meters
        self.post = post
        self.share = share
        self.clock = clock
        self.logger = logger
        closing = Bulkhead("closing a statement", logger: logger)
        warning = Bulkhead("checking budgets", logger: logger)
    }

    /// What is remembered from one step to the next.
    struct Memory {
        /// The share at the last reading.
        var share: JobShare?
        var hasRead: Bool { share != nil }
        /// Tenants whose usage has changed since they were checked.
        var unchecked: Set<String> = []
        var budgets: [String: [MonthlyBudget]] = [:]
    }

    /// Call before the node takes requests. After an early crash, their usage would pass for that of a restored log.
    package func storeBaseline() async throws {
        if let round = meters.baseline { _ = try await store.enter(round) }
    }

    /// Works until the service shuts down, and then reads the meters once more.
    package func run() async {
        var job = PeriodicJob(
            "billing", every: Self.interval, state: Memory(), clock: clock, logger: logger,
            when: { await !share().isEmpty }
        ) { memory in
            do { try await step(&memory) } catch is ServiceError where !memory.hasRead {
                JobRound.leave("the meters", "shards don't respond while the node starts")
            }
        }
        job.interval = { $0.hasRead ? Self.interval : Self.firstInterval }
        (job.keepsStateAfterError, job.rounds) = (true, rounds)
        await job.run()
        let last = await share()
        if Task.isCancelled || last.isEmpty { return }
        do { _ = try await store.enter(meters.read(last, by: clock)) } catch {
            logger.notice("can't record usage; the next reading will include it: \(error)")
        }
    }

    func step(_ memory: inout Memory) async throws {
        let share = await share()
        if share.isEmpty { return }
        // The store may not know this log yet, and then needs the starting point of every project.
        let round = try await meters.read(memory.hasRead ? share : .all, by: clock)
        memory.unchecked.formUnion(try await store.enter(round))
        let tenants = Set(round.readings.map(\.tenant))
        // Another node may have stored a reading, and died before its warnings.
        if share != memory.share { memory.unchecked.formUnion(tenants) }
        memory.share = share
        try await closeMonths(in: share, at: round.at)
        try await warn(tenants, &memory, at: round.at)
    }

    /// Closes the statements of this node's tenants. A month stays open until the coordinator finds that no tenant
    /// lacks its statement. The others get theirs on time, also for later months.
    private func closeMonths(in share: JobShare, at now: Timestamp) async throws {
        var next = try await store.firstOpenMonth()
        var isComplete = share.isCoordinator
        while let month = next, month.closesAt <= now {
            var count = 0
            try await control.forAllTenants { page in
                let wanted = page.filter { isComplete || share.includes(tenant: $0.id.text) }
                let failed = try await closing.run(batch: wanted, subject: { "tenant \($0.id.text) in \(month)" }) {
                    tenants in
                    let closed = Set(
                        try await store.statements(of: tenants.map(\.id.text), in: month...month).map(\.tenant))
                    let rest = tenants.filter { !closed.contains($0.id.text) }
                    let open = try await store.accounts(of: rest, in: month).compactMap(\.statement)
                    let own = open.filter { share.includes(tenant: $0.tenant) }
                    try await store.add(own.map { $0.closed(at: now) })
                    if own.count < open.count { isComplete = false }
                    count += closed.count + own.count
                }
                if !failed.isEmpty { isComplete = false }
            }
            guard isComplete else {
                if share.isCoordinator { JobRound.leave("\(month)", "a tenant lacks its statement") }
                next = month.next
                continue
            }
            try await store.noteClosed(month)
            if count > 0 { logger.notice("closed \(month) with \(count) statements") }
            next = try await store.firstOpenMonth()
        }
    }

    private func warn(_ tenants: Set<String>, _ memory: inout Memory, at now: Timestamp) async throws {
        let wanted = tenants.union(memory.unchecked)
        let own = meters.customers().filter { !$0.project.isDeleted && wanted.contains($0.tenant.id.text) }
        let customers = Dictionary(grouping: own, by: \.tenant.id.text)
        memory.unchecked.formIntersection(customers.keys)
        memory.budgets = memory.budgets.filter { customers[$0.key] != nil }
        let ids = customers.keys.sorted()
        for start in stride(from: 0, to: ids.count, by: 512) {
            _ = try await warning.run(batch: Array(ids[start...].prefix(512)), subject: { "tenant \($0)" }) { ids in
                let budgets = try await store.budgets(of: ids)
                let due = ids.filter { memory.unchecked.contains($0) || budgets[$0] != memory.budgets[$0] }
                if !due.isEmpty { try await warn(due, of: customers, at: now) }
                memory.unchecked.subtract(due)
                for id in due { memory.budgets[id] = budgets[id] }
            }
        }
    }

    private func warn(_ tenants: [String], of customers: [String: [MeterReader.Customer]], at now: Timestamp)
        async throws
    {
        let month = Month(day: now.day)
        let accounts = try await store.accounts(of: tenants.map { customers[$0]![0].tenant }, in: month)
        let notices = accounts.flatMap { $0.warnings(for: customers[$0.tenant] ?? [], at: now) }
        let given = try await store.givenWarnings(among: notices.map(\.id))
        let new = notices.filter { !given.contains($0.id) }
        // Before they are noted: after a crash in between they are posted again, with the same ids.
        try await post(new)
        try await store.noteWarnings(Set(new.map(\.id)), in: month)
    }
}

package import ControlPlane
internal import Leaderboards
internal import Logging
internal import Synchronization

// The monthly requests of projects whose plan limits them. This node counts its own in memory; `UsageWriter` stores the
// totals from the log, which include other nodes and earlier starts.
extension AccessDirectory {
    /// How often the requests of a project were read since its mark has changed.
    struct MonthRead {
        /// A total can be stored up to a minute after the mark.
        static let countMax = 3

        let day: Int
        let mark: Int64?
        var count = 0
        var total: Int64 = 0
    }

    /// Differs after a change of any project's quota, or of whether its monthly requests are used up.
    package var limitsRevision: UInt64 {
        generation &+ usedUpMonthCount.load(ordering: .acquiring) &+ UInt64(truncatingIfNeeded: clock.now().month)
    }

    func noteUsedUpMonth() { usedUpMonthCount.add(1, ordering: .releasing) }

    func keepMonths() async {
        repeat {
            await readMonths()
        } while (try? await clock.sleep(configuration.monthInterval)) != nil && !Task.isCancelled
    }

    /// Reads this month's requests of the projects with a limit, unless they are unchanged.
    package func readMonths() async {
        let (now, limited) = (clock.now(), projects.filter { $0.requestsPerMonth != nil })
        if limited.isEmpty { return }
        // Without marks all projects are read, which reports the error.
        let marks = try? await requestMarks(now.day)
        for project in limited {
            let id = project.project.id
            var read = MonthRead(day: now.day, mark: marks?[id.text])
            if let last = monthReads.withLock({ $0[id] }), last.day == read.day, last.mark == read.mark { read = last }
            if read.mark != nil, read.count >= MonthRead.countMax { continue }
            do {
                let total = try await monthlyRequests(id, now.month)
                project.state.month.note(total, in: now.month)
                if total >= project.requestsPerMonth ?? .max { noteUsedUpMonth() }
                (read.count, read.total) = (read.count + 1, total)
                monthReads.withLock { [read] in $0[id] = read }
            } catch {
                // `keepFresh` reports an outage once for all projects.
                if case ControlError.unavailable = error { continue }
                logger.warning("can't read the monthly requests of project \(id.text); trying again: \(error)")
            }
        }
        let tenants = Set(limited.filter(\.project.isDeleted).map(\.project.tenant))
        let affected = limited.filter { tenants.contains($0.project.tenant) }
        for own in Dictionary(grouping: affected, by: \.project.tenant).values { chargeDeleted(among: own, at: now) }
    }

    /// Keeps a tenant from renewing its monthly requests by replacing a project.
    ///
    /// The requests of deleted projects use up the plan's free slots first, and then what the newest projects have left.
    private func chargeDeleted(among projects: [ProjectAccess], at now: Timestamp) {
        let live = projects.filter { !$0.project.isDeleted }.sorted {
            ($0.project.createdAt, $0.project.id) > ($1.project.createdAt, $1.project.id)
        }
        guard let quota = live.first?.quota, quota.isSoft != true, let limit = quota.requestsPerMonth,
            let slots = quota.projects
        else { return }
        func used(_ access: ProjectAccess) -> Int64 {
            let read = monthReads.withLock { $0[access.project.id] }
            return read.map { $0.day == now.day ? min($0.total, limit) : 0 } ?? 0
        }
        let room = max(0, slots - Int64(live.count)).multipliedReportingOverflow(by: limit)
        if room.overflow { return }
        var debt = projects.filter(\.project.isDeleted).reduce(0) { $0 + used($1) } - room.partialValue
        for heir in live where debt > 0 {
            let total = min(used(heir) + debt, limit)
            heir.state.month.note(total, in: now.month)
            if total == limit { noteUsedUpMonth() }
            debt -= total - used(heir)
        }
    }

    /// Reads the totals that the nodes have stored in a control store.
    package static func monthlyRequests(in store: any ControlStore) -> MonthlyRequests {
        { project, month in
            guard let first = firstDay(of: month), let next = firstDay(of: month + 1) else { return 0 }
            return try await store.usage(of: project, days: first...next - 1).filter { $0.metric == UsageRow.requests }
                .reduce(0) { $0 + $1.value }
        }
    }

    private static func firstDay(of month: Int64) -> Int? {
        CivilDate(year: Int(month / 12), month: Int(month % 12) + 1, day: 1).map { CivilTime($0).asUTC.day }
    }
}

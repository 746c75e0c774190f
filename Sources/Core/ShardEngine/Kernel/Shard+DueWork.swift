package import Leaderboards
import ShardModel

// Seasons that have ended and entries that have expired. At midnight much is due at once, and scores come first: the
// leaderboards are found once and worked on a few at a time.
extension Shard {
    /// The `Work` after which a step takes no further leaderboard.
    static let dueWorkMax = 256

    /// The next time at which `doDueWork` has something to do.
    package var nextDeadline: Timestamp? { leaderboards.values.lazy.compactMap { self.nextDue(of: $0) }.min() }

    private func nextDue(of residency: Residency) -> Timestamp? {
        let next =
            if case .resident(let leaderboard) = residency { leaderboard.nextDueInMemory } else { residency.nextDue }
        guard let due = next else { return nil }
        guard !usage.pausedProjects.isEmpty, usage.pausedProjects.contains(residency.key.project) else { return due }
        return residency.kind.isInTrash ? due : nil
    }

    /// False if `doDueWork` has nothing to do. O(1).
    package func mayHaveDueWork(at now: Timestamp) -> Bool {
        guard !isDueWorkLeft, let bound = usage.residents.dueBound, bound > now else { return true }
        return usage.residents.contains { nextDue(of: .resident($0)) ?? .never <= now }
    }

    /// Whether `doDueWork` has something to do. O(1), except for the first call and after something was due.
    package func hasDueWork(at now: Timestamp) -> Bool {
        if isDueWorkLeft || usage.residents.dueBound ?? now > now { return mayHaveDueWork(at: now) }
        var next = Timestamp.never
        for residency in leaderboards.values {
            next = min(next, nextDue(of: residency) ?? .never)
            if next <= now { return true }
        }
        usage.residents.dueBound = next
        return false
    }

    /// Whether the last call of `doDueWork` has left something.
    package var isDueWorkLeft: Bool { !usage.residents.dueQueue.isEmpty }

    /// The projects for which `doDueWork` has something to do. Visits every leaderboard, unless nothing is due.
    package func projectsWithDueWork(at now: Timestamp) -> Set<String> {
        guard hasDueWork(at: now) else { return [] }
        return Set(leaderboards.values.lazy.filter { self.nextDue(of: $0) ?? .never <= now }.map(\.key.project))
    }

    /// The projects with a check of runs that is due after a rest of up to a minute.
    ///
    /// - Parameter projects: those whose leaderboards it may visit; nil for all
    package func projectsWithRestingChecks(among projects: Set<String>?, at now: Timestamp) -> Set<String> {
        let soon = now.advanced(by: .seconds(60))
        guard mayHaveDueWork(at: soon) else { return [] }
        func isResting(_ residency: Residency?) -> Bool {
            guard case .resident(let leaderboard)? = residency, leaderboard.awaitsRunCheck else { return false }
            return nextDue(of: .resident(leaderboard)) ?? .never <= soon
        }
        guard let projects else { return Set(leaderboards.values.filter { isResting($0) }.map(\.key.project)) }
        return projects.filter { project in
            var isFound = false
            numbers.forEach(of: project, from: .behind(id: nil)) { _, number in
                isFound = isResting(leaderboards[number])
                return !isFound
            }
            return isFound
        }
    }

    /// The pieces to load for the next call of `doDueWork`.
    package func missingForDueWork(at now: Timestamp) -> [MissingPiece] {
        findDueWork(at: now)
        var pinned: [Members] = []
        defer { usage.residents.dueQueue.pinned = pinned }
        return usage.residents.dueQueue.nextStep.flatMap { number -> [MissingPiece] in
            switch leaderboards[number] {
            case .stored(let stored): return [.leaderboard(stored)]
            case .resident(let leaderboard):
                if let season = leaderboard.missingSeasonToCheck { return [season] }
                if leaderboard.isClearingLevel { return missingParts(of: leaderboard) }
                let expires = leaderboard.form.expires || leaderboard.form.definition.expiry.seasonsKept != nil
                if expires, let whole = missingWhole(whole(of: leaderboard.key)) { return [whole] }
                return results.missingForLevelPass(of: leaderboard, at: now, pinning: &pinned)
                    + runs.missingForCheck(of: leaderboard, at: now, pinning: &pinned)
            case nil: return []
            }
        }
    }

    private func findDueWork(at now: Timestamp) {
        guard usage.residents.dueQueue.needsSearch(at: now) else { return }
        var (found, next) = ([String: [UInt32]](), Timestamp.never)
        for (number, residency) in leaderboards {
            guard let due = nextDue(of: residency) else { continue }
            if due <= now { found[residency.key.project, default: []].append(number) } else { next = min(next, due) }
        }
        usage.residents.dueQueue = DueQueue(found, at: now, nextDue: next)
    }

    /// Seals seasons that are due, and removes entries that have expired, in the next few leaderboards. Stops when the
    /// record is large enough. Returns how many there were.
    ///
    /// Precondition: everything that `missingForDueWork(at:)` returns is loaded. Other leaderboards wait.
    @discardableResult
    package func doDueWork(into record: inout RecordBuilder) -> Int {
        findDueWork(at: record.time)
        defer { usage.residents.dueQueue.pinned = [] }
        var count = 0
        let workEnd = record.work + Self.dueWorkMax
        for number in usage.residents.dueQueue.nextStep {
            if case .resident(let leaderboard)? = leaderboards[number], let due = leaderboard.nextDueInMemory,
                due <= record.time, !moves.isAway(whole(of: leaderboard.key))
            {
                count += doDueWork(in: leaderboard, into: &record)
                guard record.hasRoomForDueWork, record.work < workEnd else {
                    if count > 0 { usage.residents.dueQueue.postponeFirst() }
                    return count
                }
            }
            usage.residents.dueQueue.removeFirst()
        }
        return count
    }

    func doDueWork(in leaderboard: Leaderboard, into record: inout RecordBuilder) -> Int {
        if leaderboard.kind.isInTrash {
            discard(leaderboard.number, into: &record)
            return 1
        }
        if leaderboard.kind == .playerDirectory {
            let count = accounts.removeExpiredMarks(from: leaderboard, into: &record)
            return count + follows.continueRetiring(in: leaderboard, into: &record)
        }
        if leaderboard.draft?.state.expiresAt ?? .never <= record.time {
            let count = drafts.byteCount(toRemoveDraftOf: leaderboard, &record)
            if record.hasRoom(for: count) { drafts.removeDraft(of: leaderboard, into: &record) }
        }
        var count = atomicSubmissions.findOverdue(in: leaderboard, into: &record)
        count += results.settleResults(of: leaderboard, into: &record)
        count += runs.expire(in: leaderboard, into: &record)
        count += runs.check(leaderboard, into: &record)
        var run = ClosingRun()
        for slot in leaderboard.seasons where !slot.isClosed {
            guard leaderboard.closing(of: slot) <= leaderboard.time(at: record.time) else { continue }
            if !record.hasRoomForDueWork { return count }
            let logged = record.operationCount
            let isPostponed = runs.postpones(slot, of: leaderboard, into: &record)
            if !isPostponed { close(slot, of: leaderboard, &run, into: &record) }
            if !isPostponed || record.operationCount > logged { count += 1 }
        }
        count += results.continueLevelPasses(of: leaderboard, into: &record)
        count += tickets.forgetExpired(in: leaderboard, into: &record)
        count += levelClearing.doDueWork(in: leaderboard, into: &record)
        let expiredCount = removeExpired(from: leaderboard, into: &record)
        if expiredCount > 0, leaderboard.kind.isPart { inMemory(whole(of: leaderboard.key))?.recheckRuns() }
        return count + expiredCount + continueCleanup(of: leaderboard, into: &record)
    }
}

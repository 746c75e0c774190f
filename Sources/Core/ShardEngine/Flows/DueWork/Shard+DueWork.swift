package import Leaderboards
package import ShardModel

// The `TimedWork` that is due. At midnight much is due at once, and scores come first: the
// leaderboards are found once and worked on a few at a time.
extension Shard {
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

    /// The projects with a check of runs or results that is due after a rest of up to a minute.
    ///
    /// - Parameter projects: those whose leaderboards it may visit; nil for all
    package func projectsWithRestingChecks(among projects: Set<String>?, at now: Timestamp) -> Set<String> {
        let soon = now.advanced(by: .seconds(60))
        guard mayHaveDueWork(at: soon) else { return [] }
        func isResting(_ residency: Residency?) -> Bool {
            guard case .resident(let leaderboard)? = residency,
                leaderboard.awaitsRunCheck || leaderboard.nextRelease != nil
            else { return false }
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
        let pieces = usage.residents.dueQueue.nextStep.flatMap { number -> [MissingPiece] in
            switch leaderboards[number] {
            case .stored(let stored): return [.leaderboard(stored)]
            case .resident(let leaderboard):
                return Components.timedWork(of: leaderboard.kind).flatMap {
                    $0.init(shard: self).missing(for: leaderboard, at: now, pinning: &pinned)
                }
            case nil: return []
            }
        }
        // Many levels, and several kinds of work, may need the same leaderboard.
        var seen = Set<MissingPiece>()
        return pieces.filter { seen.insert($0).inserted }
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

    /// Does the timed work of the next few leaderboards. Stops when the record is large enough. Returns how many things
    /// it did.
    ///
    /// Precondition: everything that `missingForDueWork(at:)` returns is loaded. Other leaderboards wait.
    @discardableResult
    package func doDueWork(
        into record: inout RecordBuilder, failed: (LeaderboardKey, Refusal) -> Void = { _, _ in }
    ) -> Int {
        findDueWork(at: record.time)
        defer { usage.residents.dueQueue.pinned = [] }
        var count = 0
        let workEnd = record.work + Self.dueWorkMax
        for number in usage.residents.dueQueue.nextStep {
            if case .resident(let leaderboard)? = leaderboards[number], let due = leaderboard.nextDueInMemory,
                due <= record.time, !moves.isAway(whole(of: leaderboard.key))
            {
                do { count += try doDueWork(in: leaderboard, into: &record) } catch {
                    // It stays due, and the others go on.
                    failed(leaderboard.key, error)
                }
                guard record.hasRoomForDueWork, record.work < workEnd else {
                    if count > 0 { usage.residents.dueQueue.postponeFirst() }
                    return count
                }
            }
            usage.residents.dueQueue.removeFirst()
        }
        return count
    }

    /// Lets each kind of timed work take a step.
    ///
    /// - Throws: the first error of a step, after the others have had their turn
    func doDueWork(in leaderboard: Leaderboard, into record: inout RecordBuilder) throws(Refusal) -> Int {
        var (count, failure) = (0, Refusal?.none)
        for work in Components.timedWork(of: leaderboard.kind) {
            do { count += try work.init(shard: self).step(in: leaderboard, into: &record) } catch {
                failure = failure ?? error
            }
        }
        if let failure { throw failure }
        return count
    }
}

import Leaderboards
import RankTrees
import ShardModel

extension Leaderboard {
    /// Enters a score into the all-time board and into the current season of every window: into all of them, or into
    /// none if a sum overflows.
    ///
    /// The seasons must have been opened. Those that are already sealed don't change, and the outcome says so.
    /// - Parameter known: the member's slot, if it was looked up before
    func apply(_ operation: SubmissionOperation, known: UInt32?) throws(ScoreError) -> SubmissionOutcome {
        let member = known ?? members.table.find(operation.user)
        let allTime = allTime
        let plan = try plan(operation, for: member, in: allTime)
        if form.definition.windows.isEmpty, form.definition.dimensions.isEmpty {
            return enter(plan, operation, member ?? addMember(named: operation.user), intoAllTime: allTime)
        }
        let seasons = try seasonPlans(operation, for: member)
        let isAccepted = plan.change.isAccepted || seasons.contains { $0.isAccepted }
        let known = member ?? addMember(named: operation.user)
        if !form.definition.runDimensions.isEmpty { noteRunValues(operation.attributes) }
        // In older records every run changed the member's dimensions, even if it wasn't accepted.
        if isAccepted || !operation.goesByTime { applyAttributes(of: operation, to: known) }
        var outcome = enter(plan, operation, known, intoAllTime: allTime)
        outcome.windows.reserveCapacity(seasons.count)
        for season in seasons {
            switch season {
            case .open(let board, let plan): outcome.windows.append(enter(plan, operation, known, intoSeason: board))
            case .late(let window, let id): outcome.windows.append(.late(for: id, of: window, score: operation.score))
            }
        }
        return outcome
    }

    /// Throws the same errors as `apply`.
    func check(_ operation: SubmissionOperation) throws(ScoreError) {
        guard let member = members.table.find(operation.user) else { return }
        _ = try plan(operation, for: member, in: allTime)
        _ = try seasonPlans(operation, for: member)
    }

    /// Whether `apply` would change an entry.
    func accepts(_ operation: SubmissionOperation, of member: UInt32) throws(ScoreError) -> Bool {
        let plan = try plan(operation, for: member, in: allTime)
        let seasons = try seasonPlans(operation, for: member)
        return plan.change.isAccepted || seasons.contains { $0.isAccepted }
    }

    /// Whether a submission enters a ranking in which the member has no entry, or a worse first column than `value`.
    func improves(_ operation: SubmissionOperation, with value: Double, of member: UInt32?) throws(ScoreError) -> Bool {
        guard let member else { return true }
        var plans = [try plan(operation, for: member, in: allTime)]
        for case .open(_, let plan) in try seasonPlans(operation, for: member) { plans.append(plan) }
        return plans.contains { plan in
            guard let old = plan.old?.value(0).double else { return true }
            return rules.first.order == .ascending ? value < old : value > old
        }
    }

    /// The boards whose entry would take the score's metadata, without seasons that have yet to be opened.
    func boardsTakingMetadata(from operation: SubmissionOperation, of member: UInt32) throws(ScoreError) -> [Board] {
        let first = SeasonPlan.open(allTime, try plan(operation, for: member, in: allTime))
        var boards: [Board] = []
        for case .open(let board, let plan) in try [first] + seasonPlans(operation, for: member)
        where plan.change.isAccepted && plan.change.takesMetadata { boards.append(board) }
        return boards
    }

    /// The effect of a submission on one board.
    private struct Plan {
        let old: Score?
        let change: EntryChange
    }

    private enum SeasonPlan {
        case open(Board, Plan)
        case late(window: String, season: String)

        var isAccepted: Bool {
            if case .open(_, let plan) = self { return plan.change.isAccepted }
            return false
        }
    }

    private func plan(
        _ operation: SubmissionOperation, for member: UInt32?, in board: Board
    ) throws(ScoreError) -> Plan {
        guard let slot = member.flatMap({ board.slot(of: $0) }) else {
            return Plan(old: nil, change: try form.definition.combine(operation.score, at: operation.at, with: nil))
        }
        let old = board.score(of: slot)
        if !operation.terms.isEmpty, let other = SubmissionTerms(checked: operation.terms).override {
            let current = EntryState(score: old, at: board.updateTime(of: slot) ?? operation.at)
            return Plan(
                old: old,
                change: try form.definition.combine(operation.score, at: operation.at, with: current, by: other))
        }
        guard operation.goesByTime, let at = board.updateTime(of: slot) else {
            let new = try form.definition.combine(operation.score, with: old)
            let change = EntryChange(
                EntryState(score: new, at: operation.at), isAccepted: new != old, takesMetadata: true)
            return Plan(old: old, change: change)
        }
        let change = try form.definition.combine(
            operation.score, at: operation.at, with: EntryState(score: old, at: at))
        return Plan(old: old, change: change)
    }

    private func seasonPlans(
        _ operation: SubmissionOperation, for member: UInt32?
    ) throws(ScoreError) -> [SeasonPlan] {
        var plans: [SeasonPlan] = []
        if operation.lateSeasons.isEmpty, let indices = openSeasons(at: operation.at) {
            plans.reserveCapacity(indices.count)
            for index in indices {
                guard let board = seasonSlots[index].board else { continue }
                plans.append(.open(board, try plan(operation, for: member, in: board)))
            }
            return plans
        }
        for window in definition.windows where window.snapshotsKept == nil {
            if let season = operation.lateSeason(of: window.name) {
                plans.append(.late(window: window.name, season: season))
                continue
            }
            guard let index = index(ofSeasonAt: operation.at, window: window.name) else { continue }
            if let board = seasons[index].board, !seasons[index].isClosed {
                plans.append(.open(board, try plan(operation, for: member, in: board)))
            } else if operation.goesByTime {
                plans.append(.late(window: window.name, season: seasons[index].season.id))
            }
        }
        return plans
    }

    private func enter(
        _ plan: Plan, _ operation: SubmissionOperation, _ member: UInt32, intoAllTime board: Board
    ) -> SubmissionOutcome {
        var outcome = SubmissionOutcome(status: plan.change.isAccepted ? .accepted : .unchanged)
        if members.hasMarks { outcome.isHidden = members.isHidden(member) }
        outcome.score = plan.change.state.score
        outcome.previousScore = plan.old
        (outcome.rank, outcome.previousRank) = enter(plan, operation, member, into: board)
        return outcome
    }

    private func enter(
        _ plan: Plan, _ operation: SubmissionOperation, _ member: UInt32, intoSeason board: Board
    ) -> WindowOutcome {
        let (rank, previousRank) = enter(plan, operation, member, into: board)
        return WindowOutcome(
            window: board.window!, season: board.season.id, accepted: plan.change.isAccepted,
            score: plan.change.state.score, rank: rank, previousRank: previousRank)
    }

    private func enter(
        _ plan: Plan, _ operation: SubmissionOperation, _ member: UInt32, into board: Board
    ) -> (rank: Rank?, previousRank: Rank?) {
        guard plan.change.isAccepted else {
            let rank = board.slot(of: member).map(board.rank(of:))
            return (rank, rank)
        }
        let standing = plan.change.state
        let content = Board.Content(
            score: standing.score, at: standing.at, metadata: plan.change.takesMetadata ? operation.metadata : nil,
            isOrderedByTime: operation.goesByTime, isSameScore: plan.old == standing.score)
        let placed = board.enter(member, content, values: plan.old == nil ? values(of: member) : [])
        return (placed.rank, placed.previousRank)
    }

    private func values(of member: UInt32) -> [UInt32] {
        if form.definition.dimensions.isEmpty { return [] }
        return (0..<form.definition.dimensions.count).map { members.value(of: member, dimension: $0) }
    }

    /// Sets a member's dimension values, which apply to every open board from now on.
    private func applyAttributes(of operation: SubmissionOperation, to member: UInt32) {
        guard !operation.attributes.isEmpty else { return }
        _ = forEachAttribute(in: operation.attributes) { name, value in
            guard let dimension = form.definition.dimensions.firstIndex(where: { name.elementsEqual($0.utf8) }),
                !form.definition.runDimensions.contains(form.definition.dimensions[dimension])
            else { return }
            setValue(value, of: member, dimension: dimension, at: operation.at)
        }
    }

    /// - Parameter value: empty for none
    func setValue(_ value: UnsafeRawBufferPointer, of member: UInt32, dimension: Int, at time: Timestamp) {
        if members.valueName(of: member, dimension: dimension).elementsEqual(value) { return }
        let number = value.isEmpty ? 0 : members.intern(Array(value), dimension: dimension)
        members.setValue(number, of: member, dimension: dimension)
        allTime.move(member, toValue: number, ofDimension: dimension)
        let stays = form.definition.staysInSeason(form.definition.dimensions[dimension])
        for season in seasons where !season.isClosed && !isLocked(original(of: season), dimension: dimension, at: time)
        {
            guard let board = season.board, let slot = board.slot(of: member) else { continue }
            // A legacy draft's past seasons are open while it is filled, though they were final when the change came.
            if isLegacyDraft, let window = form.definition.windows.first(where: { $0.name == season.window }),
                window.closing(of: season.season) ?? .never <= time
            {
                continue
            }
            // A draft's all-time ranking has a slot too, but isn't a season.
            if !stays || season.ranking == nil || !board.slices[dimension].forest.contains(slot) {
                board.move(member, toValue: number, ofDimension: dimension)
            }
        }
    }

    /// The indices of the seasons at an instant, if every window has an open one, as is usual. They are the same for many
    /// scores in a row.
    func openSeasons(at instant: Timestamp) -> [Int]? {
        let members = members
        if let known = members.openSeasons, known.times.contains(instant) { return known.indices }
        if form.hasSnapshots { return nil }
        var found = (times: Timestamp(milliseconds: .min)..<Timestamp.never, indices: [Int]())
        for window in form.windowNames {
            guard let index = index(ofSeasonAt: instant, window: window), !seasonSlots[index].isClosed else {
                return nil
            }
            let season = seasonSlots[index].season
            // Seasons overlap only if the rules of a time zone have changed. The later one counts then.
            let isOverlapped = seasonSlots[(index + 1)...].contains {
                $0.window == window && $0.season.start < season.end ?? .never && season.start < $0.season.end ?? .never
            }
            if isOverlapped { return nil }
            found.times = found.times.clamped(to: season.start..<(season.end ?? .never))
            found.indices.append(index)
        }
        members.openSeasons = found
        return found.indices
    }
}

extension Leaderboard {
    /// Writes a run for each dimension: the member's value.
    func writeValues(of user: UnsafeRawBufferPointer, to writer: inout ByteWriter) {
        if form.definition.dimensions.isEmpty { return }
        let member = members.table.find(user)
        for dimension in form.definition.dimensions.indices {
            writer.writeRun(member.map { members.valueName(of: $0, dimension: dimension) } ?? [])
        }
    }
}

extension WindowOutcome {
    /// The outcome for a season that the score is too late for.
    fileprivate static func late(for season: String, of window: String, score: Score) -> WindowOutcome {
        WindowOutcome(
            window: window, season: season, accepted: false, score: score, rank: nil, previousRank: nil)
    }
}

import Leaderboards
import RankTrees
import ShardModel

extension Leaderboard {
    /// Enters a score into the all-time board and into the current season of every window: into all of them, or into
    /// none if a sum overflows.
    ///
    /// The seasons must have been opened. Those that are already sealed don't change, and the outcome says so.
    /// - Parameters:
    ///   - known: the member's slot, if it was looked up before
    ///   - outcome: overwritten, so that its memory is reused
    func apply(_ operation: SubmissionOperation, known: UInt32?, outcome: inout SubmissionOutcome) throws(ScoreError) {
        let (form, members, allTime) = (form, members, allTime)
        let found = known ?? members.table.find(operation.user)
        let hasWindows = !form.windowNames.isEmpty
        let open = hasWindows && operation.lateSeasons.isEmpty ? openSeasons(at: operation.at) : nil
        if let found, let open { for cell in open { seasonSlots.cells[cell].board?.slotOfMember.prefetch(Int(found)) } }
        if known == nil, let open { prefetch(operation.score, of: found, inSeasons: open) }
        let plan = try form.plan(operation, for: found, in: allTime)
        var isAccepted = plan.change.isAccepted
        // Nothing may change before an overflow is ruled out.
        if hasWindows, let found, form.hasSums || !operation.terms.isEmpty || !operation.attributes.isEmpty {
            isAccepted = try accepts(operation, of: found)
        }
        let member = found ?? addMember(named: operation.user)
        if form.hasLevels { noteRunValues(operation.attributes) }
        // In older records every run changed the member's dimensions, even if it wasn't accepted.
        if isAccepted || !operation.goesByTime { applyAttributes(of: operation, to: member) }
        outcome.status = plan.change.isAccepted ? .accepted : .unchanged
        outcome.isReplay = false
        outcome.isHidden = members.hasMarks && members.isHidden(member)
        outcome.score = plan.change.state.score
        outcome.previousScore = plan.old
        (outcome.rank, outcome.previousRank) = enter(plan, operation, member, into: allTime)
        var count = 0
        for window in form.windowNames.indices {
            guard let cell = open?[window] ?? openSeason(of: operation, inWindow: window) else {
                guard let late = lateOutcome(of: operation, inWindow: window) else { continue }
                outcome.windows.insert(late, at: count)
                count += 1
                continue
            }
            guard let board = seasonSlots.cells[cell].board else { continue }
            if count == outcome.windows.count { outcome.windows.append(.late(for: "", of: "", score: Score())) }
            let plan = try form.plan(operation, for: found, in: board)
            enter(plan, operation, member, intoSeason: board, &outcome.windows[count])
            count += 1
        }
        if outcome.windows.count > count { outcome.windows.removeSubrange(count...) }
    }

    /// Throws the same errors as `apply`.
    func check(_ operation: SubmissionOperation) throws(ScoreError) {
        if let member = members.table.find(operation.user) { _ = try accepts(operation, of: member) }
    }

    /// Whether `apply` would change an entry.
    func accepts(_ operation: SubmissionOperation, of member: UInt32) throws(ScoreError) -> Bool {
        var isAccepted = false
        try forEachPlan(operation, for: member) { _, plan in if plan.change.isAccepted { isAccepted = true } }
        return isAccepted
    }

    /// Whether a submission enters a ranking in which the member has no entry, or a worse first column than `value`.
    func improves(_ operation: SubmissionOperation, with value: Double, of member: UInt32?) throws(ScoreError) -> Bool {
        guard let member else { return true }
        var isGain = false
        try forEachPlan(operation, for: member) { _, plan in
            let old = plan.old?.value(0).double
            if old.map({ rules.first.order == .ascending ? value < $0 : value > $0 }) ?? true { isGain = true }
        }
        return isGain
    }

    /// The boards whose entry would take the score's metadata, without seasons that have yet to be opened.
    func boardsTakingMetadata(from operation: SubmissionOperation, of member: UInt32) throws(ScoreError) -> [Board] {
        var boards: [Board] = []
        try forEachPlan(operation, for: member) { board, plan in
            if plan.change.isAccepted && plan.change.takesMetadata { boards.append(board) }
        }
        return boards
    }

    private func forEachPlan(
        _ operation: SubmissionOperation, for member: UInt32, _ body: (Board, Plan) -> Void
    ) throws(ScoreError) {
        let (form, allTime) = (form, allTime)
        body(allTime, try form.plan(operation, for: member, in: allTime))
        let open = operation.lateSeasons.isEmpty ? openSeasons(at: operation.at) : nil
        for window in form.windowNames.indices {
            guard let cell = open?[window] ?? openSeason(of: operation, inWindow: window),
                let board = seasonSlots.cells[cell].board
            else { continue }
            body(board, try form.plan(operation, for: member, in: board))
        }
    }

    /// The cell of the season that takes a score, if the window has one.
    private func openSeason(of operation: SubmissionOperation, inWindow place: Int) -> Int? {
        let window = form.windowNames[place]
        guard form.definition.windows[place].snapshotsKept == nil, operation.lateSeason(of: window) == nil,
            let index = index(ofSeasonAt: operation.at, window: window)
        else { return nil }
        return seasonSlots[index].isClosed || seasonSlots[index].board == nil ? nil : seasonSlots.cell(at: index)
    }

    /// The outcome in a window without such a season. Nil if the window isn't mentioned.
    private func lateOutcome(of operation: SubmissionOperation, inWindow place: Int) -> WindowOutcome? {
        guard form.definition.windows[place].snapshotsKept == nil else { return nil }
        let window = form.windowNames[place]
        let sealed = operation.goesByTime ? index(ofSeasonAt: operation.at, window: window) : nil
        let season = operation.lateSeason(of: window) ?? sealed.map { seasonSlots[$0].season.id }
        return season.map { .late(for: $0, of: window, score: operation.score) }
    }

    @inline(__always)
    private func enter(
        _ plan: Plan, _ operation: SubmissionOperation, _ member: UInt32, intoSeason board: Board,
        _ outcome: inout WindowOutcome
    ) {
        (outcome.rank, outcome.previousRank) = enter(plan, operation, member, into: board)
        outcome.accepted = plan.change.isAccepted
        outcome.score = plan.change.state.score
        outcome.window = board.window!
        outcome.season = board.season.id
    }

    private func enter(
        _ plan: Plan, _ operation: SubmissionOperation, _ member: UInt32, into board: Board
    ) -> (rank: Rank?, previousRank: Rank?) {
        guard plan.change.isAccepted else {
            let rank = plan.slot.map { board.rank(of: $0) }
            return (rank, rank)
        }
        let standing = plan.change.state
        let content = Board.Content(
            score: standing.score, at: standing.at, metadata: plan.change.takesMetadata ? operation.metadata : nil,
            isOrderedByTime: operation.goesByTime, isSameScore: plan.old == standing.score)
        let placed = board.enter(member, content, values: plan.slot == nil ? values(of: member) : [])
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
            guard let dimension = form.dimension(named: name), form.playerDimensions.contains(dimension)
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
        for season in openSlots(withEntryOf: member)
        where !Components.isLocked(season, dimension: dimension, at: time, in: self) {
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

    /// A score in the types of the columns, whatever their bounds are.
    func typed(_ score: Score) throws(Refusal) -> Score {
        var unbounded = definition
        for index in unbounded.columns.indices {
            (unbounded.columns[index].minimum, unbounded.columns[index].maximum) = (nil, nil)
        }
        do { return try unbounded.score(of: score) } catch { throw .score(error) }
    }

    /// Empty for none.
    func value(of user: [UInt8], dimension: String) -> [UInt8] {
        guard let member = members.find(user),
            let index = form.definition.dimensions.firstIndex(of: dimension)
        else { return [] }
        return members.valueName(of: member, dimension: index)
    }
}

/// The effect of a submission on one board.
private struct Plan {
    /// Nil, like `old`, if the member has no entry yet.
    var slot: UInt32?
    var old: Score?
    let change: EntryChange
}

extension LeaderboardForm {
    /// Nil unless the score has an operator of its own.
    @inline(never)
    private func overridden(_ current: EntryState, by operation: SubmissionOperation, in board: Board)
        throws(ScoreError) -> EntryChange?
    {
        let terms = SubmissionTerms(checked: operation.terms)
        if hasLevels, let derived = terms.derived.first(where: { $0.window == board.window }) {
            let state = EntryState(score: derived.score, at: derived.at)
            return EntryChange(state, isAccepted: derived.isOwn || state != current, takesMetadata: true)
        }
        guard let other = terms.override else { return nil }
        return try definition.combine(operation.score, at: operation.at, with: current, by: other)
    }

    fileprivate func plan(
        _ operation: SubmissionOperation, for member: UInt32?, in board: Board
    ) throws(ScoreError) -> Plan {
        let (score, at) = (operation.score, operation.at)
        guard let member, let slot = board.slot(of: member) else {
            return Plan(change: try definition.combine(score, at: at, with: nil))
        }
        let time = board.updateTime(of: slot)
        let current = EntryState(score: board.score(of: slot), at: time ?? at)
        let change: EntryChange
        if !operation.terms.isEmpty, let other = try overridden(current, by: operation, in: board) {
            change = other
        } else if operation.goesByTime, time != nil {
            change = try definition.combine(score, at: at, with: current)
        } else {
            let new = try definition.combine(score, with: current.score)
            change = EntryChange(EntryState(score: new, at: at), isAccepted: new != current.score, takesMetadata: true)
        }
        return Plan(slot: slot, old: current.score, change: change)
    }
}

extension WindowOutcome {
    /// The outcome for a season that the score is too late for.
    fileprivate static func late(for season: String, of window: String, score: Score) -> WindowOutcome {
        WindowOutcome(
            window: window, season: season, accepted: false, score: score, rank: nil, previousRank: nil)
    }
}

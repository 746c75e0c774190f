import Leaderboards

/// The standings of one season, or of all time. Derived from the boards of the levels, and never stored.
///
/// A change of a level only marks it as stale. The next read catches up, in steps if much has changed.
/// Invariant: if `isCurrent`, `board` is the same as one that is built anew.
final class StandingsTable {
    /// What a table is built for. If any of it changes, a new one is built.
    struct Basis: Equatable {
        let rule: StandingsRule
        /// Of the entries, or of plain points.
        let column: Column
    }

    /// What can change the shares of a level without a change of its entries.
    private struct Conditions: Equatable {
        var definition: UInt32 = 0
        var levels: UInt64 = 0
        var isClosed = false
    }

    /// The entries to read in one step: about a millisecond.
    private static let stepBudget = 4096

    let basis: Basis
    let board: Board
    let totals: PlayerTotals
    var lastUse = Timestamp(milliseconds: .min)
    /// It has used up a step, and others get a turn before the next.
    var isWaiting = false
    /// A request has asked for it, and hasn't read it yet.
    var isAwaited = false

    /// `Members.adjustmentVersion` and the season's end, when the totals' adjustments were last found current.
    var adjustmentsCheckedAt: (version: UInt64, end: Timestamp?)?

    private let scorings: [String: LevelScoring]
    /// By the number of the level.
    private var levels: [UInt32: LevelShares] = [:]
    private var levelNumbers: [UInt32] = []
    private var stale: Set<UInt32> = []
    /// The same, with the next one last.
    private var staleInOrder: [UInt32] = []
    /// The shares of boards that were replaced, or don't count any more.
    private var leaving: [LevelShares] = []
    private var conditions = Conditions()
    private var (banVersion, hidingVersion): (UInt64?, UInt64?)
    /// Changes of levels since the last step, which the next must outpace.
    private var changeCount = 0
    /// Keeps the level whose season is being loaded from being folded, which would drop that season again.
    private var pinned: Members?

    /// - Parameter adjustments: in `Thousandths`, by player
    init(_ basis: Basis, adjustments: [[UInt8]: Int], of whole: Leaderboard) {
        self.basis = basis
        totals = PlayerTotals(basis, adjustments: adjustments, seed: whole.seed)
        scorings = Dictionary(basis.rule.levels.map { ($0.value, $0) }) { first, _ in first }
        let levels = Column(name: "levels", type: .integer, order: .descending, operator: .sum)
        let definition = LeaderboardDefinition(columns: [totals.column, levels], tie: .sharedWithGap, version: 1)
        let rules = BoardRules(definition, limits: whole.rules.limits, keepsTimes: false)
        board = Board(window: nil, season: .allTime, closesAt: .never, rules: rules, members: totals.members)
        board.states.totals = totals
    }

    var isCurrent: Bool { stale.isEmpty && leaving.isEmpty && totals.isSettled }

    /// Whether it is of a closed season, and no request or export is using it.
    var isSpare: Bool { conditions.isClosed && !isAwaited && !board.isBeingExported }

    var memoryBytes: Int {
        let own: Int = 2048 + board.memoryBytes + totals.memoryBytes
        return levels.values.reduce(leaving.reduce(own) { $0 + $1.memoryBytes }) { $0 + $1.memoryBytes }
    }

    func noteChanges(_ count: Int, of levelNumbers: [UInt32]) {
        changeCount += count
        for number in levelNumbers { markStale(number) }
    }

    func discard() {
        for level in levels.values { level.stopObserving() }
        board.discardExports()
        if memoryBytes >= Allocator.largeByteCount { Allocator.free(self) }
    }

    /// Finds the levels that are stale although their entries haven't changed.
    func review(_ source: StandingsSource, levelNumbers present: [UInt32]) {
        let (whole, isClosed) = (source.whole, source.slot?.isClosed == true)
        if present != levelNumbers {
            for number in Set(present).symmetricDifference(levelNumbers) { markStale(number) }
        }
        levelNumbers = present
        let new = Conditions(
            definition: whole.form.definition.version, levels: source.terms == nil ? whole.members.levelVersion : 0,
            isClosed: isClosed)
        if new != conditions { for number in levelNumbers { invalidate(number) } }
        conditions = new
        // A level on disk follows the project's bans only when it is loaded, and reviews decide which places are kept.
        let (bans, hiding) = (whole.account?.banListVersion, isClosed ? whole.members.hidingVersion : nil)
        guard bans != banVersion || hiding != hidingVersion else { return }
        for (number, level) in levels {
            if level.hasHiddenRows {
                invalidate(number)
            } else if bans != banVersion, source.mayHidePlayers(number) {
                markStale(number)
            }
        }
        (banVersion, hidingVersion) = (bans, hiding)
    }

    /// Takes one step. Returns a piece to load, if it can't go on without.
    func advance(_ source: StandingsSource) -> MissingPiece? {
        var budget = Self.stepBudget + 32 * min(changeCount, 1024)
        changeCount = 0
        while budget > 0, let number = staleInOrder.last {
            budget -= 4
            if let piece = update(number, source, budget: &budget) { return piece }
            if levels[number]?.isCurrent != false { stale.remove(staleInOrder.removeLast()) }
        }
        while budget > 0, leaving.last?.withdraw(budget: &budget) == true { leaving.removeLast() }
        totals.settle(board, budget: &budget)
        if stale.isEmpty { pinned = nil }
        return nil
    }

    private func markStale(_ number: UInt32) {
        if stale.insert(number).inserted { staleInOrder.append(number) }
    }

    private func invalidate(_ number: UInt32) {
        levels[number]?.seal = nil
        markStale(number)
    }

    private func update(_ number: UInt32, _ source: StandingsSource, budget: inout Int) -> MissingPiece? {
        let listed =
            scorings.isEmpty ? nil : source.value(of: number).flatMap { scorings[String(decoding: $0, as: UTF8.self)] }
        let scoring = listed ?? LevelScoring(value: "")
        guard source.counts(number), scoring.weight > 0 else {
            remove(number)
            return nil
        }
        if let piece = source.shard.missing(numbered: number) { return piece }
        let levelBoard = source.shard.residentLeaderboard(number)
        if levelBoard.isResting { budget -= 32 }
        let own = source.slot(in: levelBoard)
        let seal = own.flatMap(levelBoard.seal)
        if seal != nil, let level = levels[number], level.seal == seal, level.isCurrent { return nil }
        if let own, own.board == nil {
            pinned = levelBoard.members
            return .season(leaderboard: number, window: own.window, season: own.season.id)
        }
        guard let board = source.board(of: levelBoard) else {
            remove(number)
            return nil
        }
        if levels[number]?.observes(board) == false { remove(number) }
        let level = levels[number] ?? LevelShares(of: board, scoredBy: scoring, in: totals)
        levels[number] = level
        if source.slot?.isClosed == true, seal == nil || level.seal != seal {
            level.keep(source.keptSlots(of: board), in: board)
            budget -= board.count - board.visibleCount
        }
        level.seal = seal
        level.update(from: board, budget: &budget)
        return nil
    }

    private func remove(_ number: UInt32) {
        guard let level = levels.removeValue(forKey: number) else { return }
        level.stopObserving()
        leaving.append(level)
    }
}

extension Leaderboard {
    fileprivate func seal(of slot: SeasonSlot) -> LevelShares.Seal? {
        guard slot.isClosed else { return nil }
        return .init(
            version: form.definition.version, sum: slot.closing, marks: members.marks, withdrawn: members.withdrawn)
    }
}

import Leaderboards
import ShardModel

/// What a score would do in each of its rankings. It changes nothing.
struct RunForecast {
    struct Target {
        let level: LevelKey?
        /// Nil for all-time.
        let season: SeasonName?
        let isLate: Bool
        /// Nil if the ranking has yet to be created.
        var board: Board?
        var slot: UInt32?
        /// Nil if the entry stays as it is.
        var newEntry: EntryState?
    }

    /// The whole and then each level, each beginning with all-time.
    private(set) var targets: [Target] = []
    private(set) var needsVerdict = false
    let isHidden: Bool

    var changesEntry: Bool { targets.contains { $0.newEntry != nil } }

    /// Precondition: the score's levels are in memory.
    init(_ operation: SubmissionOperation, in whole: Leaderboard, of shard: Shard, at time: Timestamp) throws(Refusal) {
        let (definition, user) = (whole.definition, Array(operation.user))
        isHidden = whole.localMarks(of: user) != 0 || shard.bans.hasBan(on: user, in: whole.key.project)
        var seasons: [(name: SeasonName?, isLate: Bool)] = [(nil, false)]
        for window in definition.windows where window.snapshotsKept == nil {
            let slot = whole.index(ofSeasonAt: operation.at, window: window.name).map { whole.seasons[$0] }
            let late = operation.lateSeason(of: window.name)
            var id = late ?? slot?.season.id
            if id == nil {
                id = try shard.seasonToOpen(of: window, at: operation.at, in: whole, now: whole.time(at: time))?.id
            }
            if let id {
                seasons.append((SeasonName(window: window.name, id: id), late != nil || slot?.isClosed == true))
            }
        }
        let other = SubmissionTerms(checked: operation.terms).override
        let correction =
            other == .set && whole.form.hasLevels ? try LevelCorrection(operation, to: whole, in: shard) : nil
        for level in [nil] + whole.levels(of: operation.attributes).map(Optional.some) {
            let holder: Leaderboard? =
                if let level { shard.number(of: level, in: whole).map(shard.residentLeaderboard) } else { whole }
            for (season, isLate) in seasons {
                var target = Target(level: level, season: season, isLate: isLate)
                defer { targets.append(target) }
                if isLate { continue }
                let board = holder?.board(named: season)
                (target.board, target.slot) = (board, holder?.members.find(user).flatMap { board?.slot(of: $0) })
                let change: EntryChange
                do { change = try target.change(by: operation, other, under: definition) } catch { throw .score(error) }
                guard change.isAccepted else { continue }
                target.newEntry = (level == nil ? correction?.entry(in: season) : nil) ?? change.state
                let depth = other == nil ? whole.verifiedDepth(in: season, level: level) : nil
                if target.rank(of: change.state.score, isBehind: { _, _ in false }).number <= depth ?? .max {
                    needsVerdict = true
                }
            }
        }
    }

    /// The outcome of a score that waits: nothing is accepted yet, and its ranks are those that it would get.
    func outcome(of operation: SubmissionOperation, waitingAs id: RunID) -> SubmissionOutcome {
        var outcome = outcome(of: operation)
        (outcome.score, outcome.pendingRun) = (operation.score, id)
        return outcome
    }

    /// The outcome of a score that changes no entry, or none yet.
    func outcome(of operation: SubmissionOperation) -> SubmissionOutcome {
        var levels: [LevelOutcome] = []
        for target in targets {
            var own = outcome(of: target)
            if let entry = target.newEntry {
                (own.score, own.rank) = (entry.score, target.rank(of: entry, by: operation.user))
            }
            guard let season = target.season else {
                let level = target.level
                levels.append(LevelOutcome(dimension: level?.dimension ?? "", value: level?.value ?? "", outcome: own))
                continue
            }
            levels[levels.count - 1].outcome.windows.append(
                WindowOutcome(
                    window: season.window, season: season.id, accepted: false,
                    score: own.rank == nil ? operation.score : own.score, rank: own.rank, previousRank: own.previousRank
                ))
        }
        var whole = levels.removeFirst().outcome
        whole.levels = levels
        return whole
    }

    private func outcome(of target: Target) -> SubmissionOutcome {
        var outcome = SubmissionOutcome(status: .unchanged)
        outcome.isHidden = isHidden
        guard let board = target.board, let slot = target.slot else { return outcome }
        (outcome.score, outcome.rank) = (board.score(of: slot), board.rank(of: slot))
        (outcome.previousScore, outcome.previousRank) = (outcome.score, outcome.rank)
        return outcome
    }
}

extension RunForecast.Target {
    fileprivate func change(
        by operation: SubmissionOperation, _ other: SubmissionTerms.Override?, under definition: LeaderboardDefinition
    ) throws(ScoreError) -> EntryChange {
        let (score, at) = (operation.score, operation.at)
        guard let board, let slot else { return try definition.combine(score, at: at, with: nil) }
        let entry = EntryState(score: board.score(of: slot), at: board.updateTime(of: slot) ?? at)
        guard let other else { return try definition.combine(score, at: at, with: entry) }
        return try definition.combine(score, at: at, with: entry, by: other)
    }

    fileprivate func rank(of entry: EntryState, by user: UnsafeRawBufferPointer) -> Rank {
        rank(of: entry.score) { slot, board in
            switch board.rules.tie {
            case .first: board.updateTime(of: slot) ?? entry.at <= entry.at
            case .last: board.updateTime(of: slot) ?? entry.at > entry.at
            case .member: board.members.isName(of: board.member(of: slot), before: user)
            case .sharedWithGap, .sharedDense: false
            }
        }
    }

    fileprivate func rank(of score: Score, isBehind: (_ equal: UInt32, Board) -> Bool) -> Rank {
        guard let board else { return Rank(1) }
        return board.ranking.rank(ofNew: score, replacing: slot, in: board) { isBehind($0, board) }
    }
}

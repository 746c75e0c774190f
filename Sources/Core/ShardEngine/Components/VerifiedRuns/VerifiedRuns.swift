package import Leaderboards
package import ShardModel

/// Players' scores that wait for a verdict, with their evidence (docs/internals/runs.md).
///
/// Invariant: a run that isn't ranked has changed no entry and made no event, unless it is accepted.
package struct VerifiedRuns {
    let shard: Shard

    static let supersededReason = "A better run of this player is waiting."
    /// How many decided runs of one player stay readable.
    static let decidedCountMax = 50

    package func page(_ filter: RunFilter, in key: LeaderboardKey, now: Timestamp) throws(Refusal) -> RunPage {
        let whole = try shard.use(key, now: now)
        let states = filter.state.map { [$0] } ?? (filter.user == nil ? [.pending, .review] : Run.State.allCases)
        let limit = min(max(filter.limit, 1), RunFilter.limitMax)
        let found = whole.numberedRuns(in: states, of: filter.user, after: filter.after, limit: limit + 1)
        var page = RunPage(runs: found.prefix(limit).compactMap { whole.shownRun($0.id) })
        if found.count > limit { page.next = found[limit - 1].number }
        page.waitingCount = whole.runTally.waitingCount
        return page
    }

    package func run(_ id: RunID, in key: LeaderboardKey, now: Timestamp) throws(Refusal) -> Run {
        guard let run = try shard.use(key, now: now).shownRun(id) else { throw .objection(.unknownRun) }
        return run
    }

    /// Empty if the run has none. An export also reads those of a deleted leaderboard.
    package func attachment(of id: RunID, in key: LeaderboardKey, now: Timestamp) throws(Refusal) -> EntryAttachment {
        let whole =
            if key.kind.isInTrash, let deleted = shard.inMemory(key) { deleted } else { try shard.use(key, now: now) }
        guard whole.storedRun(id) != nil else { throw .objection(.unknownRun) }
        return whole.members.evidence(of: id)
    }

    /// The leaderboards with waiting runs, of one project or all, including those on disk. In no order.
    package func backlogs(project: String?) -> [RunBacklog] {
        var found: [RunBacklog] = []
        for key in shard.states.runs where project == nil || key.project == project {
            var backlog: RunBacklog? =
                switch shard.numbers[key].flatMap({ shard.leaderboards[$0] }) {
                case .resident(let leaderboard): leaderboard.runBacklog
                case .stored(let stored): stored.runBacklog.map { Note.value(validated: $0) }
                case nil: nil
                }
            backlog?.leaderboard = key
            backlog?.number = shard.numbers[key]
            if let backlog, backlog.pendingCount + backlog.reviewCount > 0 {
                found.append(backlog)
            } else {
                shard.states.runs.remove(key)
            }
        }
        return found
    }

    func updateList(_ key: LeaderboardKey, hasBacklog: Bool) {
        if hasBacklog, !key.kind.isInTrash { shard.states.runs.insert(key) } else { shard.states.runs.remove(key) }
    }

    func save(_ stored: StoredRun, in whole: Leaderboard, _ record: inout RecordBuilder) {
        shard.carryOut(RunOperation(leaderboard: whole.number, id: stored.run.id, stored: stored), into: &record)
    }

    func delete(_ id: RunID, in whole: Leaderboard, _ record: inout RecordBuilder) {
        shard.carryOut(RunOperation(leaderboard: whole.number, id: id, stored: nil), into: &record)
    }

    /// Returns false if the player has none.
    @discardableResult
    func deleteAll(of user: [UInt8], in whole: Leaderboard, _ record: inout RecordBuilder) -> Bool {
        guard whole.hasRuns(of: user) else { return false }
        shard.carryOut(DropRunsOperation(leaderboard: whole.number, user: user), into: &record)
        return true
    }

    /// Lets a run wait for a verifier, by default the leaderboard's.
    func enqueue(
        _ stored: StoredRun, for verifier: RunRule.Verifier? = nil, in whole: Leaderboard, _ record: inout RecordBuilder
    ) {
        let rule = whole.lastVerification ?? .init()
        var stored = stored
        stored.run.state = verifier ?? rule.verifier == .server ? .pending : .review
        stored.run.expiresAt = whole.time(at: record.time).advanced(by: .seconds(rule.waitSeconds))
        stored.wait.queuedAt = record.time
        save(stored, in: whole, &record)
    }

    /// Gives a run its final state. One that doesn't count keeps its recording, so that it can be reopened.
    func finish(
        _ stored: StoredRun, as state: Run.State, reason: String?, keepingRecording: Bool = true, in whole: Leaderboard,
        _ record: inout RecordBuilder
    ) {
        // The second makes up for one that had to stay.
        for _ in 0..<2 {
            guard let surplus = whole.surplusRun(of: stored.run.user), retire(surplus, in: whole, &record) else {
                break
            }
        }
        var stored = stored
        (stored.run.state, stored.run.reason, stored.run.decidedAt) = (state, reason, whole.time(at: record.time))
        stored.run.expiresAt = nil
        if state == .accepted || !keepingRecording || !hasRoomForRejectedRecordings(in: whole) {
            stored.run.attachmentByteCount = 0
        }
        save(stored, in: whole, &record)
        shard.removeNotes(AttachmentNote.upload(stored.run.id.value, of: stored.run.user), of: whole, &record)
        if state == .rejected { noteRejection(in: whole) }
    }

    /// A cheater's runs must leave room for honest ones.
    private func hasRoomForRejectedRecordings(in whole: Leaderboard) -> Bool {
        shard.attachments.byteCount(of: whole) <= shard.settings.attachmentByteCountMax / 4 * 3
    }
}

extension Leaderboard {
    /// The decided run that makes room for another: the oldest accepted one, or else the one least worth reopening.
    fileprivate func surplusRun(of user: [UInt8]) -> RunID? {
        let decided = numberedRuns(in: [.accepted, .rejected, .expired], of: user)
        guard decided.count >= VerifiedRuns.decidedCountMax else { return nil }
        if let accepted = runIDs(in: .accepted, of: user, limit: 1).first { return accepted }
        guard keepsBestRun else { return decided[0].id }
        // A run that is beaten on the same levels and in the same seasons would change nothing.
        let runs = decided.compactMap { storedRun($0.id)?.run }.sorted(by: ranks)
        var entered: Set<[String]> = []
        let beaten = runs.filter { run in
            let levels = run.attributes.filter { form.definition.runDimensions.contains($0.name) }
            let seasons = (run.outcome?.windows ?? []).flatMap { [$0.window, $0.season] }
            return !entered.insert(levels.sorted { $0.name < $1.name }.flatMap { [$0.name, $0.value] } + seasons)
                .inserted
        }
        return (beaten.last ?? runs.last)?.id
    }

    func shownRun(_ id: RunID) -> Run? {
        guard var run = storedRun(id)?.run else { return nil }
        run.display = form.definition.display(of: run.score)
        if run.state.isFinal { run.expiresAt = nil }
        return run
    }

    func ranks(_ run: Run, before other: Run) -> Bool {
        let count = min(rules.columns.count, run.score.count, other.score.count)
        guard let index = (0..<count).first(where: { run.score[$0] != other.score[$0] }) else {
            return run.at < other.at
        }
        return rules.columns[index].isBetter(run.score[index], than: other.score[index])
    }

    /// Lets the shard find its waiting runs. Call this when they have changed, and when it gets a key.
    func listBacklog(in shard: Shard) {
        if hasRunNotes { shard.runs.updateList(key, hasBacklog: runTally.waitingCount > 0) }
    }
}

extension VerifiedRuns: ShardComponent {
    static var storage: [ComponentStorage] {
        [
            .notes([
                "\u{DB}": StoredRun.self, "\u{DC}": RunID.self, "\u{DD}": RunID.self, "\u{DE}": RunID.self,
                "\u{DF}": RunID.self, "\u{E0}": RunTally.self,
            ]),
            resultNotes,
        ]
    }
    static let payer = Payer.player

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        handleResults(event, into: &record)
        switch event {
        case .erasure(let erasure), .selfErasure(let erasure):
            let (user, whole) = (erasure.user, erasure.leaderboard)
            if whole.hasRunNotes { erasure.changes.append { deleteAll(of: user, in: whole, &$0) } }
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .partialRestore, .projectErasure, .purge,
            .closing, .rewrite, .retirement, .levelClear:
            // A run was checked when it arrived. Acceptance looks for the clears and exclusions since.
            break
        }
    }

    func mayClose(_ slot: Leaderboard.SeasonSlot, of leaderboard: Leaderboard, into record: inout RecordBuilder) -> Bool
    {
        !postpones(slot, of: leaderboard, into: &record)
    }

    func holds(on prize: Prize) -> PrizeHolds {
        guard prize.leaderboard.hasUnverifiedScores, let winner = prize.winner, let board = prize.board,
            let index = prize.index, let slot = board.members.find(winner).flatMap(board.slot)
        else { return [] }
        if prize.leaderboard.withholdsPrize(at: slot, of: board, as: prize.scope, in: prize.leaderboard.seasons[index])
        {
            return .held
        }
        guard prize.placeCountMax > 0 else { return [] }
        let places = SeasonPlaces(board, as: prize.scope, ofSeasonAt: index, in: prize.leaderboard)
        guard let mustWait = places.awaitsVerdict(for: winner, visiting: prize.placeCountMax) else { return .undecided }
        return mustWait ? .held : []
    }

    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {
        data.runs += leaderboard.numberedRuns(in: Run.State.allCases, of: user).compactMap {
            leaderboard.shownRun($0.id)
        }
    }
}

extension Shard {
    package var runs: VerifiedRuns { VerifiedRuns(shard: self) }
}

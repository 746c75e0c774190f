package import Leaderboards
package import ShardModel

/// Rules and reviews, as moderators read and change them.
package struct Reviews {
    let shard: Shard

    struct State {
        /// By number: the checkers of evicted leaderboards, while their pace windows have scores.
        var evictedCheckers: [UInt32: RuleChecker] = [:]
        /// By project: the leaderboards that may have review rules or reviews.
        var reviewed: [String: Set<LeaderboardKey>] = [:]
    }

    private var state: State {
        get { shard.states.reviews }
        nonmutating _modify { yield &shard.states.reviews }
    }

    /// The leaderboards with rules or reviews, of one project or all, including those on disk. In no order.
    func summaries(of project: String?) -> [(key: LeaderboardKey, summary: ReviewSummary)] {
        var found: [(key: LeaderboardKey, summary: ReviewSummary)] = []
        for key in project.map({ Array(state.reviewed[$0] ?? []) }) ?? Array(state.reviewed.values.joined()) {
            let summary: ReviewSummary? =
                switch shard.numbers[key].flatMap({ shard.leaderboards[$0] }) {
                case .resident(let leaderboard): leaderboard.reviewSummary
                case .stored(let stored): stored.reviews
                case nil: nil
                }
            if let summary { found.append((key, summary)) } else { state.reviewed[key.project]?.remove(key) }
        }
        return found
    }

    func decide(
        _ id: String, _ state: ScoreReview.State, _ decision: ScoreReview.Decision, in key: LeaderboardKey,
        into record: inout RecordBuilder
    ) throws(Refusal) -> ScoreReview? {
        let leaderboard = try reviewable(key, at: record.time)
        let members = leaderboard.members
        guard var review = members.notes.review(id) else { return nil }
        (review.state, review.decision, review.isLifted) = (state, state == .open ? nil : decision, false)
        review.outlivedBan = false
        if review.hides, leaderboard.localMarks(of: review.user) == 0 {
            try shard.requireRoom(toHide: 1, in: leaderboard)
        }
        log(.store, review, in: leaderboard, &record)
        updateHiding(of: review.user, in: leaderboard, &record)
        if review.rule.kind == .pace, let pace = members.ruleChecker?.pace {
            if let member = members.find(review.user) { pace.reset(member) }
            pace.reset(newcomer: review.user)
        }
        return review
    }

    /// Takes over reviews from the history database, without changing who is visible. Idempotent.
    package func importReviews(_ reviews: [ScoreReview], to key: LeaderboardKey, into record: inout RecordBuilder)
        throws(Refusal)
    {
        let leaderboard = try reviewable(key, at: record.time)
        // Earlier ones belong to a deleted leaderboard with the same id.
        for var review in reviews where review.at >= leaderboard.createdAt {
            guard leaderboard.members.notes.review(review.id) == nil else { continue }
            if record.isFull { throw record.putOff() }
            review.isLifted = review.hides && leaderboard.localMarks(of: review.user) == 0
            log(.store, review, in: leaderboard, &record)
            // These reviews hid their players with an ordinary ban.
            if review.hides { updateHiding(of: review.user, isBanned: false, in: leaderboard, &record) }
        }
    }

    /// Stops a player's reviews from hiding them, unless the request lifts a ban or repeats one that did.
    /// The caller updates the marks.
    func liftReviews(of user: [UInt8], isBanned: Bool, in leaderboard: Leaderboard, _ record: inout RecordBuilder) {
        for var review in leaderboard.members.notes.reviews(of: user) where review.hides && !review.outlivedBan {
            (review.isLifted, review.outlivedBan) = (!isBanned, isBanned)
            log(.store, review, in: leaderboard, &record)
        }
    }

    func log(
        _ change: ReviewOperation.Change, _ review: ScoreReview, in leaderboard: Leaderboard,
        _ record: inout RecordBuilder
    ) {
        shard.carryOut(ReviewOperation(leaderboard: leaderboard.number, change: change, review: review), into: &record)
    }

    func listAsReviewed(_ key: LeaderboardKey) {
        if !key.kind.isInTrash { state.reviewed[key.project, default: []].insert(key) }
    }

    func reviewable(_ key: LeaderboardKey, at now: Timestamp) throws(Refusal) -> Leaderboard {
        let leaderboard = try shard.defined(key, at: now)
        if leaderboard.kind.isLevel { throw .unknownLeaderboard }
        return leaderboard
    }
    var evictedPaceBytes: Int { state.evictedCheckers.values.reduce(0) { $0 + ($1.pace?.memoryBytes ?? 0) } }

    /// Returns the memory that this takes.
    func keepChecker(ofEvicted leaderboard: Leaderboard) -> Int {
        // A leaderboard that moves away and back gets its number again.
        state.evictedCheckers[leaderboard.number] = nil
        guard leaderboard.hasNotes, let checker = leaderboard.members.ruleChecker, let pace = checker.pace,
            pace.hasScores(at: shard.time)
        else { return 0 }
        state.evictedCheckers[leaderboard.number] = checker
        return pace.memoryBytes
    }

    func returnChecker(to leaderboard: Leaderboard) {
        guard let checker = state.evictedCheckers.removeValue(forKey: leaderboard.number) else { return }
        leaderboard.members.states.reviewIndex?.checker = checker
    }

    func dropIdleCheckers(at now: Timestamp) {
        state.evictedCheckers = state.evictedCheckers.filter { $0.value.pace?.hasScores(at: now) == true }
    }

    /// Makes a player's marks agree with their reviews, in a leaderboard and its levels.
    ///
    /// - Parameter isBanned: nil to leave the moderator's ban as it is
    func updateHiding(
        of user: [UInt8], isBanned: Bool? = nil, in leaderboard: Leaderboard, _ record: inout RecordBuilder
    ) {
        let marks = leaderboard.marks(of: user, isBanned: isBanned)
        // Most reviews hide nobody, and the rest takes as long as there are seasons and levels.
        if marks == leaderboard.localMarks(of: user) { return }
        let leaders = shard.leaders(of: leaderboard, watching: user)
        // `missingForRules` loads them. Even without that, `submitToLevels` hides the score itself.
        let hasLevels =
            !leaderboard.form.definition.runDimensions.isEmpty && shard.missingLevels(of: leaderboard).isEmpty
        // Each level is asked for the player.
        if hasLevels { record.work += shard.levelNumbers(of: leaderboard).count / 32 }
        // So is each crowded season, twice.
        if let seasons = leaderboard.seasonsByMember {
            record.work += seasons.crowded.count / 16 + (leaders?.rankings.count ?? 0)
        }
        let levelBoards = hasLevels ? shard.levelNumbers(of: leaderboard).map(shard.residentLeaderboard) : []
        let levels = shard.leaders(among: levelBoards, having: user)
        record.work += levels.count
        shard.setMarks(marks, of: user, on: leaderboard, includingLevels: hasLevels, into: &record)
        shard.announceLeaders(since: leaders, into: &record)
        for leaders in levels { shard.announceLeaders(since: leaders, into: &record) }
    }
}

extension Reviews: ShardComponent {
    static var storage: [ComponentStorage] {
        [
            .notes(["A": [ReviewRule].self, "B": ScoreReview.self, "C": nil, "D": nil, "E": ReviewNote.Count.self]),
            .memory,
        ]
    }
    static let payer = Payer.player

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        case .erasure(let erasure), .selfErasure(let erasure):
            // The marks go with the member.
            let leaderboard = erasure.leaderboard
            for var review in leaderboard.members.notes.reviews(of: erasure.user) {
                review.decision = nil
                erasure.changes.append { log(.remove, review, in: leaderboard, &$0) }
            }
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .partialRestore, .projectErasure, .purge,
            .closing, .rewrite, .retirement, .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    /// An export takes the other reviews from the review queue.
    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {
        if leaderboard.kind.isInTrash { data.reviews = leaderboard.members.notes.reviews(of: user) }
    }
}

extension Shard {
    package var reviews: Reviews { Reviews(shard: self) }
}

import Leaderboards
import RankTrees
import ShardModel

// Checks each score before it is entered. The owner logs what it finds, so a log replay doesn't evaluate rules.
extension Reviews {
    /// With this many reviews of a player for one rule, a new one replaces another.
    static let reviewCountMax = 8

    /// Enters a score, after opening its reviews and hiding its player if it breaks rules.
    @inline(__always)
    func screen(
        _ operation: SubmissionOperation, checkedBy checker: RuleChecker, into leaderboard: Leaderboard, known: UInt32?,
        _ record: inout RecordBuilder, entering enter: (_ member: UInt32?, inout RecordBuilder) throws(Refusal) -> Void
    ) throws(Refusal) {
        let member = known ?? leaderboard.members.table.find(operation.user)
        var findings = findings(of: checker, for: operation, by: member, in: leaderboard, at: record.time)
        // It was counted when it arrived.
        if operation.isDeferred { findings.removeAll { $0.rule.kind == .pace } }
        if let value = findings.first?.score.double {
            let isGain: Bool
            do { isGain = try improvesAnEntry(operation, with: value, in: leaderboard) } catch { throw .score(error) }
            flag(Array(operation.user), findings, isGain: isGain, in: leaderboard, &record)
        }
        try enter(member, &record)
        if let pace = checker.pace, !operation.isDeferred,
            let member = member ?? leaderboard.members.table.find(operation.user)
        {
            pace.add(member, at: record.time)
        }
    }

    /// Applies `pace` to a score that isn't entered now. A review shows the player's entry, since the score has no verdict.
    func checkPace(of operation: SubmissionOperation, in whole: Leaderboard, _ record: inout RecordBuilder) {
        guard let checker = whole.members.ruleChecker, let pace = checker.pace else { return }
        let (member, now) = (whole.members.table.find(operation.user), record.time)
        let findings = checker.findings(for: operation, by: member, in: whole.allTime, at: now, kinds: [.pace]).map {
            RuleChecker.Finding(
                rule: $0.rule, score: checker.value(of: member, in: whole.allTime), reference: $0.reference)
        }
        if !findings.isEmpty { flag(Array(operation.user), findings, isGain: false, in: whole, &record) }
        if let member { pace.add(member, at: now) } else { pace.add(newcomer: operation.user, at: now) }
    }

    /// Whether a score would hide a player who is visible.
    func wouldHide(_ operation: SubmissionOperation, in leaderboard: Leaderboard, at now: Timestamp) -> Bool {
        guard let checker = leaderboard.members.ruleChecker, checker.canHide else { return false }
        let member = leaderboard.members.table.find(operation.user)
        if let member, leaderboard.members.isHidden(member) { return false }
        return findings(of: checker, for: operation, by: member, in: leaderboard, at: now)
            .contains { $0.rule.reaction == .hide }
    }

    @inline(__always)
    private func findings(
        of checker: RuleChecker, for operation: SubmissionOperation, by member: UInt32?, in whole: Leaderboard,
        at now: Timestamp
    ) -> [RuleChecker.Finding] {
        guard whole.form.hasLevels, case var levels = whole.levels(of: operation.attributes), !levels.isEmpty else {
            return checker.findings(for: operation, by: member, in: whole.allTime, at: now)
        }
        levels.sort { $0.dimension < $1.dimension }
        let boards = levels.map { shard.number(of: $0, in: whole).map(shard.residentLeaderboard)?.allTime }
        let first = whole.form.definition.dimensions.first { name in levels.contains { $0.dimension == name } }
        let main = levels.firstIndex { $0.dimension == first } ?? 0
        var findings = checker.findings(
            for: operation, by: member, in: whole.allTime, levels: boards, main: main, at: now)
        for index in findings.indices where findings[index].rule.kind != .pace {
            findings[index].levels = levels.map { FeedEvent.Dimension(name: $0.dimension, value: $0.value) }
        }
        return findings
    }

    private func improvesAnEntry(_ operation: SubmissionOperation, with value: Double, in whole: Leaderboard)
        throws(ScoreError) -> Bool
    {
        if try whole.improves(operation, with: value, of: whole.members.table.find(operation.user)) { return true }
        for name in whole.levels(of: operation.attributes) {
            guard let level = shard.number(of: name, in: whole).map(shard.residentLeaderboard) else { return true }
            if try level.improves(operation, with: value, of: level.members.table.find(operation.user)) { return true }
            // A level opens its seasons after the whole has taken the score.
            for slot in whole.slots(at: operation.at)
            where !slot.isClosed && !whole.showsAllTime(slot.window) && operation.lateSeason(of: slot.window) == nil {
                guard whole.form.windowNames.contains(slot.window) else { continue }
                if level.index(ofSeasonAt: operation.at, window: slot.window) == nil { return true }
            }
        }
        return false
    }

    /// The levels to load before a score, because a rule may hide its player in all of them.
    func missingForRules(of leaderboard: Leaderboard) -> [MissingPiece] {
        guard shard.hasStored, leaderboard.hasNotes, let checker = leaderboard.members.ruleChecker,
            checker.canHide,
            checker.levelsLoadedAt != shard.bookkeeping.evictionCount
        else { return [] }
        let missing = leaderboard.form.definition.runDimensions.isEmpty ? [] : shard.missingLevels(of: leaderboard)
        if missing.isEmpty { checker.levelsLoadedAt = shard.bookkeeping.evictionCount }
        return missing
    }

    private func flag(
        _ user: [UInt8], _ findings: [RuleChecker.Finding], isGain: Bool, in leaderboard: Leaderboard,
        _ record: inout RecordBuilder
    ) {
        let (all, count) = (leaderboard.members.notes.reviews(of: user), record.operationCount)
        let origin = ScoreReview.Origin.shard(number: leaderboard.reviewCount + 1, tag: leaderboard.key.reviewTag)
        for finding in findings {
            let earlier = all.filter { $0.rule.kind == finding.rule.kind }
            let column = leaderboard.rules.first
            if var covering = earlier.last(where: { $0.covers(finding, in: column, isGain: isGain) }) {
                // Keeping that review accepts this score too, so the moderator must hear of it.
                guard isGain || column.operator == .sum || column.operator == .count else { continue }
                covering.cover(finding.score, in: column)
                log(.store, covering, in: leaderboard, &record)
                continue
            }
            var review = ScoreReview(origin, user: user, at: record.time, rule: finding.rule, score: finding.score)
            (review.reference, review.levels) = (finding.reference, finding.levels)
            add(review, after: earlier, in: leaderboard, &record)
        }
        if record.operationCount > count { updateHiding(of: user, in: leaderboard, &record) }
    }

    /// - Parameter earlier: the player's reviews for the same kind of rule
    func add(
        _ review: ScoreReview, after earlier: [ScoreReview], in leaderboard: Leaderboard, _ record: inout RecordBuilder
    ) {
        var review = review
        // A banned cheater who plays on doesn't return to the queue.
        if let verdict = earlier.last(where: { $0.state == .hidden && $0.hides }) {
            (review.state, review.decision) = (.hidden, verdict.decision)
        }
        // However many reviews others have opened, a player gets one.
        let countMax = leaderboard.openReviewCount < shard.settings.flaggedCountMax ? Self.reviewCountMax : 1
        // With the same effect, the old review would have covered a score that isn't better than its own.
        let similar = earlier.filter { $0.state == review.state && $0.hides == review.hides }
        let alike = similar.last { $0.levels == review.levels } ?? similar.last
        if earlier.count >= countMax, let old = earlier.first(where: { $0.state == .kept }) ?? alike {
            if old.state != .kept, !old.isStruck {
                review.absorb(old, in: leaderboard.rules.first)
                // A strike of the new score must still find the old one to be a breach.
                if old.number > 0, old.rule == review.rule, old.levels == review.levels {
                    review.reference = old.reference
                }
            }
            if old.state == .open, old.number < review.number {
                number(&review, like: old, among: earlier, in: leaderboard)
            }
            log(.remove, old, in: leaderboard, &record)
        }
        log(review.state == .open ? .open : .store, review, in: leaderboard, &record)
    }

    /// Gives a new review the number of another, so that it holds the same results. Migrated reviews have none.
    func number(
        _ review: inout ScoreReview, like other: ScoreReview, among earlier: [ScoreReview], in leaderboard: Leaderboard
    ) {
        review.origin = .shard(number: max(other.number, 1), tag: leaderboard.key.reviewTag)
        review.succession = (earlier.map(\.succession).max() ?? 0) + 1
        while leaderboard.members.notes.review(review.id) != nil { review.succession += 1 }
    }
}

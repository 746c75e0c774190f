import Leaderboards
import RankTrees
import ShardModel

// Checks each score before it is entered. The owner logs what it finds, so a log replay doesn't evaluate rules.
extension Reviews {
    /// How many reviews a player can have for one rule.
    static let reviewCountMax = 8

    /// Enters a score, after opening its reviews and hiding its player if it breaks rules.
    func enter(
        _ operation: SubmissionOperation, checkedBy checker: RuleChecker, into leaderboard: Leaderboard, known: UInt32?,
        outcome: inout SubmissionOutcome, _ record: inout RecordBuilder
    ) throws(Refusal) {
        let member = known ?? leaderboard.members.table.find(operation.user)
        let findings = checker.findings(for: operation, by: member, in: leaderboard.allTime, at: record.time)
        if let value = findings.first?.score.double {
            let isGain: Bool
            do { isGain = try leaderboard.improves(operation, with: value, of: member) } catch { throw .score(error) }
            flag(Array(operation.user), findings, isGain: isGain, in: leaderboard, &record)
        }
        try shard.enter(operation, into: leaderboard, known: member, outcome: &outcome, &record)
        if let pace = checker.pace, let member = member ?? leaderboard.members.table.find(operation.user) {
            pace.add(member, at: record.time)
        }
    }

    /// Refuses a score that would have to hide one more player. Precondition: the leaderboard has no room for that.
    func requireNoHiding(for operation: SubmissionOperation, in leaderboard: Leaderboard, at now: Timestamp)
        throws(Refusal)
    {
        let member = leaderboard.members.table.find(operation.user)
        if let member, leaderboard.members.isHidden(member) { return }
        let checker = leaderboard.members.reviews?.checker
        let findings = checker?.findings(for: operation, by: member, in: leaderboard.allTime, at: now) ?? []
        if findings.contains(where: { $0.rule.reaction == .hide }) { throw Shard.tooManyHidden }
    }

    /// The parts to load before a score, because a rule may hide its player in all of them.
    func missingForRules(of leaderboard: Leaderboard) -> [MissingPiece] {
        guard shard.hasStored, leaderboard.hasNotes, let checker = leaderboard.members.reviews?.checker,
            checker.canHide,
            checker.partsLoadedAt != shard.bookkeeping.evictionCount
        else { return [] }
        let missing = leaderboard.form.definition.runDimensions.isEmpty ? [] : shard.missingParts(of: leaderboard)
        if missing.isEmpty { checker.partsLoadedAt = shard.bookkeeping.evictionCount }
        return missing
    }

    private func flag(
        _ user: [UInt8], _ findings: [RuleChecker.Finding], isGain: Bool, in leaderboard: Leaderboard,
        _ record: inout RecordBuilder
    ) {
        let (all, count) = (leaderboard.members.notes.reviews(of: user), record.operationCount)
        let origin = ScoreReview.Origin.shard(number: leaderboard.reviewCount + 1, tag: leaderboard.key.reviewTag)
        for finding in findings {
            if finding.rule.reaction == .note, leaderboard.openReviewCount >= Shard.hiddenCountMax { continue }
            let earlier = all.filter { $0.rule.kind == finding.rule.kind }
            let column = leaderboard.rules.first
            if var covering = earlier.last(where: { $0.covers(finding, in: column, isGain: isGain) }) {
                // Keeping that review accepts this score too, so the moderator must hear of it.
                guard column.operator == .sum || (isGain && finding.rule.kind != .pace) else { continue }
                covering.cover(finding.score, in: column)
                log(.store, covering, in: leaderboard, &record)
                continue
            }
            var review = ScoreReview(origin, user: user, at: record.time, rule: finding.rule, score: finding.score)
            review.reference = finding.reference
            add(review, after: earlier, in: leaderboard, &record)
        }
        if record.operationCount > count { shard.updateHiding(of: user, in: leaderboard, &record) }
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
        if earlier.count >= Self.reviewCountMax,
            let old = earlier.first(where: { $0.state == .kept }) ?? earlier.last
        {
            if old.state != .kept, !old.isStruck, leaderboard.rules.first.operator == .sum {
                review.absorb(old, in: leaderboard.rules.first)
            }
            if old.hides { review.rule.reaction = .hide }
            log(.remove, old, in: leaderboard, &record)
        }
        log(review.state == .open ? .open : .store, review, in: leaderboard, &record)
    }
}

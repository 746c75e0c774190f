package import Leaderboards
import ShardModel

// Bans and reviews under the keys of adopted sets. They work whether or not the set exists.
extension Adoptions {
    /// Maximum number of `PlayerCase`s of a project in a shard. They are all in memory, and in each manifest.
    /// Bans may go up to twice as many, so that players can't use up a moderator's room.
    static let caseCountMax = 20_000
    /// Pruning frees this many more, so that it doesn't run for each new case.
    private static let spareCaseCount = 64

    /// The project's adoptions, if they moderate the key. Precondition: its leaderboard is loaded, if it has one.
    func moderation(of key: LeaderboardKey) -> ProjectAdoptions? {
        guard let adoptions = shard.usage[key.project]?.adoptions, shard.inMemory(key)?.isPlainSet ?? true else {
            return nil
        }
        return adoptions.cases[key] != nil || adoptions.patterns.adoption(of: key.id) != nil ? adoptions : nil
    }

    /// Showing lifts the ban or, if there is none, the hiding by reviews.
    func setHidden(_ isHidden: Bool, _ user: [UInt8], inSet key: LeaderboardKey, _ record: inout RecordBuilder)
        throws(Refusal)
    {
        guard user.isPlayer else { throw .unknownUser }
        var player = playerCase(of: user, in: key)
        for (index, review) in player.reviews.enumerated() where !isHidden && review.hides && !review.outlivedBan {
            player.reviews[index].isLifted = !player.isBanned
            player.reviews[index].outlivedBan = player.isBanned
        }
        if !isHidden, player.isBanned {
            player.inherited.removeAll(where: \.isBan)
        } else if !isHidden {
            for index in player.inherited.indices { player.inherited[index].hides = false }
        }
        player.ban = isHidden ? .direct : nil
        try store(player, in: key, &record)
    }

    /// Lifts the ban that a leaderboard has taken over, which would otherwise apply to the key's next set or leaderboard.
    func liftBan(of user: [UInt8], under key: LeaderboardKey, _ record: inout RecordBuilder) {
        if playerCase(of: user, in: key).isBanned { carryOut(.moderate(key, PlayerCase(user: user)), into: &record) }
    }

    /// Sorted.
    func playerCases(under key: LeaderboardKey) -> [PlayerCase] {
        shard.usage[key.project]?.adoptions.sortedCases(of: key) ?? []
    }

    func decideReview(
        _ id: String, _ state: ScoreReview.State, _ decision: ScoreReview.Decision, inSet key: LeaderboardKey,
        _ record: inout RecordBuilder
    ) throws(Refusal) -> ScoreReview? {
        guard var review = reviews(ofSet: key).first(where: { $0.id == id }) else { return nil }
        (review.state, review.decision) = (state, state == .open ? nil : decision)
        (review.isLifted, review.outlivedBan) = (false, false)
        var player = playerCase(of: review.user, in: key)
        player.replace(review)
        try store(player, in: key, &record)
        if review.rule.kind == .pace, let set = shard.inMemory(key),
            let slot = set.members.find(review.user)
        {
            set.adopted?.checker?.pace?.reset(slot)
        }
        return review
    }

    /// In no order.
    func reviews(ofSet key: LeaderboardKey) -> [ScoreReview] {
        shard.usage[key.project]?.adoptions.cases[key]?.values.flatMap(\.reviews) ?? []
    }

    func setReviewSummaries(of project: String?) -> [(key: LeaderboardKey, summary: ReviewSummary)] {
        let accounts = shard.usage.all.filter { project == nil || $0.project == project }
        return accounts.flatMap(\.adoptions.cases.keys).map { key in
            let reviews = reviews(ofSet: key)
            let openCount = reviews.count { $0.state == .open }
            return (key, ReviewSummary(hasRules: false, hasReviews: !reviews.isEmpty, openCount: openCount))
        }
    }

    /// The keys under which a guest or a login is hidden, in no order.
    package func keysHidingAccounts(in project: String) -> [LeaderboardKey] {
        (shard.usage[project]?.adoptions.cases ?? [:]).compactMap { key, players in
            players.values.contains { $0.hides && $0.user.withUnsafeBytes { $0.isGuest || $0.mayBeLogin } } ? key : nil
        }
    }

    /// A player's pending review stands for their later breaches, because each `ZINCRBY` would otherwise open another.
    func flag(
        _ user: [UInt8], _ findings: [RuleChecker.Finding], by column: Column, inSet key: LeaderboardKey,
        _ record: inout RecordBuilder
    ) throws(Refusal) {
        var (player, opened) = (playerCase(of: user, in: key), [ScoreReview]())
        let number = shard.account(of: key.project).adoptions.reviewCount + 1
        for finding in findings {
            var review = ScoreReview(
                .shard(number: number, tag: key.reviewTag), user: user, at: record.time, rule: finding.rule,
                score: finding.score)
            review.reference = finding.reference
            let earlier = player.reviews.first { $0.rule.kind == finding.rule.kind }
            if earlier?.covers(finding, in: column) == true { continue }
            if let earlier, earlier.hides || earlier.state == .open && finding.rule.reaction == .note {
                review = earlier
                review.cover(earlier.score, in: column)
                (review.score, review.reference) = (finding.score, finding.reference)
            } else {
                opened.append(review)
            }
            player.replace(review)
        }
        do throws(Refusal) { try store(player, in: key, opening: opened, &record) } catch {
            // At the limit, only a score that has to be hidden is refused.
            if player.hides { throw error }
        }
    }

    /// Sorted.
    func keysWithCase(of user: [UInt8], in project: String) -> [LeaderboardKey] {
        shard.usage[project]?.adoptions.cases.filter { $0.value[user] != nil }.keys.sorted() ?? []
    }

    func playerCase(of user: [UInt8], in key: LeaderboardKey) -> PlayerCase {
        shard.usage[key.project]?.adoptions[key, user] ?? PlayerCase(user: user)
    }

    func store(
        _ player: PlayerCase, in key: LeaderboardKey, opening reviews: [ScoreReview] = [], _ record: inout RecordBuilder
    ) throws(Refusal) {
        let old = playerCase(of: player.user, in: key)
        if player == old { return }
        if player.isCounted, !old.isCounted {
            let limit = Self.caseCountMax * (player.ban == .direct ? 2 : 1)
            try makeRoom(for: 1, in: \.caseCount, upTo: limit, beside: key, &record, by: Self.pruning)
        }
        let set = shard.sortedSet(key, at: record.time)?.leaderboard
        let leader = set?.adopted?.leader?.user
        carryOut(.moderate(key, player), into: &record)
        for review in reviews { announce(.review(review), of: key, &record) }
        if player.hides == old.hides { return }
        announce(.hiding(user: player.user, isHidden: player.hides), of: key, &record)
        if let set { announceLeader(of: set, replacing: leader, &record) }
    }

    /// Prunes the cases of keys that no longer exist, such as those of past weeks.
    static func pruning(_ key: LeaderboardKey, _ players: PlayerCases.Values, isGone: Bool) -> AdoptionOperation? {
        isGone && players.contains { $0 != $0.pruned } ? .prune(key) : nil
    }

    /// - Parameter freeing: at the limit, returns the operation that frees room under a key, if there is one
    func makeRoom(
        for count: Int, in used: (ProjectAdoptions) -> Int, upTo limit: Int = Adoptions.caseCountMax,
        beside own: LeaderboardKey, _ record: inout RecordBuilder,
        by freeing: (LeaderboardKey, PlayerCases.Values, _ isGone: Bool) -> AdoptionOperation?
    ) throws(Refusal) {
        let account = shard.account(of: own.project)
        var free: Int { limit - used(account.adoptions) - count }
        if free >= 0 { return }
        // A search in vain isn't repeated for each member of a command.
        if account.states.casesFullAt != record.time {
            let operations = account.adoptions.cases.compactMap { key, players in
                let isGone = key != own && !shard.contains(key) && !shard.holds.has(key)
                return freeing(key, players.values, isGone).map { (key: key, operation: $0) }
            }
            for found in operations.sorted(by: { $0.key < $1.key }) where free < Self.spareCaseCount && !record.isFull {
                carryOut(found.operation, into: &record)
            }
            if free >= 0 { return }
            account.states.casesFullAt = record.time
        }
        throw .limitReached(what: "hidden and reviewed members of sorted sets", limit: limit)
    }
}

extension PlayerCase {
    fileprivate mutating func replace(_ review: ScoreReview) {
        reviews = reviews.filter { $0.rule.kind != review.rule.kind } + [review]
    }
}

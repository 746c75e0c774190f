package import Leaderboards
package import ShardModel

extension Shard {
    /// Moderators have twice the limit of rules, so that players can't use up the room for bans.
    func requireRoom(toHide count: Int, in leaderboard: Leaderboard, byRule: Bool = false) throws(Refusal) {
        let limit = settings.flaggedCountMax * (byRule ? 1 : 2)
        if leaderboard.members.marks.count + count > limit {
            throw .limitReached(what: "hidden users of a leaderboard", limit: limit)
        }
    }

    /// Hides a member in every ranking of a leaderboard, or shows them again exactly where they were.
    ///
    /// Others don't see a hidden member, and rank as if there were no such entry. Scores of hidden members still count,
    /// and they see their own place. Showing lifts the moderator's ban or, if there is none, the hiding by reviews.
    package func setHidden(
        _ isHidden: Bool, _ key: LeaderboardKey, user: [UInt8], into record: inout RecordBuilder
    ) throws(Refusal) {
        if adoptions.moderation(of: key) != nil { return try adoptions.setHidden(isHidden, user, inSet: key, &record) }
        let leaderboard = try resident(key, at: record.time)
        if leaderboard.isPlainSet {
            throw .invalid("hidden", "upgrade", "The members of a sorted set can't be hidden until you adopt it.")
        }
        if !isHidden { adoptions.liftBan(of: user, under: key, &record) }
        let (marks, ban) = (leaderboard.localMarks(of: user), HidingReason.leaderboard.rawValue)
        if isHidden, marks == 0 { try requireRoom(toHide: 1, in: leaderboard) }
        if leaderboard.members.find(user) == nil {
            // A removal forgets the name, and the ban must still cover the player's next score.
            guard isHidden, 1...LeaderboardDefinition.userByteCountMax ~= user.count else {
                throw .unknownUser
            }
            try leaderboard.account?.require(Holdings(storedBytes: StoredBytes.ofMember(nameByteCount: user.count)))
            setMarks(ban, of: user, on: leaderboard, into: &record)
        }
        if marks & ~ban != 0, !leaderboard.kind.isPart {
            if !isHidden { reviews.liftReviews(of: user, isBanned: marks & ban != 0, in: leaderboard, &record) }
            updateHiding(of: user, isBanned: isHidden, in: leaderboard, &record)
        }
        if leaderboard.form.hasParts { try reserveRoom(toHide: isHidden, user, in: leaderboard, &record) }
        for number in [leaderboard.number] + partNumbers(of: leaderboard) {
            setBan(isHidden, user, on: residentLeaderboard(number), into: &record)
        }
    }

    private func setBan(
        _ isBanned: Bool, _ user: [UInt8], on leaderboard: Leaderboard, into record: inout RecordBuilder
    ) {
        guard user.withUnsafeBytes({ leaderboard.banDiffers(from: isBanned, of: $0) }) else { return }
        let leaders = leaders(of: leaderboard, watching: user)
        user.withUnsafeBytes { hide(isBanned, $0, on: leaderboard, into: &record) }
        announceLeaders(since: leaders, into: &record)
    }

    private func reserveRoom(
        toHide isHidden: Bool, _ user: [UInt8], in whole: Leaderboard, _ record: inout RecordBuilder
    )
        throws(Refusal)
    {
        let parts = partNumbers(of: whole).map(residentLeaderboard).filter { part in
            user.withUnsafeBytes { part.banDiffers(from: isHidden, of: $0) }
        }
        let each = user.withUnsafeBytes { name in
            record.measure(MarkOperation(leaderboard: .max, user: name, mark: 0))
        }
        try spread(over: parts, of: user, each: each, rest: each, &record) { part, record in
            setBan(isHidden, user, on: part, into: &record)
        }
    }

    /// Makes a player's marks agree with their reviews, in a leaderboard and its parts.
    ///
    /// - Parameter isBanned: nil to leave the moderator's ban as it is
    func updateHiding(
        of user: [UInt8], isBanned: Bool? = nil, in leaderboard: Leaderboard, _ record: inout RecordBuilder
    ) {
        let marks = leaderboard.marks(of: user, isBanned: isBanned)
        // Most reviews hide nobody, and the rest takes as long as there are seasons and parts.
        if marks == leaderboard.localMarks(of: user) { return }
        let leaders = leaders(of: leaderboard, watching: user)
        // `missingForRules` loads them. Even without that, `submitToParts` hides the score itself.
        let hasParts = !leaderboard.form.definition.runDimensions.isEmpty && missingParts(of: leaderboard).isEmpty
        // Each part is asked for the player.
        if hasParts { record.work += partNumbers(of: leaderboard).count / 32 }
        // So is each crowded season, twice.
        if let seasons = leaderboard.seasonsByMember {
            record.work += seasons.crowded.count / 16 + (leaders?.rankings.count ?? 0)
        }
        let parts = hasParts ? partNumbers(of: leaderboard).map(residentLeaderboard) : []
        let levels = self.leaders(among: parts, having: user)
        record.work += levels.count
        setMarks(marks, of: user, on: leaderboard, includingParts: hasParts, into: &record)
        announceLeaders(since: leaders, into: &record)
        for leaders in levels { announceLeaders(since: leaders, into: &record) }
    }

    /// Sets all reasons but the project's.
    func setMarks(
        _ marks: UInt8, of user: [UInt8], on leaderboard: Leaderboard, includingParts: Bool = false,
        into record: inout RecordBuilder
    ) {
        let old = leaderboard.localMarks(of: user)
        guard marks != old else { return }
        let operation = HidingOperation(
            leaderboard: leaderboard.number, user: user, marks: marks, includesParts: includingParts,
            isAnnounced: (old == 0) != (marks == 0))
        apply(log(operation, into: &record))
    }

    /// Hides a player in a part for the same reasons as in the whole.
    func copyMarks(
        _ marks: UInt8, of user: UnsafeRawBufferPointer, to part: Leaderboard, into record: inout RecordBuilder
    ) {
        if marks == HidingReason.leaderboard.rawValue, part.findMember(user) != nil {
            hide(true, user, on: part, into: &record)
        } else {
            setMarks(marks, of: Array(user), on: part, into: &record)
        }
    }

    func partNumbers(changedBy operation: HidingOperation) -> [UInt32] {
        operation.includesParts ? partNumbers(of: residentLeaderboard(operation.leaderboard)) : []
    }

    func apply(_ operation: HidingOperation) {
        let parts = partNumbers(changedBy: operation).map(residentLeaderboard).filter { part in
            operation.user.withUnsafeBytes { part.hasMember($0) }
        }
        for leaderboard in [residentLeaderboard(operation.leaderboard)] + parts {
            leaderboard.setMarks(operation.marks, of: operation.user)
            changed(leaderboard)
        }
    }

    /// Sets or lifts a moderator's ban. Does nothing if that changes nothing, or if the member isn't known.
    func hide(
        _ isHidden: Bool, _ user: UnsafeRawBufferPointer, on leaderboard: Leaderboard, into record: inout RecordBuilder
    ) {
        guard leaderboard.banDiffers(from: isHidden, of: user) else { return }
        let operation = MarkOperation(leaderboard: leaderboard.number, user: user, mark: isHidden ? 1 : 0)
        _ = apply(log(operation, into: &record))
    }

    /// False if nothing changes, which is never recorded.
    func apply(_ operation: MarkOperation) -> Bool {
        let leaderboard = residentLeaderboard(operation.leaderboard)
        let isChange = leaderboard.hide(operation.mark != 0, because: .leaderboard, operation.user)
        changed(leaderboard)
        return isChange
    }

    /// The hidden members of a leaderboard after a name, in the order of their bytes.
    package func hiddenMembers(
        of key: LeaderboardKey, after name: [UInt8]?, limit: Int, now: Timestamp
    ) throws(Refusal) -> [[UInt8]] {
        let names: [[UInt8]] =
            if let adoptions = adoptions.moderation(of: key) {
                adoptions.sortedCases(of: key).filter(\.hides).map(\.user)
            } else {
                try resident(key, at: max(now, time)).members.hiddenNames
            }
        return Array(
            names.lazy.filter { other in name.map { $0.lexicographicallyPrecedes(other) } ?? true }.prefix(limit))
    }

    /// Returns the review afterwards, or nil if there is none with the id. Settles the results that waited for it.
    package func decideReview(
        _ id: String, _ state: ScoreReview.State, _ decision: ScoreReview.Decision, in key: LeaderboardKey,
        into record: inout RecordBuilder
    ) throws(Refusal) -> ScoreReview? {
        guard let review = try reviews.decide(id, state, decision, in: key, into: &record) else { return nil }
        if let leaderboard = inMemory(key) { results.settleResults(of: leaderboard, into: &record) }
        return review
    }

    /// Hides a player without entries, and makes no event.
    func hideSilently(_ user: [UInt8], marks: UInt8, on leaderboard: Leaderboard, into record: inout RecordBuilder) {
        let operation = HidingOperation(
            leaderboard: leaderboard.number, user: user, marks: marks, includesParts: false, isAnnounced: false)
        apply(log(operation, into: &record))
    }
}

extension Leaderboard {
    /// False if the member isn't known.
    fileprivate func banDiffers(from isBanned: Bool, of user: UnsafeRawBufferPointer) -> Bool {
        // A folded leaderboard hides nobody.
        if isResting { return isBanned && hasMember(user) }
        guard let member = findMember(user) else { return false }
        return (members.localMarks(of: member) & HidingReason.leaderboard.rawValue != 0) != isBanned
    }
}

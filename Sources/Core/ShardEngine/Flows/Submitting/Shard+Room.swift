import Leaderboards
import ShardModel

// Room in the record for commands that write to many rankings.
extension Shard {
    /// Makes sure that all scores of a batch can be entered in this step.
    ///
    /// - Parameters:
    ///   - extra: what else the step logs, in bytes
    ///   - isPromised: whether the scores can't be refused any more
    func reserveRoom(
        for batch: SubmissionBatch, in whole: Leaderboard, extra: Int = 0, isPromised: Bool = false,
        _ record: inout RecordBuilder
    ) throws(Refusal) {
        // Otherwise a score would do these, and might be put off after others have counted.
        try takeDueSnapshots(of: whole, closingOthers: whole.form.hasLevels, into: &record)
        try groups.lockGroupsAtEnd(in: whole, into: &record)
        let count = extra + byteCount(toEnter: batch, in: whole, &record)
        try record.reserve(isPromised ? min(count, record.emptyRoom) : count)
    }

    /// An upper bound for what a batch logs. Precondition: the levels of its scores are in memory.
    func byteCount(toEnter batch: SubmissionBatch, in whole: Leaderboard, _ record: inout RecordBuilder) -> Int {
        let bound = batch.count * settings.records.scoreByteCountMax
        // Measuring matters only when room is short.
        if record.hasRoom(for: 2 * bound) { return bound }
        let now = whole.time(at: record.time)
        var (count, seen) = (0, Set<[String]>())
        for submission in batch.submissions {
            let aged = submission.ageMilliseconds.map { Timestamp(milliseconds: max(0, now.milliseconds - $0)) }
            let at = aged ?? submission.at ?? now
            let seasons = whole.definition.windows.compactMap { window in
                whole.season(of: window, at: at).map { SeasonName(window: window.name, id: $0.id) }
            }
            let levels = batch.text(submission.attributes).withUnsafeBytes { whole.levels(of: $0) }
            let isLate = batch.offlineSecondsMax != nil && at < now
            let score = byteCount(of: submission, in: batch, seasons, isLate: isLate, whole, &record)
            count += score * (1 + levels.count + (whole.draft == nil ? 0 : 1))
            if whole.form.hasLevels, !submission.requestKey.isEmpty {
                // Its receipt repeats the outcomes.
                count += (score - Int(submission.metadata.count)) * (1 + levels.count)
            }
            count += whole.noteCountMax(levelCount: levels.count) * (Int(submission.user.count) + Self.noteByteCount)
            if whole.draft != nil { count += score * levels.count }
            if whole.reviewSummary != nil, !levels.isEmpty { count += 6 * Int(submission.attributes.count) }
            for key in [whole.key] + levels.map(\.key) {
                let own = inMemory(key)
                if own !== whole, seen.insert([key.id]).inserted {
                    count += byteCount(toDefine: key, own, asLevelOf: whole, &record)
                    if whole.draft != nil { count += 2 * whole.replays.ofLevel.encoded.count + Self.noteByteCount }
                }
                for name in seasons where own?.index(ofSeason: name.id, window: name.window) == nil {
                    guard seen.insert([key.id, name.window, name.id]).inserted else { continue }
                    // The whole also logs causes, a lock of groups, and the season of its draft.
                    count += byteCount(toOpen: name, &record) * (own === whole || whole.draft != nil ? 4 : 1)
                }
            }
        }
        return count
    }

    /// A hold, a review, a seat or the like, without the player's name.
    private static let noteByteCount = 200

    private func byteCount(
        of submission: Submission, in batch: SubmissionBatch, _ seasons: [SeasonName], isLate: Bool,
        _ whole: Leaderboard, _ record: inout RecordBuilder
    ) -> Int {
        let (score, last) = (submission.score, Rank(Int(UInt32.max)))
        var outcome = SubmissionOutcome(status: .accepted)
        (outcome.score, outcome.previousScore, outcome.rank, outcome.previousRank) = (score, score, last, last)
        outcome.windows = seasons.map {
            WindowOutcome(
                window: $0.window, season: $0.id, accepted: true, score: score, rank: last, previousRank: last)
        }
        var late: [UInt8] = isLate ? Submission.deviceTime(.never) : []
        for name in seasons where isLate { late += Submission.lateSeason(name.id, of: name.window) }
        return batch.bytes.withUnsafeBytes { bytes -> Int in
            var operation = SubmissionOperation(
                leaderboard: .max, version: .max, at: .never, user: bytes[submission.user], score: score)
            (operation.metadata, operation.attributes) = (bytes[submission.metadata], bytes[submission.attributes])
            (operation.requestKey, operation.terms) = (bytes[submission.requestKey], bytes[submission.terms])
            return record.measure { writer in
                operation.write(to: &writer)
                writer.writeRun(late)
                outcome.write(to: &writer, windowNames: whole.form.windowNames)
                whole.writeValues(of: operation.user, to: &writer)
            }
        }
    }

    /// A level that is out of date may lose its windows before it gets the new ones.
    private func byteCount(
        toDefine key: LeaderboardKey, _ level: Leaderboard?, asLevelOf whole: Leaderboard, _ record: inout RecordBuilder
    ) -> Int {
        let wanted = whole.definition.definitionOfLevel(version: level?.definition.version ?? 1)
        if level?.definition == wanted { return 0 }
        let operation = DefineOperation(leaderboard: .max, key: key, seed: 0, definition: wanted)
        return record.measure(operation) * (level == nil ? 1 : 2)
    }

    private func byteCount(toOpen name: SeasonName, _ record: inout RecordBuilder) -> Int {
        let operation = OpenSeasonOperation(
            leaderboard: .max, window: name.window, season: name.id, start: .never, end: .never, closesAt: .never)
        return record.measure(operation)
    }

    /// Reserves the room to remove or erase a player everywhere in a leaderboard.
    ///
    /// If the record is too short, the player leaves some levels and the command is put off. The whole comes last, so a
    /// moderator still sees the player if the node fails in between.
    func reserveRoom(
        toWithdraw user: [UInt8], from whole: Leaderboard, in erasure: PlayerErasure? = nil,
        _ record: inout RecordBuilder
    ) throws(Refusal) {
        let extra = erasure?.byteCount(in: &record) ?? 0
        var score = Score()
        for type in whole.form.columnTypes { score.append(bits: 0, type: type) }
        let loss = WithdrawalOperation.Loss(score: score, rank: Rank(Int(UInt32.max)))
        let each = user.withUnsafeBytes { name in
            record.measure(WithdrawalOperation(leaderboard: .max, user: name, loss: loss))
        }
        let levels = levelNumbers(of: whole).map(residentLeaderboard).filter { level in
            user.withUnsafeBytes { level.hasMember($0) }
        }
        let kept = erasure?.byteCount(inEachOf: Array(levels.prefix(Self.stepLevelCountMax))) ?? 0
        try spread(over: levels, of: user, each: each + kept, rest: extra + each, &record) { level, record in
            if let erasure { return erasure.run(inLevel: level, &record) }
            // The level forgets the name, so the next attempt skips it. A later score brings the whole's marks back.
            _ = user.withUnsafeBytes { erase($0, from: level, isErasure: false, into: &record) }
        }
    }

    /// How many levels one step changes for a player. A node's 64 attempts cover four full dimensions.
    private static let stepLevelCountMax = 1000

    /// Reserves `each` bytes for every level, and `rest` besides. If they don't fit, it changes some levels and puts the
    /// command off. At least one level is left, so that the last attempt still finds something to do.
    func spread(
        over levels: [Leaderboard], of user: [UInt8], each: Int, rest: Int, _ record: inout RecordBuilder,
        _ change: (Leaderboard, inout RecordBuilder) -> Void
    ) throws(Refusal) {
        try record.requireCapacity(rest + each)
        let count = rest + each * levels.count
        // A full record would leave out the events of new leaders.
        let announced = levels.prefix(Self.stepLevelCountMax).map { byteCount(toReplace: user, in: $0) }
        let (total, full) = (announced.reduce(0, +), record.room.fullByteCount)
        if levels.count <= Self.stepLevelCountMax, record.hasRoom(for: count),
            total == 0 || levels.count == 1 || record.byteCount + 2 * count + total < full
        {
            return try record.reserve(count)
        }
        let end = record.batchEnd
        for (level, bytes) in zip(levels.dropLast(), announced)
        where record.isBefore(end) && record.byteCount + min(bytes, full / 2) <= full {
            change(level, &record)
        }
        throw record.putOff()
    }
}

extension Leaderboard {
    /// How many short operations one score can bring.
    fileprivate func noteCountMax(levelCount: Int) -> Int {
        let reviews = members.ruleChecker == nil ? 0 : 2 * ReviewRule.Kind.allCases.count + 1
        let marks = reviews > 0 || members.hasMarks ? levelCount : 0
        return 1 + reviews + marks + form.definition.contest.groups.count + (form.isTournament ? 5 : 0)
    }
}

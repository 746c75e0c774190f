package import Leaderboards
package import ShardModel

// The same scores under other rules. A *draft* is filled beside the leaderboard, in the same shard, with all scores that
// were ever submitted. Then both change places in one operation, so every answer is wholly of one or the other.
extension Shard {
    /// How many scores go from the tail to the draft at once.
    private static let tailCountMax = 1000
    /// A draft gets its scores late, so its seasons are sealed later.
    static let draftGrace = Duration.seconds(24 * 60 * 60)

    /// Makes an empty draft under other rules. One that is there is dropped.
    package func makeDraft(
        of key: LeaderboardKey, _ definition: LeaderboardDefinition, into record: inout RecordBuilder
    ) throws(Refusal) -> LeaderboardDescription {
        let leaderboard = try resident(key, at: record.time)
        let current = leaderboard.definition
        var problems = current.draftProblems(of: definition)
        if !mayUseNewOperations {
            let message = "This is possible after all nodes have been upgraded."
            problems.append(DefinitionProblem(field: "", code: "upgrade", message: message))
        }
        if !problems.isEmpty { throw .invalidDefinition(problems) }
        dropDraft(of: key, into: &record)
        var definition = definition
        definition.version = current.version
        definition.expiry.idleSince = definition.expiry.idleDays == nil ? 0 : current.time(at: record.time).day
        definition.clockOffsetMilliseconds = current.clockOffsetMilliseconds
        // With the same seed, equal contents have equal hashes.
        let operation = DefineOperation(
            leaderboard: nextNumber, key: leaderboard.key.draft, seed: leaderboard.seed, definition: definition)
        begin(.define, in: &record)
        operation.write(to: &record.writer)
        apply(operation)
        return residentLeaderboard(operation.leaderboard).description
    }

    /// Deletes the draft, if there is one.
    package func dropDraft(of key: LeaderboardKey, into record: inout RecordBuilder) {
        guard let number = numbers[key.draft] else { return }
        if let leaderboard = numbers[key], case .resident(let whole)? = leaderboards[leaderboard] { whole.tail = nil }
        begin(.deleteLeaderboard, in: &record)
        record.writer.writeVarint(UInt64(number))
        applyDeletion(of: number)
    }

    /// Enters earlier submissions into the draft.
    ///
    /// - Parameters:
    ///   - batch: its lines are numbered, and count once
    ///   - name: of the upload that they belong to
    package func fillDraft(
        of key: LeaderboardKey, _ batch: SubmissionBatch, upload name: String, into record: inout RecordBuilder
    ) throws(Refusal) -> [SubmissionOutcome] {
        guard numbers[key.draft] != nil else { throw .unknownLeaderboard }
        var batch = batch
        let id = batch.append(key.draft.id.utf8)
        for index in batch.submissions.indices { batch.submissions[index].leaderboard = id }
        return submit(batch, at: Array(batch.submissions.indices), project: key.project, upload: name, into: &record)
    }

    /// Does nothing if the user has no entry there.
    package func removeFromDraft(
        of key: LeaderboardKey, user: [UInt8], into record: inout RecordBuilder
    ) throws(Refusal) {
        do throws(Refusal) { try removeEntry(key.draft, user: user, into: &record) } catch .unknownUser { return }
    }

    package func setHiddenInDraft(
        _ isHidden: Bool, of key: LeaderboardKey, user: [UInt8], into record: inout RecordBuilder
    ) throws(Refusal) {
        do throws(Refusal) { try setHidden(isHidden, key.draft, user: user, into: &record) } catch .unknownUser {
            return
        }
    }

    package func setGroupInDraft(
        _ membership: GroupMembership, of key: LeaderboardKey, into record: inout RecordBuilder
    )
        throws(Refusal)
    {
        try setGroup(membership, key.draft, into: &record)
    }

    /// Lets the draft follow the leaderboard from now on: what is submitted is kept for it.
    ///
    /// The definition gets another version and stays the same. That marks this point for readers of the log.
    package func followWithDraft(
        _ key: LeaderboardKey, _ filter: DraftFilter, into record: inout RecordBuilder
    ) throws(Refusal) -> LeaderboardDescription {
        guard numbers[key.draft] != nil else { throw .unknownLeaderboard }
        let leaderboard = try resident(key, at: record.time)
        let definition = leaderboard.definition
        let description = try update(key, definition, replacing: definition.version, into: &record)
        leaderboard.tail = DraftTail(filter)
        return description
    }

    /// Submits to the draft what came since it follows, or a part of it. Returns how many scores are left.
    ///
    /// - Parameter version: the one that `followWithDraft` returned. If something other than scores has happened since,
    ///   or the shard has another owner, the draft must start following again.
    package func catchUpDraft(
        of key: LeaderboardKey, since version: UInt32, into record: inout RecordBuilder
    ) throws(Refusal) -> Int {
        let leaderboard = try resident(key, at: record.time)
        guard leaderboard.definition.version == version, numbers[key.draft] != nil,
            leaderboard.tail.map({ $0.count <= DraftTail.countMax }) ?? false
        else {
            leaderboard.tail = nil
            throw .versionConflict(current: leaderboard.definition.version)
        }
        let (batch, indices) = leaderboard.tail!.take(Self.tailCountMax, for: key.draft.id)
        _ = submit(batch, at: Array(indices), project: key.project, upload: nil, into: &record)
        return leaderboard.tail?.count ?? 0
    }

    /// Lets the draft and the leaderboard change places.
    package func adoptDraft(
        of key: LeaderboardKey, into record: inout RecordBuilder
    ) throws(Refusal) -> LeaderboardDescription {
        let leaderboard = try resident(key, at: record.time)
        guard let number = numbers[key.draft] else { throw .unknownLeaderboard }
        let draft = residentLeaderboard(number)
        try keepLadder(of: leaderboard, before: draft.definition, into: &record)
        // Only its own seasons get rewards when they are sealed.
        if !leaderboard.definition.contest.rewards.isEmpty { _ = doDueWork(in: leaderboard, into: &record) }
        // Under the leaderboard's name they would end once more, and everybody would hear of it.
        for slot in draft.seasons where !slot.isClosed {
            let window = draft.definition.windows.first { $0.name == slot.window }
            guard let end = window?.closing(of: slot.season), end <= draft.time(at: record.time) else { continue }
            close(slot, of: draft, into: &record)
        }
        let operation = ExchangeOperation(
            leaderboard: leaderboard.number, draft: number, version: leaderboard.definition.version + 1)
        begin(.exchange, in: &record)
        operation.write(to: &record.writer)
        _ = apply(operation)
        return draft.description
    }

    /// False if they aren't a leaderboard and its draft.
    func apply(_ operation: ExchangeOperation) -> Bool {
        let leaderboard = residentLeaderboard(operation.leaderboard)
        let draft = residentLeaderboard(operation.draft)
        guard draft.key == leaderboard.key.draft else { return false }
        let (key, draftKey, createdAt) = (leaderboard.key, draft.key, leaderboard.createdAt)
        leaderboard.rename(to: draftKey, createdAt: draft.createdAt)
        draft.rename(to: key, createdAt: createdAt)
        (numbers[key], numbers[draftKey]) = (draft.number, leaderboard.number)
        var definition = draft.definition
        definition.version = operation.version
        draft.redefine(definition, at: time)
        leaderboard.tail = nil
        draft.takeNotes(of: leaderboard)
        draft.scheduleClosings(grace: .zero)
        leaderboard.scheduleClosings(grace: Self.draftGrace)
        (lastTarget, lastAsked) = (nil, nil)
        changed(leaderboard)
        changed(draft)
        return true
    }
}

extension Leaderboard {
    /// Schedules the closing of open seasons by the definition, plus `grace`.
    fileprivate func scheduleClosings(grace: Duration) {
        for (index, slot) in seasons.enumerated() where !slot.isClosed {
            let window = definition.windows.first { $0.name == slot.window }
            setClosing(window?.closing(of: slot.season)?.advanced(by: grace) ?? .never, at: index)
        }
    }
}

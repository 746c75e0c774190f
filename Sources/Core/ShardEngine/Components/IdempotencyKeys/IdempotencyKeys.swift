package import Leaderboards
package import ShardModel

/// What a shard remembers of a request key.
struct KnownRequest {
    let fingerprint: UInt64
    let time: Timestamp
    /// The leaderboard that took the score. For an archived key, nil unless it is the one that was asked.
    let leaderboard: UInt32?
    let outcome: [UInt8]
    /// The `KeyDigests.player` of the player who shares the key with the project, or 0.
    let player: UInt64
    /// The windows that the outcome refers to. Nil for those of the current definition.
    var windows: [String]?
}

/// Submissions that count once, however often they are sent.
package struct IdempotencyKeys {
    let shard: Shard

    struct State: ~Copyable {
        var requests: RequestTable
        var archive = RequestArchive()
        var digester = RequestDigester()
    }

    var archive: RequestArchive { shard.states.idempotencyKeys.archive }

    var requests: RequestTable {
        _read { yield shard.states.idempotencyKeys.requests }
        nonmutating _modify { yield &shard.states.idempotencyKeys.requests }
    }

    var digester: RequestDigester {
        _read { yield shard.states.idempotencyKeys.digester }
        nonmutating _modify { yield &shard.states.idempotencyKeys.digester }
    }

    /// The outcome of the submission that had a request key, as long as it is remembered.
    package func receipt(_ requestKey: [UInt8], of key: LeaderboardKey, now: Timestamp) throws(Refusal)
        -> SubmissionOutcome
    {
        let leaderboard = try shard.resident(key, at: now)
        guard let known = try knownRequest(requestKey, in: leaderboard, at: now), took(known, leaderboard),
            let outcome = try outcome(of: known)
        else { throw .objection(.unknownReceipt) }
        return outcome
    }

    /// Whether the score went to this leaderboard. After a replay, its draft is the one that took it.
    func took(_ known: KnownRequest, _ leaderboard: Leaderboard) -> Bool {
        [leaderboard.number, shard.levelNumber(leaderboard.key.draft)].contains(known.leaderboard)
    }

    private func knownRequest(_ key: [UInt8], in leaderboard: Leaderboard, at now: Timestamp) throws(Refusal)
        -> KnownRequest?
    {
        try key.withBytes { key throws(Refusal) in try knownRequest(key, in: leaderboard, at: now) }
    }

    /// Looks a key up among those of the leaderboard's project. The leaderboard's own use of it comes first.
    func knownRequest(_ key: UnsafeRawBufferPointer, in leaderboard: Leaderboard, at now: Timestamp) throws(Refusal)
        -> KnownRequest?
    {
        let archived = try archivedReceipt(of: key, in: leaderboard, at: now).map {
            KnownRequest(
                fingerprint: $0.fingerprint, time: $0.time,
                leaderboard: leaderboard.continues($0.origin) ? leaderboard.number : nil, outcome: $0.outcome,
                player: $0.player, windows: $0.origin.windows)
        }
        guard archived?.leaderboard == nil, requests.count > 0 else { return archived }
        let name = requestName(key, project: leaderboard.key.project)
        guard let answer = requests.answer(to: name, at: now) else { return archived }
        let cleared = windowsOfClearedCopy(of: leaderboard, with: answer)
        let isOwn = cleared != nil || isUndeleted(leaderboard, with: answer)
        return KnownRequest(
            fingerprint: answer.fingerprint, time: answer.time,
            leaderboard: isOwn ? leaderboard.number : answer.leaderboard, outcome: answer.outcome,
            player: requests.player(sharing: name), windows: cleared)
    }

    /// Nil unless a clear or an undo has removed the score, which a retry must not bring back. Empty if its copy isn't
    /// in memory.
    private func windowsOfClearedCopy(of leaderboard: Leaderboard, with answer: RequestTable.Answer) -> [String]? {
        guard answer.leaderboard != leaderboard.number, let steps = leaderboard.lineage?.steps else { return nil }
        guard let key = shard.leaderboards[answer.leaderboard]?.key else {
            return steps.contains { $0.number == answer.leaderboard } ? [] : nil
        }
        return steps.contains { $0.removed?.trashKey == key } ? shard.inMemory(key)?.form.windowNames ?? [] : nil
    }

    /// A partial restore hands keys to the restored copy. If the replaced one is undeleted, it still has their scores.
    private func isUndeleted(_ leaderboard: Leaderboard, with answer: RequestTable.Answer) -> Bool {
        guard answer.leaderboard != leaderboard.number, answer.time > leaderboard.createdAt,
            shard.leaderboards[answer.leaderboard]?.key.untrashed == leaderboard.key
        else { return false }
        let absences = leaderboard.absences
        return !absences.isEmpty && absences.allSatisfy { answer.time < $0.start || $0.end < answer.time }
    }

    /// False also if that isn't known without reading from disk.
    func isUnused(_ key: UnsafeRawBufferPointer, in leaderboard: Leaderboard, at now: Timestamp) -> Bool {
        do { return try knownRequest(key, in: leaderboard, at: now) == nil } catch { return false }
    }

    /// Nil if the leaderboard was deleted. Leaves out the windows that it no longer has.
    func outcome(of known: KnownRequest) throws(Refusal) -> SubmissionOutcome? {
        guard let number = known.leaderboard, case .resident(let leaderboard)? = shard.leaderboards[number],
            !leaderboard.kind.isInTrash
        else { return nil }
        let current = leaderboard.form.windowNames
        let names = known.windows ?? current
        let outcome = known.outcome.withUnsafeBytes { bytes -> SubmissionOutcome? in
            var reader = ByteReader(bytes)
            return try? SubmissionOutcome(from: &reader, types: leaderboard.form.columnTypes) {
                $0 < names.count ? names[$0] : ""
            }
        }
        // The submission has counted. Without an outcome, a retry would count again.
        guard var outcome else { throw .objection(.busy) }
        if names != current { outcome.keepWindows(current) }
        outcome.isReplay = true
        return outcome
    }

    /// Whether a submission counts once if it is sent again now: its outcome is remembered, or would be if it had arrived, or the
    /// leaderboard adds nothing up.
    ///
    /// - Parameter age: the time since it was first sent
    package func mayRepeat(
        _ requestKey: [UInt8], sentAgo age: Duration, isOverriding: Bool = false, to key: LeaderboardKey, now: Timestamp
    ) throws(Refusal) -> Bool {
        let leaderboard = try shard.resident(key, at: now)
        guard isOverriding || leaderboard.form.isTournament || leaderboard.form.hasSums else { return true }
        var known = try knownRequest(requestKey, in: leaderboard, at: now)
        // A player may have sent the server's key after the server's own score was forgotten.
        if known?.player != 0, !PlayerScope.isScoped(requestKey) { known = nil }
        let sent = known?.time ?? now.advanced(by: .zero - age)
        // The margin is for the request's way here, and for the submission that follows this question.
        let earliest = sent.advanced(by: .seconds(-2))
        let incompleteUntil = archive.projects[key.project]?.incompleteUntil ?? now
        return earliest > requests.completeSince(at: now)
            && earliest.advanced(by: shard.settings.requestHorizon) > incompleteUntil
    }

    /// Each project has its own request keys.
    func requestName(_ key: UnsafeRawBufferPointer, project: String) -> [UInt8] {
        var name: [UInt8] = []
        name.reserveCapacity(project.utf8.count + 1 + key.count)
        name.append(contentsOf: project.utf8)
        name.append(0)
        name.append(contentsOf: key)
        return name
    }

    /// Distinguishes different submissions that were sent with the same key by mistake.
    func fingerprint(of submission: Submission, in bytes: UnsafeRawBufferPointer) -> UInt64 {
        var hasher = ContentHasher(seed: 0)
        hasher.combine(checksum(ofBuffer: bytes[submission.leaderboard]))
        hasher.combine(checksum(ofBuffer: bytes[submission.user]))
        hasher.combine(checksum(ofBuffer: bytes[submission.metadata]))
        hasher.combine(checksum(ofBuffer: bytes[submission.attributes]))
        for index in 0..<submission.score.count { hasher.combine(submission.score[index]) }
        hasher.combine(UInt64(bitPattern: submission.at?.milliseconds ?? .min))
        if !submission.terms.isEmpty { hasher.combine(checksum(ofBuffer: bytes[submission.terms])) }
        if !submission.attachment.isEmpty { hasher.combine(checksum(ofBuffer: bytes[submission.attachment])) }
        if !submission.ticket.isEmpty { hasher.combine(checksum(ofBuffer: bytes[submission.ticket])) }
        return hasher.finalize().low
    }

    /// Remembered outcomes refer to windows by their positions. Call this before the definition changes.
    func rewriteOutcomes(of leaderboard: Leaderboard, for new: LeaderboardDefinition) {
        let old = leaderboard.definition
        requests.rewrite(of: leaderboard.number, types: old.columns.map(\.type), windows: old.windows, to: new.windows)
    }
}

extension Shard {
    package var idempotencyKeys: IdempotencyKeys { IdempotencyKeys(shard: self) }
}

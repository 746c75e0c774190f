package import Leaderboards
package import ShardModel

// Submissions that count once, however often they are sent.
extension Shard {
    /// The outcome of the submission that had a request key, as long as it is remembered.
    package func receipt(_ requestKey: [UInt8], of key: LeaderboardKey, now: Timestamp) throws(Refusal)
        -> SubmissionOutcome
    {
        let number = try resident(key, at: now).number
        let name = requestKey.withUnsafeBytes { requestName($0, project: key.project) }
        // After a replay, the draft is the one that took the score.
        guard let answer = requests.answer(to: name, at: now),
            [number, numbers[key.draft]].contains(answer.leaderboard), let outcome = try outcome(of: answer)
        else { throw .objection(.unknownReceipt) }
        return outcome
    }

    func outcome(of answer: RequestTable.Answer) throws(Refusal) -> SubmissionOutcome? {
        guard case .resident(let leaderboard)? = leaderboards[answer.leaderboard] else { return nil }
        let outcome = answer.outcome.withUnsafeBytes { bytes -> SubmissionOutcome? in
            var reader = ByteReader(bytes)
            return try? SubmissionOutcome(
                from: &reader, types: leaderboard.definition.columns.map(\.type),
                windows: leaderboard.definition.windows)
        }
        // The submission has counted. Without an outcome, a retry would count again.
        guard var outcome else { throw .objection(.busy) }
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
        let definition = try resident(key, at: now).definition
        guard
            isOverriding || definition.contest.tournament != nil
                || definition.columns.contains(where: { $0.operator == .sum || $0.operator == .count })
        else { return true }
        let name = requestKey.withUnsafeBytes { requestName($0, project: key.project) }
        let sent = requests.answer(to: name, at: now)?.time ?? now.advanced(by: .zero - age)
        // The margin is for the request's way here, and for the submission that follows this question.
        return sent > requests.completeSince(at: now).advanced(by: .seconds(2))
    }

    /// Each project has its own request keys.
    func requestName(_ key: UnsafeRawBufferPointer, project: String) -> [UInt8] {
        Array(project.utf8) + [0] + Array(key)
    }

    /// Distinguishes different submissions that were sent with the same key by mistake.
    func fingerprint(of submission: Submission, in bytes: UnsafeRawBufferPointer) -> UInt64 {
        var hasher = ContentHasher(seed: 0)
        for slice in [submission.leaderboard, submission.user, submission.metadata, submission.attributes] {
            hasher.combine(checksum(of: Array(bytes[slice])))
        }
        for index in 0..<submission.score.count { hasher.combine(submission.score[index]) }
        hasher.combine(UInt64(bitPattern: submission.at?.milliseconds ?? .min))
        if !submission.terms.isEmpty { hasher.combine(checksum(of: Array(bytes[submission.terms]))) }
        return hasher.finalize().low
    }
}

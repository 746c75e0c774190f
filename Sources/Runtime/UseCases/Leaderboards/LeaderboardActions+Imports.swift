import Admission
import ControlPlane
import Formats
import Leaderboards
import NodeCalls
package import ShardModel
import Tenancy

/// What became of the scores of an import. Each one is entered, unchanged, skipped or refused.
package struct ImportTally: Sendable {
    package var entered = 0
    package var unchanged = 0
    /// An earlier attempt of the same upload entered them.
    package var skipped = 0
    package var refused: [(line: Int, reason: any Error)] = []
    /// Those of the entered and unchanged scores whose season had closed.
    package var late = 0
    /// Names from metadata that may not have been stored.
    package var failedNames = 0

    fileprivate mutating func count(_ outcome: SubmissionOutcome, line: UInt64) {
        switch outcome.status {
        case _ where outcome.isReplay: return skipped += 1
        case .accepted: entered += 1
        case .unchanged where outcome.isAcceptedOnLevel: entered += 1
        case .unchanged: unchanged += 1
        case .refused(let refusal): refused.append((Int(line), ServiceError.refused(refusal)))
        }
        if outcome.windows.contains(where: \.isLate) { late += 1 }
    }
}

extension LeaderboardActions {
    /// Enters scores in order. After an error, a retry with the same `upload` skips those that were entered.
    ///
    /// Precondition: all of them are for the leaderboard `id`.
    package func importScores(_ batches: [SubmissionBatch], as upload: String, into id: String, by principal: Principal)
        async throws -> ImportTally
    {
        _ = try principal.authorize(id)
        var tally = ImportTally()
        do {
            for batch in batches { try await enter(batch, as: upload, in: principal.project, &tally) }
        } catch {
            await record("leaderboard.import", id, by: principal, detail: "\(tally.entered) entered, interrupted")
            throw error
        }
        await record("leaderboard.import", id, by: principal, detail: "\(tally.entered) entered")
        return tally
    }

    private func enter(_ batch: SubmissionBatch, as upload: String, in project: ProjectID, _ tally: inout ImportTally)
        async throws
    {
        switch gatekeeper.admitImport(byteCount: batch.bytes.count + 48 * batch.count, into: project) {
        case nil: break
        case .tenantSuspended?: throw AdminProblem(.forbidden, "The account is suspended, so it takes no scores.")
        case .monthIsUsedUp?: throw AdminProblem(.forbidden, "The plan’s requests for this month are used up.")
        default: throw ServiceError.overloaded(retryAfter: HistoryBackpressure.retryAfterSeconds)
        }
        var allowed = batch
        allowed.submissions = batch.submissions.filter { submission in
            guard let verdict = refusal(of: submission, in: batch, project) else { return true }
            tally.refused.append((Int(submission.line), ActionError.blocked(verdict)))
            return false
        }
        if allowed.count == 0 { return }
        try await PlayerLinks(service, project: project.text).resolve(&allowed)
        // A key for each row, because a later attempt may have rows that this one's preview left out.
        for index in allowed.submissions.indices {
            let key = allowed.append("\(upload)/\(allowed.submissions[index].line)".utf8)
            allowed.submissions[index].requestKey = key
        }
        let answers = try await submitDespiteClears(allowed, in: project)
        let named = await adoptNames(from: allowed, answers, project: project.text, by: nil, isImport: true)
        tally.failedNames += named.count { $0.nameFailure != nil }
        for (submission, answer) in zip(allowed.submissions, answers) {
            tally.count(try answer.outcome.get(), line: submission.line)
        }
    }

    /// Repeats the rows that are older than a clear which the list of levels didn't show, as after a purge.
    private func submitDespiteClears(_ batch: SubmissionBatch, in project: ProjectID) async throws -> [SubmissionAnswer]
    {
        var answers = try await service.submit(batch, project: project.text, upload: nil)
        let cleared = answers.indices.filter {
            guard case .success(let outcome) = answers[$0].outcome,
                case .refused(.objection(.levelCleared)) = outcome.status
            else { return false }
            return true
        }
        if cleared.isEmpty { return answers }
        var rest = batch
        rest.submissions = []
        for index in cleared {
            var submission = batch.submissions[index]
            var terms = SubmissionTerms(checked: batch.text(submission.terms))
            terms.isDespiteClear = true
            submission.terms = rest.append(terms.encoded)
            rest.submissions.append(submission)
        }
        for (index, answer) in zip(cleared, try await service.submit(rest, project: project.text, upload: nil)) {
            answers[index] = answer
        }
        return answers
    }

    private func refusal(of submission: Submission, in batch: SubmissionBatch, _ project: ProjectID) -> FilterVerdict? {
        guard let filter = gatekeeper.filter(of: project) else { return nil }
        var verdict = FilterVerdict()
        filter.filter.inspect(batch.string(submission.user), as: .user, into: &verdict)
        if !submission.metadata.isEmpty {
            filter.filter.inspect(batch.string(submission.metadata), as: .metadata, into: &verdict)
        }
        var rest = batch.text(submission.attributes)
        while let count = rest.popFirst().map(Int.init) {
            filter.filter.inspect(String(decoding: rest.prefix(count), as: UTF8.self), as: .dimension, into: &verdict)
            rest = rest.dropFirst(count)
        }
        return verdict.score > 0 && gatekeeper.refuses(verdict, by: filter) ? verdict : nil
    }
}

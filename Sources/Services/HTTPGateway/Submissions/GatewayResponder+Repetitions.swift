import ControlPlane
import Formats
import HTTPTypes
import Leaderboards
import NodeCalls
import ShardModel
import Tenancy

/// Scores that are sent again, so much later that their keys may be forgotten (docs/internals/shards.md).
extension GatewayResponder {
    static let receiptRoutes = [
        Route(.get, "/v1/leaderboards/{id}/receipts/{key}", scope: .write, query: [.user]) {
            try await $0.receipt($1, $2, $3)
        }
    ]

    func receipt(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let key = try inquiry.key(match)
        var requestKey = Array(try percentDecoded(match[.key]).utf8)
        let player = inquiry.caller.userName
        if let user = try query.user() ?? player {
            guard player ?? user == user else { throw Problem(Denial.foreignUser) }
            requestKey = PlayerScope.key(requestKey, of: user)
        }
        let found = try await service.answer(
            ReceiptQuestion(key, requestKey: requestKey))
        return answer(at: found.position) {
            $0.member("leaderboard", key.id)
            $0.members(of: found.value)
        }
    }

    func idempotencyAge(_ headers: HTTPFields) throws(Problem) -> UInt32? {
        guard let text = headers.value(of: .idempotencyAge) else { return nil }
        guard let seconds = ClientNumber.integer(text, in: 0...UInt32.max) else {
            throw Problem(.invalidHeader, at: "Idempotency-Age", "An age is a whole number of seconds, 0 or more.")
        }
        return seconds
    }

    /// Throws if a part of a retried upload might count twice, since its lines may have had keys that are gone.
    func refuseForgotten(_ part: SubmissionBatch, sentAt: ContinuousClock.Instant, project: String)
        async throws(Problem)
    {
        let age = UInt32(clamping: sentAt.duration(to: .now).components.seconds + 1)
        var asked: Set<RepetitionQuestion> = []
        for submission in part.submissions {
            let key = LeaderboardKey(project: project, id: part.string(submission.leaderboard))
            // No score has this key, so only the age decides.
            var question = RepetitionQuestion(key, requestKey: [UInt8(ascii: "\n")], ageSeconds: age)
            question.isOverriding = part.terms(of: submission).override != nil
            guard asked.insert(question).inserted else { continue }
            do throws(ServiceError) {
                if try await service.answer(question).value.number != 0 { continue }
            } catch {
                // The line gets the same refusal.
                if case .refused(let refusal) = error, refusal != .objection(.busy) { continue }
                throw Problem(error)
            }
            throw Problem(
                .idempotencyKeyForgotten,
                "The upload was first sent \(age) s ago, and it is no longer known which lines arrived.")
        }
    }

    /// Removes the submissions that might count twice. In a list each gets its own error; a single one throws it.
    func refuseForgotten(_ updates: inout Updates, age: UInt32, project: String) async throws {
        let batch = updates.batch
        var forgotten: Set<Submission.Slice> = []
        for submission in batch.submissions {
            let key = LeaderboardKey(project: project, id: batch.string(submission.leaderboard))
            var question = RepetitionQuestion(
                key, requestKey: batch.storedKey(of: submission), ageSeconds: age)
            question.isOverriding = batch.terms(of: submission).override != nil
            do throws(ServiceError) {
                let verdict = try await service.answer(question).value.number
                var mayRepeat = verdict == 1
                if verdict == 2 {
                    mayRepeat = try await !hasStrike(of: Array(batch.text(submission.user)), on: key, inLast: age)
                }
                if !mayRepeat { forgotten.insert(submission.requestKey) }
            } catch {
                // The submission gets the same refusal.
                guard case .refused(let refusal) = error, refusal != .objection(.busy) else { throw error }
            }
        }
        let problem = Problem(
            .idempotencyKeyForgotten,
            "The score was first sent \(age) s ago, and it is no longer known whether it arrived.")
        try updates.remove { submission, _, _ in forgotten.contains(submission.requestKey) ? problem : nil }
    }
}

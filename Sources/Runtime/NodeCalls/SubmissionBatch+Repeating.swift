package import Leaderboards
package import ShardModel

extension SubmissionBatch {
    /// Whether one of these submissions is for such a leaderboard.
    package func names(in project: String, at indices: some Sequence<Int>, _ isMeant: (LeaderboardKey) -> Bool) -> Bool
    {
        indices.contains { isMeant(LeaderboardKey(project: project, id: string(submissions[$0].leaderboard))) }
    }

    /// Submits again those that went to a place which their leaderboards have left.
    ///
    /// - Parameters:
    ///   - isAstray: whether an error says so
    ///   - pause: waits before another attempt; false if there is no time for one
    package func completing(
        _ answers: [SubmissionAnswer], where isAstray: (ServiceError) -> Bool, pause: () async -> Bool,
        submit: (SubmissionBatch) async throws(ServiceError) -> [SubmissionAnswer]
    ) async -> [SubmissionAnswer] {
        var answers = answers
        while true {
            let astray = answers.indices.filter { answers[$0].error.map(isAstray) ?? false }
            guard !astray.isEmpty, await pause() else { return answers }
            do throws(ServiceError) {
                for (index, answer) in zip(astray, try await submit(picking(astray))) { answers[index] = answer }
            } catch {
                for index in astray { answers[index].outcome = .failure(error) }
            }
        }
    }
}

extension SubmissionAnswer {
    package var error: ServiceError? { if case .failure(let error) = outcome { error } else { nil } }
}

extension Doubt {
    /// The same as `last` for submissions that failed one by one.
    package func last(_ answers: [SubmissionAnswer]) -> [SubmissionAnswer] {
        guard answers.contains(where: { $0.error != nil }) else { return answers }
        return answers.map { SubmissionAnswer($0.outcome.mapError { last($0) }, at: $0.position) }
    }
}

import AsyncIO
package import Leaderboards
import Randomness
import ShardEngine
package import ShardModel

/// Sends a score for each of many made-up players, for test projects.
package struct Filling: Sendable {
    package struct Result: Sendable {
        package var enteredCount = 0
        /// The reason of the last score that was refused.
        package var refusal: Refusal?
    }

    package static let countMax = 100_000
    /// Doubles are exact up to here.
    package static let scoreMax = 1 << 53
    private static let batchCount = 500

    package var playerCount = 100
    package var scores = 0...10_000
    package var seed: UInt64 = 1

    package init() {}

    package func run(on key: LeaderboardKey, _ service: any LeaderboardService) async throws(ServiceError)
        -> Positioned<Result>
    {
        let described = try await service.describe(key)
        var (chance, result, position) = (SplitMix64(seed: seed), Result(), described.position)
        for first in stride(from: 1, through: playerCount, by: Self.batchCount) {
            var batch = SubmissionBatch()
            for number in first..<min(first + Self.batchCount, playerCount + 1) {
                batch.invent(player: number, for: described.value, scores, &chance)
            }
            if described.value.definition.contest.tournament?.needsJoining == true {
                try await join(batch, key, service)
            }
            for answer in try await service.submit(batch, project: key.project, upload: nil) {
                if let refusal = try answer.outcome.get().refusal {
                    result.refusal = refusal
                } else {
                    result.enteredCount += 1
                }
                position = answer.position
            }
        }
        return Positioned(result, at: position)
    }

    /// The score of a player who couldn't join is refused.
    private func join(_ batch: SubmissionBatch, _ key: LeaderboardKey, _ service: any LeaderboardService)
        async throws(ServiceError)
    {
        let results = await batch.submissions.concurrentResults { submission throws(ServiceError) in
            var request = TournamentRequest(key, user: Array(batch.text(submission.user)))
            request.joins = true
            return try await service.apply(request)
        }
        for case .failure(let error) in results {
            guard case .refused = error else { throw error }
        }
    }
}

extension SubmissionBatch {
    /// Adds a score of `player-7`, who has the value `country-3` of the dimension `country`.
    fileprivate mutating func invent(
        player number: Int, for leaderboard: LeaderboardDescription, _ scores: ClosedRange<Int>,
        _ chance: inout SplitMix64
    ) {
        let definition = leaderboard.definition
        var submission = Submission()
        submission.leaderboard = append(leaderboard.key.id.utf8)
        submission.user = append("player-\(number)".utf8)
        for column in definition.columns {
            let score = Int.random(in: scores.clamped(to: column.wholeNumbers), using: &chance)
            submission.score.append(.integer(Int64(score)))
        }
        let texts = definition.dimensions.flatMap { name -> [String] in
            if let values = definition.allowedValues[name] { return [name, values[number % values.count]] }
            return [name, "\(name.prefix(32))-\(number % 5 + 1)"]
        }
        submission.attributes = append(texts.flatMap { [UInt8($0.utf8.count)] + $0.utf8 })
        if definition.contest.builds.isRequired { changeTerms(of: &submission) { $0.build = "made-up" } }
        submissions.append(submission)
    }
}

extension Column {
    /// Those within its bounds, or one beside them if there are none.
    fileprivate var wholeNumbers: ClosedRange<Int> {
        let limit = Double(Filling.scoreMax)
        let low = Int(min(max(minimum?.double.rounded(.up) ?? -limit, -limit), limit))
        let high = Int(min(max(maximum?.double.rounded(.down) ?? limit, -limit), limit))
        return low...max(low, high)
    }
}

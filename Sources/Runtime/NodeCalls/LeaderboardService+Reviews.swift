package import Events
package import Leaderboards
package import ShardModel

extension ScoreJudge {
    /// Judges the scores of a leaderboard. Nil if there is none.
    package init?(
        _ rules: [ReviewRule], of key: LeaderboardKey, _ service: any LeaderboardService
    ) async throws(ServiceError) {
        let definition: LeaderboardDefinition
        do throws(ServiceError) { definition = try await service.describe(key).value.definition } catch {
            if case .refused = error { return nil }
            throw error
        }
        self.init(rules, column: definition.columns[0])
    }

    /// Asks what it takes to be in the best tenth now, if a rule needs it.
    package mutating func update(
        from service: any LeaderboardService, _ key: LeaderboardKey
    ) async throws(ServiceError) {
        guard rules.contains(where: { $0.kind == .outlier }) else { return }
        let distribution: DistributionQuestion.Answer
        do throws(ServiceError) {
            distribution = try await service.distribution(key, BoardSelector(), ReadOptions()).value
        } catch {
            // The leaderboard was deleted, or a sorted set has its name now.
            guard case .refused = error else { throw error }
            bestTenth = nil
            return
        }
        let mark = distribution.marks.first { $0.percent == 10 }
        switch distribution.total >= ReviewRule.entryCountMin ? mark?.score.value(0) : nil {
        case .integer(let number)?: bestTenth = Double(number)
        case .decimal(let number)?: bestTenth = number
        case nil: bestTenth = nil
        }
    }
}

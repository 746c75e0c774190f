package import Events
package import Leaderboards
package import ShardModel

extension ScoreJudge {
    /// Judges the scores of a leaderboard. Nil if there is none.
    package init?(
        _ rules: [ReviewRule], of key: LeaderboardKey, _ service: any LeaderboardService
    ) async throws(ServiceError) {
        guard let found = try await service.run(DescriptionQuestion(key: key), ignoring: \.isRefusal) else {
            return nil
        }
        self.init(rules, column: found.definition.columns[0])
    }

    /// Asks what it takes to be in the best tenth now, if a rule needs it.
    package mutating func update(
        from service: any LeaderboardService, _ key: LeaderboardKey
    ) async throws(ServiceError) {
        guard rules.contains(where: { $0.kind == .outlier }) else { return }
        let question = DistributionQuestion(key: key, board: BoardSelector(), options: ReadOptions())
        // Nil if the leaderboard was deleted, or a sorted set has its name now.
        let distribution = try await service.run(question, ignoring: \.isRefusal)
        let mark = distribution?.marks.first { $0.percent == 10 }
        bestTenth = distribution?.total ?? 0 >= ReviewRule.entryCountMin ? mark?.score.value(0).double : nil
    }
}

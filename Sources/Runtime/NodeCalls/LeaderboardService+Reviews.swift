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
        runDimensions = found.definition.dimensions.filter { found.definition.runDimensions.contains($0) }
        window = found.definition.longestBoard.window
    }

    /// Asks what it takes to be in the best tenth now, if a rule needs it.
    package mutating func update(
        from service: any LeaderboardService, _ key: LeaderboardKey
    ) async throws(ServiceError) {
        guard rules.contains(where: { $0.kind == .outlier }) else { return }
        bestTenth = try await Self.cutoff(of: BoardSelector(window: window), from: service, key)
    }

    /// The same for the levels of a score, unless they are known.
    package mutating func prepare(
        for event: EventDocument, from service: any LeaderboardService, _ key: LeaderboardKey
    ) async throws(ServiceError) {
        guard hasLevels, rules.contains(where: { $0.kind == .outlier }) else { return }
        for level in Self.levels(of: event) where levelCutoffs[level] == nil {
            let board = BoardSelector(window: window, dimension: level.name, value: level.value)
            levelCutoffs[level] = try await Self.cutoff(of: board, from: service, key) ?? 0
        }
    }

    private static func cutoff(of board: BoardSelector, from service: any LeaderboardService, _ key: LeaderboardKey)
        async throws(ServiceError) -> Double?
    {
        let question = DistributionQuestion(key: key, board: board, options: ReadOptions())
        // Nil if the leaderboard was deleted, or a sorted set has its name now.
        let distribution = try await service.run(question, ignoring: \.isRefusal)
        let mark = distribution?.marks.first { $0.percent == 10 }
        return distribution?.total ?? 0 >= ReviewRule.entryCountMin ? mark?.score.value(0).double : nil
    }
}

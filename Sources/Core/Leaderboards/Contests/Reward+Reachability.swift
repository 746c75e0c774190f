extension LeaderboardDefinition {
    /// Rules that are valid but probably mistakes. Precondition: `problems()` is empty.
    package func warnings() -> [DefinitionProblem] {
        contest.rewards.enumerated().compactMap { index, reward in
            obstacle(to: reward, after: contest.rewards[..<index]).map {
                DefinitionProblem(
                    field: "rewards[\(index)]", code: "unreachable_reward",
                    message: "Nobody can get the reward \(reward.name): \($0)")
            }
        } + seedWarnings
    }

    private func obstacle(to reward: Reward, after earlier: ArraySlice<Reward>) -> String? {
        let column = columns[0]
        if column.operator != .sum, column.operator != .count,
            let best = column.order == .descending ? column.maximum : column.minimum,
            !column.value(best, reaches: reward.minimumScore)
        {
            return "its min_score is outside the bounds of the first column."
        }
        let tournament = contest.tournament.flatMap {
            $0.window == reward.window && reward.scope == .leaderboard ? $0 : nil
        }
        let playerCountMax = [tournament?.cohortSize, tournament?.capacity].compactMap(\.self).min()
        let wider = earlier.filter {
            $0.window == reward.window && $0.coversRanks(of: reward, playerCountMax: playerCountMax)
                && $0.coversScores(of: reward, in: column) && $0.applies(to: reward.scope)
        }
        let leagues: [String] = reward.league.map { [$0] } ?? tournament?.leagues?.names ?? []
        let byLeague = leagues.compactMap { league in wider.first { $0.league == league } }
        guard
            let other = wider.first(where: { $0.league == nil })
                ?? (byLeague.count == leagues.count ? byLeague.first : nil)
        else { return nil }
        return "players get only the first reward that they qualify for. List it before \(other.name)."
    }
}

extension Reward {
    /// Whether it reaches every rank that `other` does, however many play.
    fileprivate func coversRanks(of other: Reward, playerCountMax: Int?) -> Bool {
        if let millionths { return other.rank == 1 || millionths >= other.millionths ?? 1_000_000 }
        let lastOfShare = playerCountMax.map { ($0 * (other.millionths ?? 1_000_000) + 999_999) / 1_000_000 }
        return rank ?? 0 >= min(other.rank ?? .max, lastOfShare ?? .max)
    }

    fileprivate func coversScores(of other: Reward, in column: Column) -> Bool {
        other.minimumScore.map { column.value($0, reaches: minimumScore) } ?? (minimumScore == nil)
    }
}

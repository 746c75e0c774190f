import Leaderboards
import NodeCalls
import PageParts
import ShardModel

/// Shows a leaderboard's tournament, groups, rewards and upcoming seasons.
struct ContestPage: SimplePage {
    let state: PageState
    let definition: LeaderboardDefinition
    let standing: TournamentStanding?
    /// One for each group rule.
    let groups: [GroupPage]
    /// The first winners of the current and previous seasons.
    var rewards: [(window: String, page: WinnerPage)] = []
    let levelTitles: [RewardScope: String]
    let results: [ResultLinks]

    private static let contestRowCount = 10
    private static let winnerCount = 20

    init(_ context: RequestContext) async throws {
        state = context.state
        definition = try await context.leaderboard().definition
        standing =
            definition.contest.tournament == nil
            ? nil : try await context.service.apply(TournamentRequest(context.key, user: [])).value
        groups = try await context.groups(of: definition, in: definition.usualBoard)
        for window in definition.windows where definition.contest.rewards.map(\.window).contains(window.name) {
            for season in [BoardSelector.currentSeason, BoardSelector.previousSeason] {
                let board = BoardSelector(window: window.name, season: season)
                do {
                    guard let page = try await context.winners(of: board, limit: Self.winnerCount) else { continue }
                    rewards.append((window.name, page))
                } catch ServiceError.refused(.unknownSeason) {}
            }
        }
        levelTitles = try await context.levelTitles(of: rewards.flatMap(\.page.winners), on: context.key)
        results = try await ResultLinks.load(context, definition)
    }

    func render() -> HTML {
        let sections: [HTML] =
            groupSections(groups, of: definition, in: definition.usualBoard, at: "\(boardPath)/contest?")
            + rewards.compactMap(winners)
        let title: HTML =
            standing.map {
                "<strong>\(Words.count($0.playerCount, "player"))</strong> joined \(thisBoard) in \($0.season)."
            }
            ?? "<strong>Rewards and seasons</strong> for \(thisBoard)"
        return frame(
            "Rewards and seasons for \(thisBoardText)", in: "Leaderboards", trail: boardTrail, heading: title,
            remark: terms(of: definition, standing), isSplit: true,
            """
            \(ResultLinks.section(results, boardPath: boardPath))\(sections)\(resets(of: definition))
              <div class="beside">\(prizeRules)\(eventForms)\(testing(definition))\(builds(definition.contest.builds))</div>
            """, overlays: contestDone())
    }

    private func terms(of definition: LeaderboardDefinition, _ standing: TournamentStanding?) -> HTML {
        guard let rules = definition.contest.tournament, let standing else {
            return
                "Tournaments, leagues, rewards and clans are <a href=\"\(definition.isPlainSet ? "/docs/build/leaderboards" : boardPath + "/definition")\">part of its rules</a>."
        }
        let (joining, play) = (moment(standing.endOfJoining), moment(standing.endOfPlay))
        var sentences = [
            joining == play
                ? "Registration and play end on \(play)."
                : "Registration closes on \(joining), and play ends on \(play)."
        ]
        if let capacity = rules.capacity { sentences.append("There is room for \(Words.number(capacity)).") }
        if let attempts = rules.attempts { sentences.append("Each player gets \(Words.count(attempts, "attempt")).") }
        if let size = rules.cohortSize {
            sentences.append("They play in \(Words.count(standing.cohortCount, "cohort")) of up to \(size).")
        }
        if let leagues = rules.leagues { sentences.append("The leagues are \(leagues.names.joined(separator: ", ")).") }
        return "\(sentences.joined(separator: " "))"
    }

    func moment(_ time: Timestamp) -> String { "\(Words.date(time)) at \(Words.clock(time)) UTC" }

    private func winners(in window: String, _ page: WinnerPage) -> HTML? {
        guard let season = page.season, !page.winners.isEmpty else { return nil }
        let all = SeasonResultPage.address(boardPath, window: window, season: season)
        return """
            <section><h2>\(page.state == .running ? "Rewards if \(season) ended now" : "Rewards for \(season)")</h2>
            \(table(of: page, definition, titles: levelTitles))<p><a class="more" href="\(all)">All winners of \(season)</a></p></section>
            """
    }

    private func resets(of definition: LeaderboardDefinition) -> HTML {
        let coming = definition.windows.flatMap { window in
            window.upcoming(Self.contestRowCount, after: definition.time(at: now)).map { (window.name, $0) }
        }
        let items: [HTML] = coming.sorted { $0.1.start < $1.1.start }.prefix(Self.contestRowCount).map {
            "<li>\($0) \($1.id) <strong>\(moment($1.start))</strong></li>"
        }
        let list: HTML = items.isEmpty ? "<p>None scheduled.</p>" : "<ul class=\"marks\">\(items)</ul>"
        return "<section><h2>Upcoming seasons</h2>\(list)</section>"
    }
}

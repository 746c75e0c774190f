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
    var rewards: [SeasonResult] = []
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
                    rewards.append(try await context.winners(of: board, limit: Self.winnerCount))
                } catch ServiceError.refused(.unknownSeason) {}
            }
        }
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

    private func winners(_ result: SeasonResult) -> HTML? {
        guard let season = result.season, let window = result.rewards.first?.window, !result.places.isEmpty else {
            return nil
        }
        let hasCohorts = window == definition.cohortWindow
        let cohortHeading: ColumnHeading? = hasCohorts ? .number("Cohort") : nil
        let unclaimed = result.state == .settled ? "not yet" : result.state == .held ? "on hold" : ""
        let rows: [HTML] = result.places.compactMap { place in
            guard let award = place.award else { return nil }
            let cohort: HTML? = hasCohorts ? "<td class=\"num\">\(place.cohort.map { String($0) } ?? "")</td>" : nil
            return """
                <tr><td class="place">\(award.rank)</td><th scope="row">\(link(to: text(of: place.user)))</th>\
                <td class="reward">\(award.reward.name)</td>\(cohort)<td class="num extra soft">\(award.claimedAt.map(Words.shortDay) ?? unclaimed)</td></tr>
                """
        }
        let all = SeasonResultPage.address(boardPath, window: window, season: season)
        return """
            <section><h2>\(result.state == .open ? "Rewards if \(season) ended now" : "Rewards for \(season)")</h2>
            \(dataTable(rows, .place, "Player", "Reward", cohortHeading, .extraNumber("Claimed")))<p><a class="more" href="\(all)&show=winners">All winners of \(season)</a></p></section>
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

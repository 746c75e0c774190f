import Leaderboards
import NodeCalls
import PageParts
import ShardModel

/// Shows a leaderboard's tournament, groups, rewards and upcoming seasons.
struct ContestPage: DashboardPage {
    let state: PageState
    let definition: LeaderboardDefinition
    let standing: TournamentStanding?
    /// One for each group rule.
    let groups: [GroupPage]
    let rewards: [RewardPage]
    let results: [ResultLinks]
    /// The first places of the seasons with cohorts, by season.
    let cohortPlaces: [String: [SeasonResult.Place]]

    private static let contestRowCount = 10

    static func load(_ context: RequestContext) async throws -> any View {
        let definition = try await context.leaderboard().definition
        let standing =
            definition.contest.tournament == nil
            ? nil : try await context.service.apply(TournamentRequest(context.key, user: [])).value
        var groups: [GroupPage] = []
        for rule in definition.contest.groups {
            var board = definition.usualBoard
            board.dimension = rule.dimension
            let question = GroupQuestion(context.key, board, offset: 0, limit: contestRowCount)
            groups.append(try await context.service.answer(question).value)
        }
        var rewards: [RewardPage] = []
        for window in definition.windows where definition.contest.rewards.map(\.window).contains(window.name) {
            for season in [BoardSelector.currentSeason, BoardSelector.previousSeason] {
                let board = BoardSelector(window: window.name, season: season)
                let question = RewardQuestion(context.key, board, offset: 0, limit: contestRowCount)
                do throws(ServiceError) { rewards.append(try await context.service.answer(question).value) } catch {
                    guard error == .refused(.unknownSeason) else { throw error }
                }
            }
        }
        var cohortPlaces: [String: [SeasonResult.Place]] = [:]
        for page in rewards {
            guard let season = page.season, let window = definition.cohortWindow,
                page.winners.first?.claim.reward.window == window
            else { continue }
            let board = BoardSelector(window: window, season: season)
            let question = ResultQuestion(context.key, board, offset: 0, limit: contestRowCount)
            cohortPlaces[season] = try await context.service.answer(question).value.places
        }
        let results = try await ResultLinks.load(context, definition)
        return Self(
            state: context.state, definition: definition, standing: standing, groups: groups, rewards: rewards,
            results: results, cohortPlaces: cohortPlaces)
    }

    func render() -> HTML {
        let sections: [HTML] =
            zip(definition.contest.groups, groups).map { section($0, $1) } + rewards.compactMap(winners)
        let title: HTML =
            standing.map {
                "<strong>\(Words.count($0.playerCount, "player"))</strong> joined \(thisBoard) in \($0.season)."
            }
            ?? "What is <strong>at stake</strong> on \(thisBoard)?"
        return frame(
            "The contest of \(thisBoardText)", in: "Leaderboards",
            """
            <header class="field"><div class="wide">
              <p class="when"><a href="\(home)/leaderboards">Leaderboards</a> / <a href="\(boardPath)">\(thisBoard)</a></p>
              <h1 class="say">\(title)</h1><p class="also">\(terms(of: definition, standing))</p></div></header>
            <div class="wide page split">\(ResultLinks.section(results, boardPath: boardPath))\(sections)\(resets(of: definition))
              <div class="beside">\(prizeRules)\(eventForms)\(testing(definition))\(builds(definition.contest.builds))</div></div>
            \(contestDone())
            """)
    }

    private func terms(of definition: LeaderboardDefinition, _ standing: TournamentStanding?) -> HTML {
        guard let rules = definition.contest.tournament, let standing else {
            return
                "Tournaments, leagues, rewards and clans are <a href=\"/docs/build/leaderboards\">part of its rules</a>."
        }
        let (joining, play) = (moment(standing.endOfJoining), moment(standing.endOfPlay))
        var sentences = [
            joining == play ? "Joining and play end on \(play)." : "Joining ends on \(joining), and play on \(play)."
        ]
        if let capacity = rules.capacity { sentences.append("There is room for \(Words.number(capacity)).") }
        if let attempts = rules.attempts { sentences.append("Each has \(Words.count(attempts, "attempt")).") }
        if let size = rules.cohortSize {
            sentences.append("They play in \(Words.count(standing.cohortCount, "cohort")) of up to \(size).")
        }
        if let leagues = rules.leagues { sentences.append("The leagues are \(leagues.names.joined(separator: ", ")).") }
        return "\(sentences.joined(separator: " "))"
    }

    func moment(_ time: Timestamp) -> String { "\(Words.date(time)) at \(Words.clock(time)) UTC" }

    private func section(_ rule: GroupRule, _ page: GroupPage) -> HTML {
        let format = ScoreFormat(page.groups.map(\.score), of: definition)
        let rows: [HTML] = page.groups.map { group in
            """
            <tr><td class="place">\(group.rank)</td><th scope="row"><bdi>\(text(of: group.name))</bdi></th>\
            <td class="num extra soft">\(Words.number(group.memberCount))</td><td class="num score">\(format.text(group.score))</td></tr>
            """
        }
        let more: HTML? =
            page.total > page.groups.count
            ? "<p class=\"small\">These are the first \(page.groups.count). <code>laurel groups list</code> prints the others too.</p>"
            : nil
        let counted = rule.top.map { "its best \(Words.count($0, "member"))" } ?? "all its members"
        return """
            <section><h2>By \(rule.dimension)\(page.season.map { ", \($0)" } ?? "")</h2>
            <p>\(Words.count(page.total, "group")), each with the \(rule.isAverage ? "average" : "sum") of \(counted).</p>
            <table class="ranking"><thead><tr><th scope="col" class="place">Place</th><th scope="col">Group</th><th scope="col" class="num extra">Members</th><th scope="col" class="num">Score</th></tr></thead>
            <tbody>\(rows)</tbody></table>\(more)</section>
            """
    }

    private func winners(_ page: RewardPage) -> HTML? {
        guard let season = page.season, !page.winners.isEmpty else { return nil }
        let isHeld = results.contains { $0.window == page.winners[0].claim.reward.window && $0.held.contains(season) }
        let places = page.winners[0].claim.reward.window == definition.cohortWindow ? cohortPlaces[season] : nil
        let cohortHeading: HTML? = places == nil ? nil : "<th scope=\"col\" class=\"num\">Cohort</th>"
        let rows: [HTML] = page.winners.map { winner in
            let number: String = places?.first { $0.user == winner.user }?.cohort.map { String($0) } ?? ""
            let cohort: HTML? = places == nil ? nil : "<td class=\"num\">\(number)</td>"
            let claimed =
                winner.claim.claimedAt.map(Words.shortDay) ?? (page.isFinal ? "not yet" : isHeld ? "on hold" : "")
            return """
                <tr><td class="place">\(winner.claim.rank)</td><th scope="row">\(link(to: text(of: winner.user)))</th>\
                <td>\(winner.claim.reward.name)</td>\(cohort)<td class="num soft">\(claimed)</td></tr>
                """
        }
        return """
            <section><h2>\(page.isFinal || isHeld ? "Rewards of \(season)" : "Rewards if \(season) ended now")</h2>
            <table class="ranking"><thead><tr><th scope="col" class="place">Place</th><th scope="col">Player</th><th scope="col">Reward</th>\(cohortHeading)<th scope="col" class="num">Claimed</th></tr></thead>
            <tbody>\(rows)</tbody></table>\(page.next == nil ? nil : "<p class=\"small\"><code>laurel rewards list</code> prints all winners.</p>")</section>
            """
    }

    private func resets(of definition: LeaderboardDefinition) -> HTML {
        let coming = definition.windows.flatMap { window in
            window.upcoming(Self.contestRowCount, after: definition.time(at: now)).map { (window.name, $0) }
        }
        let items: [HTML] = coming.sorted { $0.1.start < $1.1.start }.prefix(Self.contestRowCount).map {
            "<li>\($0) \($1.id) <strong>\(moment($1.start))</strong></li>"
        }
        let list: HTML = items.isEmpty ? "<p>There are none.</p>" : "<ul class=\"marks\">\(items)</ul>"
        return "<section><h2>The next seasons</h2>\(list)</section>"
    }
}

import ControlPlane
import EventDocuments
import Feeds
import HTTPTypes
import HummingbirdCore
import Leaderboards
import NodeCalls
import PageParts
import Sharding

/// How is my game doing, and does anything need me?
extension Visit {
    private static let todayBoardCountMax = 100

    func todayPage() async throws -> HTML {
        guard let project else { throw DashboardProblem.notFound }
        let listing = try await glances(limit: Self.todayBoardCountMax)
        let (boards, isPartial) = (listing.items, listing.next != nil)
        guard !boards.isEmpty else { return firstLeaderboardPage() }
        guard isPartial || boards.contains(where: { $0.description.entryCount > 0 }) else {
            return try await firstScorePage(of: boards[0].id)
        }
        // Two weeks, and the two before.
        let counts = try await desk.scores(of: project.id, days: now.day - 27...now.day)
        let news = try await dashboard.history?.latest(of: project.id.text, user: nil, limit: 100) ?? []
        let played = boards.sorted { $0.page.total > $1.page.total }.prefix(5)
        let more: HTML? =
            boards.count > played.count
            ? " <a class=\"more\" href=\"\(home)/leaderboards\">All\(isPartial ? "" : " \(boards.count)")</a>" : nil
        let partial: HTML? =
            isPartial
            ? "<p class=\"small soft\">These are the largest of the first \(Self.todayBoardCountMax) by name.</p>" : nil
        return frame(
            "Today", in: "Today",
            """
            <header class="field loud">
              <div class="wide">
                <p class="when">\(Words.day(now))</p>
                <h1 class="say">\(scoresToday(counts))</h1>
                <p class="also">\(leadAndEnd(news, Array(played)))</p>
                \(table(counts))
              </div>
              \(landscape(counts))
            </header>
            <div class="wide page split">
              <section aria-labelledby="waiting">\(todos(try await pausedEndpoints(), try await planWarnings(project)))</section>
              <div class="beside"><section aria-labelledby="happened"><h2 id="happened">What happened</h2>\(happened(news))</section></div>
              <section aria-labelledby="boards"><h2 id="boards">Leaderboards\(more)</h2>\(self.table(Array(played)))\(partial)</section>
            </div>
            """)
    }

    private func scoresToday(_ counts: [Int]) -> HTML {
        let (today, yesterday) = (counts[counts.count - 1], counts[counts.count - 2])
        let first: HTML = "<strong>\(Words.count(today, "score"))</strong> \(today == 1 ? "has" : "have") come today"
        if yesterday == 0 { return "\(first)." }
        return "\(first). Yesterday there were \(Words.number(yesterday)) in all."
    }

    /// Who took the lead last, and which season ends next.
    private func leadAndEnd(_ news: [EventDocument], _ boards: [BoardGlance]) -> HTML {
        var sentences: [HTML] = []
        let leaders = boards.map { board in (board.id, board.leader.map { text(of: $0.user) }) }
        let lead = news.first { event in
            // Who has lost it since is no news, and the events may be a moment behind.
            event.type == .leaderChanged && leaders.contains { $0 == event.leaderboard && $1 == event.user }
        }
        if let lead, let user = lead.user {
            sentences.append(
                "<strong>\(link(to: user))</strong> took the lead of \(link(toBoard: lead.leaderboard)) \(Words.whenPast(lead.at, now)). "
            )
        } else if let first = boards.first, let leader = first.leader {
            sentences.append("<strong>\(link(to: text(of: leader.user)))</strong> leads \(link(toBoard: first.id)). ")
        }
        if let next = boards.filter({ $0.end != nil && !$0.isOver(at: now) }).min(by: { $0.end! < $1.end! }) {
            let end = next.end!
            sentences.append(
                "\(link(toBoard: next.id)) ends in <strong><time datetime=\"\(end.description)\" data-left=\"long\">\(Words.span(Words.seconds(from: now, to: end)))</time></strong>."
            )
        }
        return "\(sentences)"
    }

    func link(toBoard id: String) -> HTML { "<a href=\"\(home)/leaderboards/\(Form.encoded(id))\">\(id)</a>" }

    // MARK: The course of the scores

    private func landscape(_ counts: [Int]) -> HTML {
        let half = counts.count / 2
        let (before, current) = (counts[..<half].map(Double.init), counts[half...].map(Double.init))
        let ticks = stride(from: 0, to: half, by: 3).map { step in
            (step: step, text: Words.shortDay(Timestamp(day: now.day - half + 1 + step)))
        }
        return Charts.landscape(
            "course", before: before, now: current, ticks: ticks,
            "Scores of the last two weeks, a day each, before those of the two weeks before.")
    }

    private func table(_ counts: [Int]) -> HTML {
        let half = counts.count / 2
        let rows = (0..<half).map { step in
            Figures.Row(
                name: Words.shortDay(Timestamp(day: now.day - half + 1 + step)),
                values: [Words.number(counts[half + step]), Words.number(counts[step])])
        }
        return Figures(
            chart: "course", caption: "Scores a day", columns: ["Day", "Scores", "Two weeks before"], rows: rows
        ).table
    }

    // MARK: What waits, and what happened

    private func todos(_ paused: [EndpointGlance], _ warnings: [HTML]) -> HTML {
        var items: [HTML] = paused.map { endpoint in
            """
            <li class="todo"><h3>\(endpoint.place) gets no events any more</h3><p>\(endpoint.reason(now))</p>
            <a class="button first" href="\(home)/connections">Look at it</a></li>
            """
        }
        if !openReviews.isEmpty {
            let boards = Set(openReviews.map(\.key.id)).sorted().joined(separator: ", ")
            let title =
                openReviews.count == 1 ? "One score looks" : "\(openReviewCount) scores look"
            items.append(
                """
                <li class="todo"><h3>\(title) too good to be true</h3><p>\(hasMoreReviews ? "The latest are on" : "On") \(boards).</p>
                <a class="button first" href="\(home)/review">Review \(openReviews.count == 1 ? "it" : "them")</a></li>
                """)
        }
        items += warnings
        guard !items.isEmpty else {
            return
                "<h2 id=\"waiting\">Nothing is waiting for you</h2><ul class=\"todos\"><li class=\"todo done\">\(nothingToReview)</li></ul>"
        }
        let title = items.count == 1 ? "One thing is" : "\(Words.first(items.count)) things are"
        return "<h2 id=\"waiting\">\(title) waiting for you</h2><ul class=\"todos\">\(items)</ul>"
    }

    private func happened(_ news: [EventDocument]) -> HTML {
        if news.isEmpty { return "<p class=\"small soft\">Nothing yet, or events aren’t kept.</p>" }
        // Of those who took a lead one after another, the last one is news.
        var led: Set<String> = []
        let told = news.filter { $0.type != .leaderChanged || led.insert($0.leaderboard).inserted }
        let items: [HTML] = told.prefix(10).map { event in
            "<li><time datetime=\"\(event.at.description)\">\(Words.whenShort(event.at, now))</time> <span>\(words(for: event))</span></li>"
        }
        return "<ol class=\"happened\">\(items)</ol>\(items.count < news.count ? earlierEvents : nil)"
    }

    var earlierEvents: HTML {
        "<p class=\"small soft\">These are the latest. A developer can <a href=\"/docs/events#reading\">export all events</a>.</p>"
    }

    private func words(for event: EventDocument) -> HTML {
        let board = link(toBoard: event.leaderboard)
        let user: HTML = event.user.map { link(to: $0) } ?? ""
        let details = Details(event)
        switch event.type {
        case .leaderChanged: return "\(user) took the lead of \(board)."
        case .seasonClosed:
            guard let winner = details.winner else { return "\(board)\(details.of("season")) has ended." }
            return "\(board)\(details.of("season")) has ended. \(link(to: winner)) won."
        case .seasonOpened: return "A new season of \(board) has started."
        case .seasonRemoved: return "An old season of \(board) was removed."
        case .entryRemoved: return "\(user) was removed from \(board)."
        case .entryExpired: return "\(user) left \(board) after a long time without a score."
        case .entryHidden: return "\(user) was hidden on \(board)."
        case .entryShown: return "\(user) was shown again on \(board)."
        case .userHidden: return "\(user) was hidden on all boards."
        case .userShown: return "\(user) was shown again on all boards."
        case .rewardClaimed: return "\(user) claimed a reward of \(board)."
        case .groupChanged: return "\(user) changed their group on \(board)."
        case .userErased: return "A player was forgotten."
        case .leaderboardCreated: return "\(board) was created."
        case .leaderboardChanged: return "\(board) was changed."
        case .leaderboardReplaced: return "\(board) was ranked again by other rules."
        case .leaderboardDeleted: return "\(event.leaderboard) was deleted."
        case .scoreChanged, .scoreKept: return "\(user) sent a score to \(board)."
        }
    }

    /// `GET /p/{project}/pulse`: 200 as soon as Today no longer waits for the first score.
    func pulse() async throws -> Response {
        let boards = try await leaderboards(after: nil, limit: Self.todayBoardCountMax)
        let hasBegun = boards.next != nil || boards.items.contains { $0.entryCount > 0 }
        return Response(status: hasBegun ? .ok : .noContent)
    }
}

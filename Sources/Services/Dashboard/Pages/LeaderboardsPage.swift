import AdminUseCases
import Leaderboards
import PageParts
import ShardModel

/// Lists the leaderboards of a project, with their leaders and remaining time.
struct LeaderboardsPage: DashboardPage {
    let state: PageState
    let after: String?
    let listing: AdminPage<BoardSummary>

    private static let boardCountMax = 200

    static func load(_ context: RequestContext) async throws -> any View {
        let after = context.query["after"]
        let listing = try await context.summaries(after: after, limit: boardCountMax)
        if listing.items.isEmpty, after == nil { return NewLeaderboardPage(state: context.state, isFirst: true) }
        return Self(state: context.state, after: after, listing: listing)
    }

    func render() -> HTML {
        let boards = listing.items
        let count = Words.first(boards.count) + (after == nil ? "" : " more")
        let title: HTML =
            "<strong>\(count) \(boards.count == 1 ? "leaderboard" : "leaderboards")</strong> \(boards.count == 1 ? "is" : "are") active\(listing.next == nil ? "" : ", with more on the next page")."
        let scope = after == nil && listing.next == nil ? "" : "Of these, "
        let end: HTML? = nextEnd(among: boards).map {
            "<br> \(scope)\($0.board) is the next to end, in \($0.countdown)."
        }
        let more = listing.link("More leaderboards", to: "\(home)/leaderboards?after=")
        return frame(
            "Leaderboards", in: "Leaderboards",
            """
            <header class="field"><div class="wide"><h1 class="say">\(title)\(end)</h1>\(mayChange ? "<a class=\"button\" href=\"\(home)/new\">New leaderboard</a>" : nil)</div></header>
            <div class="wide page"><section aria-labelledby="played"><h2 id="played" class="unseen">Active leaderboards</h2>\(table(boards))\(more)</section></div>
            """)
    }
}

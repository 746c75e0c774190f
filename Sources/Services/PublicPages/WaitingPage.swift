import Formats
import Leaderboards
import PageParts
import UseCases

/// Stands in for a public page, and loads it as soon as it is available: nobody is there to reload an overlay.
struct WaitingPage: Sendable {
    static let missing = WaitingPage(
        status: 404, "Leaderboard not found", "It may have been unpublished, or the link may be incorrect.")
    static let unavailable = WaitingPage(
        status: 503, "Leaderboard unavailable", "This page will reload when the leaderboard is available.")

    private let whole: SitePage
    private let overlay: SitePage

    private init(status: Int, _ title: String, _ detail: String) {
        func render(frame: String, kind: String, _ body: HTML) -> SitePage {
            let html = HTML.document(
                title, at: nil, scripts: ["wait.js"], frame: frame, kind: kind, isPublic: true, body)
            var page = SitePage(html.text, securityPolicy: BoardPages.policy)
            (page.status, page.cacheControl) = (status, "no-store")
            return page
        }
        whole = render(
            frame: "", kind: "stage",
            """
            <main class="wide">
              <header>
                <h1 class="long">\(title)</h1>
                <p class="also">\(detail)</p>
              </header>
            </main>
            """)
        overlay = render(frame: "clear", kind: "overlay", "<main><h1 class=\"stale\">\(title)</h1></main>")
    }

    func page(for query: Substring) -> SitePage { Form(query).has("overlay") ? overlay : whole }
}

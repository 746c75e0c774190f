import ControlPlane
import Formats
import HummingbirdCore
import PageParts
import UseCases

/// A leaderboard for everybody, with one switch.
extension LeaderboardPage {
    func publication() -> HTML? {
        if publicPages.isEmpty {
            guard mayChange else { return nil }
            return """
                <section><h2>No public page</h2><p>Share a live ranking with your players.</p>\
                \(button("Create a public page", to: boardPath, [("do", "publish")]))</section>
                """
        }
        let another: HTML? =
            mayChange ? "<p class=\"links\"><a href=\"\(boardPath)/public\">Add another page</a></p>" : nil
        return "<section><h2>Public pages</h2>\(publicPages.map(links))\(publicHeading)\(another)</section>"
    }

    private func links(to page: PublicBoard) -> HTML {
        let link = "\(state.publicURL)/b/\(page.slug)"
        let controls: HTML = """
            <p class="links"><a href="\(boardPath)/public?page=\(page.slug)">Address, title and colours</a></p>\
            \(button("Unpublish", to: boardPath, [("do", "unpublish"), ("page", page.slug)], kind: "quiet"))
            """
        return """
            <p><a href="\(link)">\(link)</a></p>\
            <p class="small"><a href="\(link)?overlay&rows=5">Stream overlay</a> · <a href="/docs/build/live-boards">Embed on your site</a></p>\(mayChange ? controls : nil)
            """
    }

    /// Restores the page that the field `former` describes, or else makes the first one.
    static func publish(_ context: RequestContext) async throws -> Response {
        let former = context.form["former"].map { PublicBoard(Form($0), of: context.id) }
        var page =
            former ?? context.publicPages.first
            ?? PublicBoard(slug: PublicBoard.slug(of: context.id), leaderboard: context.id)
        do {
            if !context.publicPages.contains(page) { try await context.replacePublicPage(nil, with: page) }
        } catch let problem as AdminProblem where former == nil && problem.code.status == 422 {
            // The address is taken.
            page.slug = PublicBoard.slug(of: "\(context.id)-\(context.project.id.text)")
            try await context.replacePublicPage(nil, with: page)
        }
        return .redirect(to: "\(context.boardPath)?done=publish&page=\(page.slug)")
    }

    static func unpublish(_ context: RequestContext) async throws -> Response {
        guard let page = context.publicPages.first(where: { $0.slug == context.form["page"] ?? $0.slug }) else {
            return .redirect(to: context.boardPath)
        }
        try await context.replacePublicPage(page, with: nil)
        return .redirect(to: "\(context.boardPath)?done=unpublish&former=\(Form.encoded(page.formText))")
    }

    /// Says so, and takes it back.
    func publicationDone() -> HTML? {
        switch query["done"] {
        case "publish":
            toast(
                "Published. Anyone with the link can view it.",
                undo: button("Undo", to: boardPath, [("do", "unpublish"), ("page", query["page"] ?? "")]))
        case "unpublish":
            toast(
                publicPages.isEmpty ? "Unpublished. Only your team can view it." : "Page unpublished.",
                undo: button("Undo", to: boardPath, [("do", "publish"), ("former", query["former"] ?? "")]))
        default: nil
        }
    }

    /// Says what heads a public page, to those who can change it.
    var publicHeading: HTML? {
        guard may(.manage) else { return nil }
        return
            "<p class=\"small\">Its heading is “<bdi>\(project.name)</bdi>”. <a href=\"\(home)/name\">Rename the project</a></p>"
    }
}

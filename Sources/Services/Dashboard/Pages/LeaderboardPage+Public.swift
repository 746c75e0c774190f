import ControlPlane
import HTTPConventions
import HummingbirdCore
import JSON
import PageParts
import UseCases

/// A leaderboard for everybody, with one switch.
extension LeaderboardPage {
    func publication(_ id: String) -> HTML? {
        guard let board = project.settings.publicBoards.first(where: { $0.leaderboard == id }) else {
            guard mayChange else { return nil }
            return """
                <section><h2>Only your team sees it</h2><p>Players can have a page of it, which moves by itself.</p>\
                \(button("Make a public page", to: boardPath, [("do", "publish")]))</section>
                """
        }
        let link = "\(state.publicURL)/b/\(board.slug)"
        let end = mayChange ? button("Take it down", to: boardPath, [("do", "unpublish")], kind: "quiet") : nil
        return """
            <section><h2>Everybody can see it</h2><p><a href="\(link)">\(link)</a></p>\
            <p class="small"><a href="\(link)?overlay&rows=5">For streams</a>, and <a href="/docs/build/live-boards">for your own site</a></p>\(publicHeading)\(end)</section>
            """
    }

    static func setPublic(_ context: RequestContext, _ isPublic: Bool) async throws -> Response {
        var boards = context.project.settings.publicBoards.filter { $0.leaderboard != context.id }
        if isPublic { boards.append(PublicBoard(slug: slug(of: context.id), leaderboard: context.id)) }
        do { try await save(context, boards) } catch let problem as AdminProblem {
            // Another project has that address.
            guard isPublic, problem.code.status == 422 else { throw problem }
            boards[boards.count - 1].slug = slug(of: "\(context.id)-\(context.project.id.text)")
            try await save(context, boards)
        }
        return .redirect(to: "\(context.boardPath)?done=\(isPublic ? "publish" : "unpublish")")
    }

    /// `the-race` for `The race`.
    private static func slug(of id: String) -> String {
        let characters = id.lowercased().map { PublicBoard.isSlug(String($0)) ? $0 : "-" }
        return String(String(characters).prefix(PublicBoard.slugByteCountMax))
    }

    /// Says so, and takes it back.
    func publicationDone() -> HTML? {
        switch query["done"] {
        case "publish":
            toast(
                "Everybody who has the link can see it now.", undo: button("Undo", to: boardPath, [("do", "unpublish")])
            )
        case "unpublish":
            toast("Only your team sees it now.", undo: button("Undo", to: boardPath, [("do", "publish")]))
        default: nil
        }
    }

    /// Says what heads a public page, to those who can change it.
    var publicHeading: HTML? {
        guard may(.manage) else { return nil }
        return
            "<p class=\"small\">It is headed “<bdi>\(project.name)</bdi>”. <a href=\"\(home)/name\">Rename the project</a></p>"
    }

    private static func save(_ context: RequestContext, _ boards: [PublicBoard]) async throws {
        let patch: JSONValue = ["public_boards": .array(boards.map(\.json))]
        _ = try await context.admin.configureProject(context.project.id, by: patch, context.call)
    }
}

import ControlPlane
import HummingbirdCore
import PageParts

/// A leaderboard for everybody, with one switch.
extension Visit {
    func publication(_ id: String, _ address: String) -> HTML? {
        guard let board = project?.settings.publicBoards.first(where: { $0.leaderboard == id }) else {
            guard mayChange else { return nil }
            return """
                <section><h2>Only your team sees it</h2><p>Players can have a page of it, which moves by itself.</p>\
                \(button("Make a public page", to: address, [("do", "publish")]))</section>
                """
        }
        let link = "\(dashboard.settings.address())/b/\(board.slug)"
        let end = mayChange ? button("Take it down", to: address, [("do", "unpublish")], kind: "quiet") : nil
        return """
            <section><h2>Everybody can see it</h2><p><a href="\(link)">\(link)</a></p>\
            <p class="small"><a href="\(link)?overlay&rows=5">For streams</a>, and <a href="/docs/guides/live-boards">for your own site</a></p>\(publicHeading)\(end)</section>
            """
    }

    func setPublic(_ isPublic: Bool, _ id: String) async throws -> Response {
        guard let project else { throw DashboardProblem.notFound }
        var boards = project.settings.publicBoards.filter { $0.leaderboard != id }
        if isPublic { boards.append(PublicBoard(slug: Self.slug(of: id), leaderboard: id)) }
        do { try await desk.setPublicBoards(boards, of: project) } catch let problem as DashboardProblem {
            // Another project has that address.
            guard isPublic, problem.status == 422 else { throw problem }
            boards[boards.count - 1].slug = Self.slug(of: "\(id)-\(project.id.text)")
            try await desk.setPublicBoards(boards, of: project)
        }
        return dashboard.redirect(
            to: "\(home)/leaderboards/\(Form.encoded(id))?done=\(isPublic ? "publish" : "unpublish")")
    }

    /// `the-race` for `The race`.
    private static func slug(of id: String) -> String {
        let characters = id.lowercased().map { PublicBoard.isSlug(String($0)) ? $0 : "-" }
        return String(String(characters).prefix(PublicBoard.slugByteCountMax))
    }

    /// Says so, and takes it back.
    func publicationDone(_ address: String) -> HTML? {
        switch query["done"] {
        case "publish":
            toast(
                "Everybody who has the link can see it now.", undo: button("Undo", to: address, [("do", "unpublish")]))
        case "unpublish":
            toast("Only your team sees it now.", undo: button("Undo", to: address, [("do", "publish")]))
        default: nil
        }
    }
}

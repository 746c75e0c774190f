import AdminUseCases
import ControlPlane
import HummingbirdCore
import PageParts
import UseCases

/// Lists deleted projects, and restores or purges them. It needs no project, since a tenant may have none left.
struct DeletedProjectsPage: SimplePage {
    let state: PageState
    let listing: AdminPage<DeletedProject>

    static let path = "/deleted-projects"

    init(_ context: RequestContext) async throws {
        state = context.state
        let after = context.query["after"].flatMap { ProjectID($0) }
        listing = try await .filled(to: 100, after: after, id: \.project.id) {
            try await context.admin.deletedProjects(of: nil, after: $0, limit: $1, context.call)
        }
    }

    static func query(afterRefusing form: Form) -> Form {
        form["do"] == "purge" ? Form("purge=\(Form.encoded(form["project"] ?? ""))"[...]) : Form()
    }

    func render() -> HTML {
        if let chosen = listing.items.first(where: { $0.project.id.text == query["purge"] }),
            state.administrator.may(.manage, in: chosen.project.tenant)
        {
            return confirmation(for: chosen.project)
        }
        let rows: [HTML] = listing.items.map {
            deletedRow($0.project.name, $0.project.id.text, $0.deletedAt, $0.expiresAt, actions(for: $0.project))
        }
        let title: HTML =
            rows.isEmpty
            ? "There are <strong>no deleted games</strong> to restore."
            : "You can restore these <strong>deleted games</strong>."
        let more = listing.link("More", to: "\(Self.path)?after=")
        return frame(
            "Deleted games", in: nil, heading: title,
            remark:
                "Restoring a game brings back its leaderboards, webhooks and keys. Its public pages return unless their URLs have been taken.",
            "\(deletedTable("Game", rows))\(more)\(newGame)",
            overlays: toast(for: ["deleted": "Game deleted.", "purged": "Permanently deleted."]))
    }

    private var newGame: HTML? {
        guard case .member(_, let tenant, _) = state.administrator, state.administrator.may(.manage, in: tenant) else {
            return nil
        }
        return "<p class=\"acts\"><a class=\"button first\" href=\"\(NewGamePage.path)\">Create a game</a></p>"
    }

    private func actions(for project: Project) -> HTML? {
        guard state.administrator.may(.manage, in: project.tenant) else { return nil }
        let which: HTML = "<span class=\"unseen\"> \(project.id.text)</span>"
        let address = "\(Self.path)?purge=\(project.id.text)&after=\(Form.encoded(query["after"] ?? ""))"
        return """
            \(button("Restore\(which)", to: Self.path, [("project", project.id.text)], kind: "quiet"))
            <a class="quiet" href="\(address)">Delete now\(which)</a>
            """
    }

    private func confirmation(for project: Project) -> HTML {
        frame(
            "Delete permanently", in: nil, heading: "Permanently delete <strong><bdi>\(project.name)</bdi></strong>?",
            remark: "This removes all data of its \(project.environment.rawValue) project, and can’t be undone.",
            isSplit: true,
            """
            <form class="stack" method="post" action="\(Self.path)"><input type="hidden" name="do" value="purge">
            <input type="hidden" name="project" value="\(project.id.text)">
            \(mistake().confirmation("Type the game’s name to confirm"))
            <p class="acts"><button class="button danger">Delete permanently</button></p></form>
            """)
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        let id: ProjectID = try context.form.id("project")
        guard context.form["do"] == "purge" else {
            _ = try await context.admin.undeleteProject(id, context.call)
            return .redirect(to: "/p/\(id.text)")
        }
        try await context.form.requireConfirmation(of: context.admin.project(id, context.call).name)
        _ = try await context.admin.purgeProject(id, context.call)
        return .redirect(to: "\(path)?done=purged")
    }
}

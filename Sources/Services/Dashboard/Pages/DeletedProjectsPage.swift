import AdminUseCases
import ControlPlane
import HummingbirdCore
import PageParts
import UseCases

/// Lists deleted projects, and brings them back. It is outside of any project, since a tenant may have none left.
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

    func render() -> HTML {
        let rows: [HTML] = listing.items.map { deleted in
            let (id, tenant) = (deleted.project.id.text, deleted.project.tenant)
            let label: HTML = "Undelete<span class=\"unseen\"> \(id)</span>"
            let action: HTML? =
                state.administrator.may(.manage, in: tenant)
                ? button(label, to: Self.path, [("project", id)], kind: "quiet") : nil
            return deletedRow(deleted.project.name, id, deleted.deletedAt, deleted.expiresAt, action)
        }
        let title: HTML =
            rows.isEmpty
            ? "There is <strong>no deleted project</strong> to bring back."
            : "You can bring back these <strong>deleted projects</strong>."
        let more = listing.link("More", to: "\(Self.path)?after=")
        return frame(
            "Deleted projects", in: nil, heading: title,
            remark:
                "A project returns with its leaderboards and webhooks, and its keys work again. It loses a public page whose address another project has taken.",
            "\(deletedTable("Project", rows))\(more)")
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        let id: ProjectID = try context.form.id("project")
        _ = try await context.admin.undeleteProject(id, context.call)
        return .redirect(to: "/p/\(id.text)")
    }
}

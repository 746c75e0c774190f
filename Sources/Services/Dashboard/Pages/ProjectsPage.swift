import AdminUseCases
import ControlPlane
import PageParts

/// Lists all projects, including those that the menu has no room for.
struct ProjectsPage: DashboardPage {
    let state: PageState
    let tenant: TenantID?
    let projects: AdminPage<Project>

    private static let projectCountMax = 100

    /// With `tenant`, only theirs. With `after`, the rest of the list.
    static func load(_ context: RequestContext) async throws -> any View {
        let tenant = context.query["tenant"].flatMap { TenantID($0) }
        let projects = try await context.projects(
            of: tenant, after: context.query["after"].flatMap { ProjectID($0) }, limit: projectCountMax)
        return Self(state: context.state, tenant: tenant, projects: projects)
    }

    func render() -> HTML {
        let rows: [HTML] = projects.items.map { project in
            let badge: HTML? = project.environment == .test ? " <span class=\"badge\">test</span>" : nil
            return """
                <tr><th scope="row"><a href="/p/\(project.id.text)">\(project.name)</a>\(badge) <small>\(project.id.text)</small></th>\
                <td>\(project.tenant.text)</td></tr>
                """
        }
        let address = "/p?" + (tenant.map { "tenant=\($0.text)&" } ?? "") + "after="
        return frame(
            "Projects", in: nil, heading: "Select a <strong>project</strong>",
            """
            <section>\(dataTable(rows, "Project", "Tenant"))
              \(projects.link("More projects", to: address))</section>
            """)
    }
}

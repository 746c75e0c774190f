import AdminUseCases
import ControlPlane
import HummingbirdCore
import PageParts
import UseCases

/// Creates a game. It is also the first page of a studio that has none.
struct NewGamePage: DashboardPage {
    let state: PageState
    let tenant: Tenant

    static let path = "/new-game"

    static func load(_ context: RequestContext) async throws -> any View {
        guard let id = try tenantID(context) else { return try await CustomersPage.load(context) }
        return Self(state: context.state, tenant: try await context.admin.tenant(id, context.call))
    }

    /// Nil if the operator names no tenant, and there is no project.
    private static func tenantID(_ context: RequestContext) throws -> TenantID? {
        if context.form["tenant"] != nil { return try context.form.id("tenant") as TenantID }
        if context.query["tenant"] != nil { return try context.query.id("tenant") as TenantID }
        if case .member(_, let own, _) = context.state.administrator { return own }
        return context.state.menu.items.first?.tenant
    }

    func render() -> HTML {
        let ownProject = state.menu.items.first { $0.tenant == tenant.id }
        let title: HTML =
            state.menu.items.isEmpty
            ? "Welcome, <bdi>\(tenant.name)</bdi>. Create <strong>your first game</strong>."
            : "Add <strong>a game</strong> to <bdi>\(tenant.name)</bdi>."
        let plans: HTML? = ownProject.map { " <a href=\"/p/\($0.id.text)/plan\">View plan</a>" }
        let main: HTML =
            state.administrator.may(.manage, in: tenant.id)
            ? fields() : "<p>Only owners and admins can create games.</p>"
        return frame(
            "New game", in: nil, heading: title,
            remark: "Next, you’ll create a leaderboard and get the code to submit scores.", isSplit: true,
            """
            \(main)
              <div class="beside"><section><h2>Test twin</h2>
                <p>A separate project with its own leaderboards, players and keys. Use it to add sample players or skip to the end of a season.</p>
                <p class="small soft">It counts toward your plan’s project limit.\(plans)</p></section></div>
            """)
    }

    private func fields() -> HTML {
        let mistake = mistake()
        let name = Input(
            name: "name", label: "Game name", hint: "Players see it on public pages. You can change it later.")
        let mark: HTML = !mistake.isMade || form.has("twin") ? " checked" : ""
        return """
            <form class="stack" method="post" action="\(Self.path)"><input type="hidden" name="tenant" value="\(tenant.id.text)">
              \(name.render(mistake, isMain: true))
              <div class="choices"><label><input type="checkbox" name="twin"\(mark)> Also create a test twin</label></div>
              <p class="acts"><button class="button first">Create game</button></p></form>
            """
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        guard let tenant = try tenantID(context) else { throw AdminProblem.notFound }
        let game = try await context.admin.createGame(
            named: NamePage.name(in: context.form), withTwin: context.form.has("twin"), in: tenant, context.call)
        return .redirect(to: "/p/\(game.id.text)")
    }
}

import AdminUseCases
import ControlPlane
import HummingbirdCore
import PageParts
import UseCases

/// Deletes a game with its test project.
struct DeleteGamePage: SimplePage {
    let state: PageState
    private let twin: Project?
    private let delay: Duration

    init(_ context: RequestContext) async throws {
        try context.call.administrator.check(.manage, in: context.project.tenant)
        (state, delay) = (context.state, context.admin.hooks.purgeDelay)
        twin = try await context.admin.twin(of: context.project)
    }

    func render() -> HTML {
        let alone: HTML? = project.environment == .test ? " This deletes only the test project." : nil
        let scope: HTML? = twin.map { " Its <a href=\"/p/\($0.id.text)\">test project</a> is deleted too." }
        return frame(
            "Delete game", in: "Settings", heading: "Delete <strong><bdi>\(project.name)</bdi></strong>?",
            remark: "\(restorePeriod(delay))", isSplit: true,
            """
            <form class="stack" method="post" action="\(home)/delete">
            <p>Its keys, webhooks and public pages stop working immediately.\(scope ?? alone)</p>
            <p>You can create another game in its place. This month’s usage still counts toward your plan.</p>
            \(mistake().confirmation("Type the game’s name to confirm"))
            <p class="acts"><button class="button danger">Delete game</button></p></form>
            <div class="beside">\(gameDownload)</div>
            """)
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        try context.call.administrator.check(.manage, in: context.project.tenant)
        try context.form.requireConfirmation(of: context.project.name)
        try await context.admin.deleteGame(context.project.id, context.call)
        return .redirect(to: "\(DeletedProjectsPage.path)?done=deleted")
    }
}

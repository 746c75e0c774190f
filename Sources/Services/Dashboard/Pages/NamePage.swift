import AdminUseCases
import Leaderboards
import ControlPlane
import Formats
import HummingbirdCore
import PageParts
import UseCases

/// Renames a game.
struct NamePage: DashboardPage {
    let state: PageState

    static let nameByteCountMax = 200

    static func load(_ context: RequestContext) async throws -> any View { Self(state: context.state) }

    func render() -> HTML {
        let (address, mistake) = ("\(home)/name", mistake())
        let field: HTML =
            may(.manage)
            ? """
            <form class="stack" method="post" action="\(address)">
              \(mistake.input("name", "Name", mistake.typed["name"] ?? project.name, "required maxlength=\"\(Self.nameByteCountMax)\" autocomplete=\"off\"", hint: "Keys and URLs don’t change."))
              <p class="acts"><button class="button first">Rename</button></p></form>
            """
            : "<p>Only owners and admins can rename this game.</p>"
        let done: HTML? = query["was"].map {
            toast("Game renamed.", undo: button("Undo", to: address, [("name", $0)]))
        }
        return frame(
            "Name", in: "Settings", heading: "This game is called <strong><bdi>\(project.name)</bdi></strong>.",
            remark: "Players see the name at the top of its public pages.", isSplit: true, field, overlays: done)
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        try await context.admin.renameGame(context.project.id, to: name(in: context.form), context.call)
        return .redirect(to: "\(context.home)/name?was=\(Form.encoded(context.project.name))")
    }

    /// The name for a project or a key in the form.
    static func name(in form: Form) throws -> String {
        // The admin API has the same rule where it reads a request.
        guard let name = form.trimmed("name"), name.utf8.count <= Self.nameByteCountMax, name.isLabel else {
            throw AdminProblem(
                .invalidFields, "Enter a name of 1 to \(Self.nameByteCountMax) bytes, without invisible characters.")
        }
        return name
    }
}

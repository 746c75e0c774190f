import AdminUseCases
import ControlPlane
import Formats
import HummingbirdCore
import PageParts
import UseCases

/// Renames a project.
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
              <div class="input\(mistake.mark)"><label for="name">Name</label>
              <input id="name" name="name" required maxlength="\(Self.nameByteCountMax)" value="\(mistake.typed["name"] ?? project.name)" autocomplete="off"\(mistake.state(hint: "name-hint"))>\(mistake.message)
              <p class="hint" id="name-hint">Keys and addresses stay as they are.</p></div>
              <p class="acts"><button class="button first">Rename</button></p></form>
            """
            : "<p>Your role doesn’t let you rename it.</p>"
        let done: HTML? = query["was"].map {
            toast("The project has its new name.", undo: button("Undo", to: address, [("name", $0)]))
        }
        return frame(
            "Name", in: nil,
            """
            <header class="field"><div class="wide"><h1 class="say">This project is called <strong><bdi>\(project.name)</bdi></strong>.</h1>
            <p class="also">Players see the name at the top of its public pages.</p></div></header>
            <div class="wide page split">\(field)</div>
            \(done)
            """)
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        _ = try await context.admin.renameProject(context.project.id, to: name(in: context.form), context.call)
        return .redirect(to: "\(context.home)/name?was=\(Form.encoded(context.project.name))")
    }

    /// The name for a project or a key in the form.
    static func name(in form: Form) throws -> String {
        // The admin API has the same rule where it reads a request.
        guard let name = form.trimmed("name"), name.utf8.count <= Self.nameByteCountMax,
            !name.unicodeScalars.contains(where: { [.control, .format].contains($0.properties.generalCategory) })
        else {
            throw AdminProblem(
                .invalidFields, "A name has 1 to \(Self.nameByteCountMax) bytes, and no invisible characters.")
        }
        return name
    }
}

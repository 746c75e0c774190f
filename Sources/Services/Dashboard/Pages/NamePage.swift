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
              \(mistake.input("name", "Name", mistake.typed["name"] ?? project.name, "required maxlength=\"\(Self.nameByteCountMax)\" autocomplete=\"off\"", hint: "Keys and addresses stay as they are."))
              <p class="acts"><button class="button first">Rename</button></p></form>
            """
            : "<p>Your role doesn’t let you rename it.</p>"
        let done: HTML? = query["was"].map {
            toast("The project has its new name.", undo: button("Undo", to: address, [("name", $0)]))
        }
        return frame(
            "Name", in: nil, heading: "This project is called <strong><bdi>\(project.name)</bdi></strong>.",
            remark: "Players see the name at the top of its public pages.", isSplit: true, field, overlays: done)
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

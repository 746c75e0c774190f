import ControlPlane
import HummingbirdCore
import PageParts

/// What is the project called?
extension Visit {
    private static let nameByteCountMax = 200

    func namePage() throws -> HTML {
        guard let project else { throw DashboardProblem.notFound }
        let (address, mistake) = ("\(home)/name", mistake())
        let field: HTML =
            desk.may(.rename, in: project)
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

    /// The name for a project or a key in the form.
    func typedName() throws -> String {
        // The admin API has the same rule where it reads a request.
        guard let name = form.trimmed("name"), name.utf8.count <= Self.nameByteCountMax,
            !name.unicodeScalars.contains(where: { [.control, .format].contains($0.properties.generalCategory) })
        else {
            throw DashboardProblem(422, "A name has 1 to \(Self.nameByteCountMax) bytes, and no invisible characters.")
        }
        return name
    }

    func rename() async throws -> Response {
        guard let project else { throw DashboardProblem.notFound }
        try await desk.rename(project.id, to: typedName())
        return dashboard.redirect(to: "\(home)/name?was=\(Form.encoded(project.name))")
    }

    /// Says what heads a public page, to those who can change it.
    var publicHeading: HTML? {
        guard let project, desk.may(.rename, in: project) else { return nil }
        return
            "<p class=\"small\">It is headed “<bdi>\(project.name)</bdi>”. <a href=\"\(home)/name\">Rename the project</a></p>"
    }
}

import AdminUseCases
import ControlPlane
import Formats
import Leaderboards
import PageParts
import UseCases

extension PublicBoard {
    /// The project's settings validate it when it is saved.
    init(_ form: Form, of leaderboard: String) {
        self.init(slug: form.trimmed("slug") ?? "", leaderboard: leaderboard)
        (title, window) = (form.trimmed("title"), form["window"])
        dimension = form["dimension"].map { "\($0):\(form["value"] ?? "")" }
        rows = form.trimmed("rows").map { ClientNumber.integer($0, in: Self.rowsAccepted) ?? 0 } ?? rows
        (colour, accent) = (form["colour"], form["accent"])
    }

    /// The fields that `init(_:of:)` reads.
    var formText: String {
        queryString([
            ("slug", slug), ("title", title), ("window", window), ("dimension", filter?.dimension),
            ("value", filter?.value), ("rows", String(rows)), ("colour", colour), ("accent", accent),
        ])
    }

    /// `the-race` for `The race`.
    static func slug(of text: String) -> String {
        String(String(text.lowercased().map { isSlug(String($0)) ? $0 : "-" }).prefix(slugByteCountMax))
    }
}

extension RequestScoped {
    /// The public pages of the leaderboard in the path.
    var publicPages: [PublicBoard] { project.settings.publicBoards.filter { $0.leaderboard == id } }
}

extension RequestContext {
    /// Adds, changes or removes a public page.
    func replacePublicPage(_ old: PublicBoard?, with new: PublicBoard?) async throws {
        var boards = project.settings.publicBoards
        if let new, boards.contains(where: { $0.slug == new.slug && $0 != old }) {
            throw AdminProblem(.invalidFields, "Another page has the address /b/\(new.slug).")
        }
        boards = boards.compactMap { $0 == old ? new : $0 }
        if old == nil, let new { boards.append(new) }
        do {
            _ = try await admin.configureProject(project.id, by: ["public_boards": .array(boards.map(\.json))], call)
        } catch let problem as AdminProblem where !problem.fields.isEmpty {
            let labels: [Substring: String] = ["slug": "Address: ", "title": "Title: ", "rows": "Rows: "]
            let sentences = problem.fields.map {
                labels[$0.field.split(separator: ".").last ?? "", default: ""] + $0.message
            }
            throw AdminProblem(.invalidFields, sentences.joined(separator: " "))
        }
    }
}

import AdminUseCases
import ControlPlane
import Formats
import HTTPServing
import HummingbirdCore
import PageParts
import UseCases

/// Downloads all of a project's data.
enum GameDownload: Resource {
    static func respond(_ context: RequestContext) async throws -> Response {
        let export = try await context.admin.exportProject(context.project.id, context.call)
        return .download(.parts { try await export.write(to: $0) }, type: "application/json", as: export.fileName)
    }
}

extension View {
    /// The links with which a game is downloaded, renamed and deleted.
    var gameActions: HTML? {
        guard may(.manage) else { return nil }
        let studio: HTML? =
            may(.own) && state.administrator != .operator
            ? "<li><a href=\"\(StudioPage.path)\">Studio settings</a></li>" : nil
        return """
            \(gameDownload)
            <section><h2>Manage</h2><ul class="links"><li><a href="\(home)/name">Rename game</a></li>
            <li><a href="\(home)/delete">Delete game</a></li>
            <li><a href="\(DeletedProjectsPage.path)">Deleted games</a></li>\(studio)</ul></section>
            """
    }

    var gameDownload: HTML {
        """
        <section class="stack"><h2>Your data</h2>
        <p>Get this game’s leaderboards, players, history and settings in one JSON file. Secrets aren’t included.</p>
        <p class="acts"><a class="button" href="\(home)/export">Download data</a></p></section>
        """
    }

    /// How long a deletion can be undone.
    func restorePeriod(_ delay: Duration) -> String {
        let seconds = Int(delay.components.seconds)
        let units = [(86_400, "day"), (3600, "hour"), (60, "minute")]
        guard let (size, unit) = units.first(where: { seconds >= $0.0 }) else { return "This can’t be undone." }
        let period = "\(seconds / size) \(unit)\(seconds / size == 1 ? "" : "s")"
        return "You can restore it for \(period). After that, its data is permanently removed."
    }
}

extension Form {
    /// Throws unless the field of `Mistake.confirmation` has the name. A page doesn't show repeated spaces.
    func requireConfirmation(of name: String) throws {
        guard (self["sure"] ?? "").split(whereSeparator: \.isWhitespace) == name.split(whereSeparator: \.isWhitespace)
        else { throw AdminProblem(.invalidFields, "The name doesn’t match. Type “\(name)” to confirm.") }
    }
}

import AdminUseCases
import ControlPlane
import HummingbirdCore
import Leaderboards
import PageParts
import UseCases

/// Lets an owner undo the deletion of a studio. It checks the session itself, which no longer acts for that studio.
enum DeletedStudiosPage {
    static let path = "/deleted-studios"

    static func show(_ visit: Visit) async throws -> Response {
        guard let studios = try await studios(visit) else { return signIn }
        let forms: [HTML] = studios.map { studio in
            let end = String(studio.expiresAt.description.prefix(16)).replacing("T", with: " at ")
            return """
                <form class="stack" method="post" action="\(path)">
                <input type="hidden" name="tenant" value="\(studio.tenant.id.text)">
                <p><strong><bdi>\(studio.tenant.name)</bdi></strong> was deleted. \
                Its data will be permanently removed on \(end) UTC.</p>
                <p>If you restore it, check its plan: a canceled subscription doesn’t restart automatically.</p>
                <p class="acts"><button class="button">Restore studio</button></p></form>
                """
        }
        let empty: HTML? = forms.isEmpty ? "<p class=\"also\">You have no deleted studios to restore.</p>" : nil
        return visit.page("Deleted studios", "\(forms)\(empty)<p><a href=\"\(AccountPage.path)\">Your account</a></p>")
    }

    static func submit(_ visit: Visit) async throws -> Response {
        guard let studios = try await studios(visit) else { return signIn }
        guard let studio = studios.first(where: { $0.tenant.id.text == visit.form["tenant"] }) else {
            throw AdminProblem.notFound
        }
        _ = try await visit.admin.undeleteTenant(studio.tenant.id, studio.call)
        if let session = try await visit.accountSession() {
            try await visit.accounts.switchTenant(to: studio.tenant.id, session)
        }
        return .redirect(to: "/")
    }

    private static var signIn: Response { .redirect(to: "/sign-in?next=\(Form.encoded(path))") }

    private static func studios(_ visit: Visit) async throws -> [DeletedStudio]? {
        guard let cookie = visit.cookie() else { return nil }
        let token = visit.dashboard.sessions.token(of: cookie, at: visit.settings.now())
        return try await visit.admin.deletedStudios(for: token ?? cookie)
    }
}

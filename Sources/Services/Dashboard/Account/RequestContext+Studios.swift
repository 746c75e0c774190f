import AdminUseCases
import ControlPlane
import HTTPTypes
import HummingbirdCore
import PageParts
import UseCases

extension RequestContext {
    /// Where a session without an active studio goes instead. Nil for the account's own pages.
    func detour(from path: [String]) async throws -> Response? {
        if path.first == "account" || path == ["verify"] { return nil }
        if path.count > 1, path[0] == "p", let id = ProjectID(path[1]) { return try await switchOffer(for: id) }
        return .redirect(to: AccountPage.path)
    }

    /// Offers to switch if the project is in another of the user's studios. A link alone never changes the session.
    func switchOffer(for id: ProjectID) async throws -> Response {
        guard let studio = try await studio(owning: id) else { throw AdminProblem.notFound }
        guard studio.status == .active else { throw AdminProblem.suspendedStudio }
        let next = visit.isChange ? "/p/\(id.text)" : Visit.localPath(visit.request.head.path)
        let lost = visit.isChange ? " Your changes weren’t saved. Switch studios and try again." : ""
        var response = visit.page(
            "Switch studios?",
            """
            <p class="also">This page belongs to <strong><bdi>\(studio.name)</bdi></strong>.\(lost)</p>
            <form method="post" action="\(AccountPage.path)" class="stack"><input type="hidden" name="do" value="switch">
              <input type="hidden" name="tenant" value="\(studio.id.text)"><input type="hidden" name="next" value="\(next)">
              <p class="acts"><button class="button first">Switch and continue</button> <a class="button" href="/">Cancel</a></p></form>
            """)
        response.status = .conflict
        return response
    }

    private func studio(owning id: ProjectID) async throws -> Tenant? {
        guard let session = state.session else { return nil }
        for (member, studio) in try await admin.accounts.memberships(of: session) {
            let viewer = AdminCall(.member(member.id, of: studio.id, .viewer))
            if try await project(id, seenBy: viewer) != nil { return studio }
        }
        return nil
    }
}

import AdminUseCases
import ControlPlane
import HTTPTypes
import HummingbirdCore
import PageParts
import UseCases

extension RequestContext {
    /// Offers to switch if the project is in another of the user's studios. A link alone never changes the session.
    func switchOffer(for id: ProjectID) async throws -> Response {
        guard let studio = try await studio(owning: id) else { throw AdminProblem.notFound }
        let next = visit.isChange ? "/p/\(id.text)" : Visit.localPath(visit.request.head.path)
        let lost = visit.isChange ? " The form changed nothing: switch, and send it again." : ""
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
        for studio in try await admin.accounts.tenants(of: session) {
            let viewer = AdminCall(.member(session.member.id, of: studio.id, .viewer))
            if try await project(id, seenBy: viewer) != nil { return studio }
        }
        return nil
    }
}

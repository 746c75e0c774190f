import AdminUseCases
import Formats
import HummingbirdCore
import PageParts
import UseCases

/// Deletes the user's account, or says what they must do first.
struct DeleteAccountPage: SimplePage {
    let state: PageState
    let obstacles: [AdminProblem]

    static let path = "/account/delete"

    init(_ context: RequestContext) async throws {
        state = context.state
        obstacles = try await context.admin.accounts.obstaclesToDeletion(context.accountSession())
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        try await context.admin.accounts.deleteAccount(
            password: context.form["password"] ?? "", context.accountSession())
        return context.visit.signedOut(notice: "deleted")
    }

    func render() -> HTML {
        let reasons: [HTML] = obstacles.map { "<p>\($0.detail)</p>" }
        let confirmation: HTML = """
            <form class="stack" method="post" action="\(Self.path)">
              <p>You’ll be removed from all your studios, and you won’t be able to restore a studio you deleted. Your tokens \
            will be revoked, along with any tokens and invitations you created for other members. Games and API keys aren’t affected.</p>
              \(passwordField)<p class="acts"><button class="button danger first">Delete account</button> \
            <a class="button" href="\(AccountPage.path)">Cancel</a></p></form>
            """
        return frame(
            "Delete account", in: nil, trail: accountTrail, heading: "Delete your <strong>account</strong>",
            remark: "This permanently erases the account for <bdi>\(state.email ?? "")</bdi>. It can’t be undone.",
            reasons.isEmpty
                ? confirmation
                : landmark("first", "You can’t delete your account yet", "<div class=\"stack\">\(reasons)</div>"))
    }
}

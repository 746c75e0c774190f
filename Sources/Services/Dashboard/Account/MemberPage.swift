import AdminUseCases
import ControlPlane
import Formats
import HummingbirdCore
import PageParts
import UseCases

/// One member's sessions and tokens, for those who manage them.
struct MemberPage: SimplePage {
    let state: PageState
    let member: Member
    let account: UserAccount?
    let sessions: [Ticket]
    let tokens: [TokenRecord]
    let origins: [String: String]
    var recovery: IssuedLink?

    init(_ context: RequestContext) async throws {
        state = context.state
        let (accounts, call) = (try context.admin.accounts, context.call)
        member = try await context.member(context.id)
        tokens = try await context.validTokens(of: member.id)
        account = try await accounts.account(of: member.id, call)
        sessions = try await accounts.sessions(of: member.id, call)
        origins = await context.origins(of: tokens)
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        let (accounts, call) = (try context.admin.accounts, context.call)
        let id = try await context.member(context.id).id
        let action = context.form["do"] ?? ""
        switch action {
        case "revoke": try await context.revokeToken()
        case "end-session": _ = try await accounts.endSessions(of: id, only: context.form.id("session"), call)
        case "end-sessions": _ = try await accounts.endSessions(of: id, call)
        case "recover":
            var page = try await Self(context)
            page.recovery = try await accounts.recover(id, call)
            return .page(page.render(), status: 201)
        default: throw AdminProblem.notFound
        }
        return .redirect(to: "\(context.home)/members/\(id.text)?done=\(action)")
    }

    func render() -> HTML {
        let address = "\(home)/members/\(member.id.text)"
        let status =
            account.map { "Two-factor authentication is \($0.hasSecondFactor ? "on" : "off")." }
            ?? "They don’t have an account yet. Invite them to create one."
        return frame(
            member.email, in: nil, heading: "Sessions and <strong>tokens</strong>",
            remark: "<bdi>\(member.email)</bdi> has the \(member.role.rawValue) role. \(status)",
            """
            \(recovery.flatMap { shown($0) })
            \(account == nil ? nil : sessionList(sessions, to: address, endAll: "Sign out all sessions"))
            \(tokenList(tokens, origins: origins, to: address))\(recoveryForm(to: address))
            <p><a href="\(home)/members">All members</a></p>
            """, overlays: credentialToast)
    }

    private func recoveryForm(to address: String) -> HTML? {
        guard isOperator, account != nil else { return nil }
        return """
            <section aria-labelledby="recover"><h2 id="recover">Locked out?</h2><div class="stack">
            <p>A recovery link sets a new password and turns two-factor authentication off. Confirm their identity before you share it.</p>
            \(button("Create recovery link", to: address, [("do", "recover")]))</div></section>
            """
    }
}

extension RequestContext {
    /// A member of the project's tenant.
    func member(_ text: String?) async throws -> Member {
        guard let id = text.flatMap({ MemberID($0) }) else { throw AdminProblem.notFound }
        let member = try await admin.member(id, call)
        guard member.tenant == project.tenant else { throw AdminProblem.notFound }
        return member
    }
}

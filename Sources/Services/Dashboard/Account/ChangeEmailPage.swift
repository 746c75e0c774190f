import AdminUseCases
import Formats
import HummingbirdCore
import PageParts
import UseCases

/// Sends a link to a new email address, and is that link's target.
struct ChangeEmailPage: SimplePage {
    enum Step {
        case unavailable, request, sent
        case confirm(email: String, code: String)
    }

    let state: PageState
    let step: Step

    static let path = "/account/email"

    init(_ context: RequestContext) async throws {
        state = context.state
        let (accounts, session, code) = (
            try context.admin.accounts, try context.accountSession(), context.visit.linkCode
        )
        if code.isEmpty {
            step = !accounts.sendsMail ? .unavailable : context.query["done"] == "sent" ? .sent : .request
        } else {
            step = .confirm(email: try await accounts.checkEmailChange(code, session), code: code)
        }
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        let (accounts, session, form) = (try context.admin.accounts, try context.accountSession(), context.form)
        if let code = form["code"] {
            try await accounts.changeEmail(code, session)
            return .redirect(to: "\(AccountPage.path)?done=email")
        }
        try await accounts.requestEmailChange(
            to: form["email"] ?? "", password: form["password"] ?? "", session, from: context.visit.client)
        return .redirect(to: "\(path)?done=sent")
    }

    func render() -> HTML {
        frame(
            "Change email", in: nil, trail: accountTrail, heading: "Change your <strong>email address</strong>",
            remark: "Your current address is <bdi>\(state.email ?? "")</bdi>.", content)
    }

    private var content: HTML {
        switch step {
        case .unavailable:
            """
            <p>This service can’t send email, so it can’t confirm a new address. Ask an owner or admin to invite your \
            new address, then delete this account.</p>
            """
        case .request:
            """
            <form class="stack" method="post" action="\(Self.path)">
              \(Input(name: "email", label: "New email address", type: "email").render(mistake()))\(passwordField)
              <button class="button first">Send confirmation link</button></form>
            """
        case .sent:
            landmark(
                "sent", "Check your inbox",
                "<p role=\"status\">We sent a confirmation link to your new address. Keep using your current address until you confirm.</p>"
            )
        case .confirm(let email, let code):
            """
            <form class="stack" method="post" action="\(Self.path)">\(hiddenInputs([("code", code)]))
              <p>You’ll use <strong><bdi>\(email)</bdi></strong> for all your studios. Your other sessions will be signed out, \
            and links sent to your old address will stop working.</p>
              \(mistake().message)<button class="button first">Confirm email address</button></form>
            """
        }
    }
}

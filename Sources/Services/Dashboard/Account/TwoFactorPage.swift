import AdminUseCases
import Codecs
import ControlPlane
import Formats
import HummingbirdCore
import PageParts
import UseCases

/// Turns the user's TOTP on and off, and replaces their recovery codes.
struct TwoFactorPage: DashboardPage {
    enum Step {
        case setUp(SecondFactorSetup)
        case save(recoveryCodes: [String])
        case manage
    }

    let state: PageState
    let step: Step

    static let path = "/account/two-factor"

    static func load(_ context: RequestContext) async throws -> any View {
        let session = try context.accountSession()
        if session.account.hasSecondFactor { return Self(state: context.state, step: .manage) }
        // A refused form keeps the secret that the user has already scanned.
        let setup = try context.admin.accounts.newSecondFactor(for: session, resuming: context.form["setup"])
        return Self(state: context.state, step: .setUp(setup))
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        let (accounts, session, form) = (try context.admin.accounts, try context.accountSession(), context.form)
        let password = form["password"] ?? ""
        let codes: [String]
        switch form["do"] {
        case "enable":
            codes = try await accounts.enableSecondFactor(
                form["setup"] ?? "", code: form["code"] ?? "", password: password, session)
        case "renew": codes = try await accounts.renewRecoveryCodes(password: password, session)
        case "disable":
            try await accounts.disableSecondFactor(password: password, session)
            return .redirect(to: "\(AccountPage.path)?done=disable")
        default: throw AdminProblem.notFound
        }
        return .page(Self(state: context.state, step: .save(recoveryCodes: codes)).render(), status: 201)
    }

    func render() -> HTML {
        let (status, content) =
            switch step {
            case .setUp(let setup): ("off", setupForm(setup))
            case .save(let codes): ("on", recoveryCodes(codes))
            case .manage: ("on", manageForm)
            }
        return frame(
            "Two-factor authentication", in: nil, heading: "Two-factor authentication is <strong>\(status)</strong>.",
            "\(content)<p><a href=\"\(AccountPage.path)\">Back to your account</a></p>")
    }

    private func setupForm(_ setup: SecondFactorSetup) -> HTML {
        // Black on white in the dark theme too, since some scanners can't read an inverted code.
        let picture: HTML? = QRCode(setup.uri).map { code in
            """
            <svg class="qr" role="img" aria-label="QR code of the setup key" viewBox="0 0 \(code.size) \(code.size)" shape-rendering="crispEdges">\
            <rect width="100%" height="100%" fill="#fff"/><path stroke="#000" d="\(code.path)"/></svg>
            """
        }
        let code = Input(
            name: "code", label: "Code", autocomplete: "one-time-code", hint: "Enter the 6-digit code from your app.")
        return """
            <section aria-labelledby="scan"><h2 id="scan">1. Scan this with an authenticator app</h2><div class="stack">\(picture)
              <p>Or <a href="\(setup.uri)">open the app</a> on this device, or enter this setup key:</p><code id="secret" class="small">\(setup.secret)</code></div></section>
            <section aria-labelledby="confirm"><h2 id="confirm">2. Confirm</h2>
              <form class="stack" method="post" action="\(Self.path)"><input type="hidden" name="do" value="enable"><input type="hidden" name="setup" value="\(setup.sealed)">
                \(code.render(mistake()))\(passwordField)<button class="button first">Turn on</button></form></section>
            """
    }

    private func recoveryCodes(_ codes: [String]) -> HTML {
        shownOnce(
            codes.joined(separator: "\n"), "Your recovery codes",
            "If you lose your phone, each code signs you in once. Keep this list in a safe place.")
    }

    private var manageForm: HTML {
        """
        <form class="stack" method="post" action="\(Self.path)">
          <p>New recovery codes replace the old ones. To switch phones, turn off two-factor authentication and set it up again.</p>\(passwordField)
          <p class="acts"><button class="button" name="do" value="renew">Generate new recovery codes</button>
          <button class="button danger" name="do" value="disable">Turn off</button></p></form>
        """
    }
}

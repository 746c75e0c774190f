import AdminUseCases
import ControlPlane
import Formats
import HummingbirdCore
import PageParts
import UseCases

/// The identity providers that players sign in with.
extension ConnectionsPage {
    func loginSection() -> HTML {
        var rows: [HTML] = (project.settings.issuers ?? []).map { issuer in
            let title = LoginProvider.named(issuer.preset?.rawValue)?.title ?? issuer.name
            return loginRow(issuer.name, title, issuer.domain ?? issuer.audiences.joined(separator: ", "))
        }
        if let steam = project.settings.steam { rows.append(loginRow("steam", "Steam", "App \(steam.appID)")) }
        if project.settings.playerTokens != nil {
            rows.append(loginRow(LoginPage.ownTokens, "Your own tokens", "Signed by your server"))
        }
        let list: HTML =
            rows.isEmpty
            ? "<p>None yet. Players can <a href=\"/docs/build/logins\">sign in with an account they already have</a>.</p>"
            : dataTable(rows, "Login", .extra("Player IDs"), .actions)
        return landmark("logins", "Player logins", "\(list)\(mayChange ? loginControls() : nil)")
    }

    private func loginRow(_ name: String, _ title: String, _ detail: String) -> HTML {
        let isOwn = name == LoginPage.ownTokens
        let subject: HTML = "<span class=\"unseen\"> \(isOwn ? title : name)</span>"
        let actions: HTML = """
            <a class="quiet" href="\(home)/login?login=\(name)">Edit\(subject)</a> \
            <a class="quiet" href="#\(dialogID(name))">Remove\(subject)</a>
            """
        let ids: HTML = isOwn ? "The token’s subject" : "<code>\(LoginNamespace(name).prefix)…</code>"
        return """
            <tr><th scope="row"><strong>\(title)</strong> <small>\(detail)</small></th>\
            <td class="extra">\(ids)</td><td class="act">\(mayChange ? actions : nil)</td></tr>
            """
    }

    /// A CSS selector would misread a name's dots and tildes.
    private func dialogID(_ name: String) -> String {
        "remove-login-" + name.utf8.map { String($0, radix: 16) }.joined()
    }

    private func loginControls() -> HTML {
        var links: [HTML] = LoginProvider.all.map {
            " <a href=\"\(home)/connections?login=\($0.id)#logins\">\($0.title)</a>"
        }
        links.append(" <a href=\"\(home)/login?login=\(LoginPage.newIssuer)\">Custom issuer</a>")
        links.append(" <a href=\"\(home)/login\">Your own tokens</a>")
        var names = (project.settings.issuers ?? []).map(\.name)
        if project.settings.steam != nil { names.append("steam") }
        if project.settings.playerTokens != nil { names.append(LoginPage.ownTokens) }
        let dialogs: [HTML] = names.map { name in
            dialog(
                id: dialogID(name), [("do", "remove-login"), ("login", name)], to: "\(home)/connections",
                name == LoginPage.ownTokens ? "Stop accepting your own tokens?" : "Remove the login “\(name)”?",
                "<p>Players can’t use this login until you add it again. Their scores are kept.</p>", "Remove login",
                kind: "danger first")
        }
        let chosen: HTML? = LoginProvider.named(form["provider"] ?? query["login"]).map(loginForm)
        return "<p class=\"acts\"><span>Set up:</span>\(links)</p>\(chosen)\(dialogs)"
    }

    private func loginForm(_ provider: LoginProvider) -> HTML {
        let mistake = mistake(if: form["do"] == "add-login")
        let wrong =
            provider.fields.first { state.refusal?.detail.hasPrefix($0.label + ":") == true } ?? provider.fields[0]
        let inputs: [HTML] = provider.fields.map { field in
            let own = self.mistake(if: mistake.isMade && field.name == wrong.name)
            let name = "login_" + field.name
            let typed: String = field.name == "web_api_key" ? "" : mistake.typed[name] ?? ""
            return own.input(
                name, "\(field.label)", typed, "required maxlength=\"2000\" autocomplete=\"off\"", hint: "\(field.hint)"
            )
        }
        return """
            <form class="stack" method="post" action="\(home)/connections"><input type="hidden" name="do" value="add-login"><input type="hidden" name="provider" value="\(provider.id)">
              <h3>\(provider.title)</h3>\(inputs)<p class="acts"><button class="button first">Accept \(provider.title) logins</button></p></form>
            """
    }

    static func addLogin(_ context: RequestContext) async throws -> Response {
        guard let provider = LoginProvider.named(context.form["provider"]) else { throw AdminProblem.notFound }
        let value = provider.settings(from: context.form)
        let patch: JSONValue =
            provider.id == "steam" ? ["steam": value] : ["issuers": .array(issuers(context) + [value])]
        let labels = Dictionary(uniqueKeysWithValues: provider.fields.map { ($0.name, $0.label) })
        return try await configure(context, patch, showing: "logins", labels: labels)
    }

    static func removeLogin(_ context: RequestContext) async throws -> Response {
        guard let name = context.form["login"] else { throw AdminProblem.notFound }
        let others = issuers(context).filter { $0["name"] != JSONValue.string(name) }
        let patch: JSONValue =
            switch name {
            case "steam": ["steam": .null]
            case LoginPage.ownTokens: ["player_tokens": .null]
            default: ["issuers": .array(others)]
            }
        return try await configure(context, patch, showing: "logins")
    }

    /// Without secrets, which the use case puts back.
    private static func issuers(_ context: RequestContext) -> [JSONValue] {
        context.project.settings.shown["issuers"]?.asArray ?? []
    }
}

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
        if let steam = project.settings.steam { rows.append(loginRow("steam", "Steam", "app \(steam.appID)")) }
        if project.settings.playerTokens != nil {
            rows.append(
                "<tr><th scope=\"row\"><strong>Your own tokens</strong></th><td class=\"extra\">the token’s subject</td><td></td></tr>"
            )
        }
        let list: HTML =
            rows.isEmpty
            ? "<p>None yet. Players can <a href=\"/docs/build/logins\">sign in with an account they already have</a>.</p>"
            : dataTable(rows, "Login", .extra("Player IDs"), .actions)
        return landmark("logins", "Player logins", "\(list)\(mayChange ? loginControls() : nil)")
    }

    private func loginRow(_ name: String, _ title: String, _ detail: String) -> HTML {
        let remove: HTML =
            "<a class=\"quiet\" href=\"#remove-login-\(name)\">Remove<span class=\"unseen\"> \(name)</span></a>"
        return """
            <tr><th scope="row"><strong>\(title)</strong> <small>\(detail)</small></th>\
            <td class="extra"><code>\(LoginNamespace(name).prefix)…</code></td><td class="act">\(mayChange ? remove : nil)</td></tr>
            """
    }

    private func loginControls() -> HTML {
        let links: [HTML] = LoginProvider.all.map {
            " <a href=\"\(home)/connections?login=\($0.id)#logins\">\($0.title)</a>"
        }
        var names = (project.settings.issuers ?? []).map(\.name)
        if project.settings.steam != nil { names.append("steam") }
        let dialogs: [HTML] = names.map { name in
            dialog(
                "remove-login", on: ("login", name), to: "\(home)/connections", "Remove the login “\(name)”?",
                "<p>Its players can’t sign in until you add it again. Their scores stay.</p>", "Remove it",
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
        let patch: JSONValue = name == "steam" ? ["steam": .null] : ["issuers": .array(others)]
        return try await configure(context, patch, showing: "logins")
    }

    /// Without secrets, which the use case puts back.
    private static func issuers(_ context: RequestContext) -> [JSONValue] {
        guard case .array(let elements)? = context.project.settings.shown["issuers"] else { return [] }
        return elements
    }
}

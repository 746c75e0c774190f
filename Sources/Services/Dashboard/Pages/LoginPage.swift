import AdminUseCases
import ControlPlane
import Formats
import HummingbirdCore
import Leaderboards
import PageParts
import UseCases

/// Edits all settings of one way for players to sign in, which the parameter `login` names.
struct LoginPage: SimplePage {
    let state: PageState
    /// The name of an issuer, `steam`, `ownTokens` or `newIssuer`.
    let name: String
    /// Without secrets. Null if the login doesn't exist yet.
    let document: JSONValue

    // The name of an issuer can't have a tilde.
    static let ownTokens = "~tokens"
    static let newIssuer = "~new"

    init(_ context: RequestContext) throws {
        let name = context.form["login"] ?? context.query["login"] ?? Self.ownTokens
        let shown = context.project.settings.shown
        let found: JSONValue? =
            switch name {
            case Self.ownTokens: shown["player_tokens"] ?? .null
            case Self.newIssuer: JSONValue.null
            case "steam": shown["steam"] ?? .null
            default: shown["issuers"]?.asArray.first { $0["name"] == .string(name) }
            }
        guard let found else { throw AdminProblem.notFound }
        (state, self.name, document) = (context.state, name, found)
    }

    func render() -> HTML {
        let title =
            [Self.ownTokens: "Your own tokens", Self.newIssuer: "Custom issuer", "steam": "Steam"][name] ?? name
        let extra: HTML = "\(hiddenInputs([("login", name)]))\(name == "steam" ? nil : keySection)"
        return frame(
            "Player login", in: "Connections", trail: connectionsTrail,
            heading: "Player login: <strong>\(title)</strong>",
            remark: "<a href=\"/docs/build/logins\">Learn how players sign in</a>",
            editor(of: fields, to: "\(home)/login", extra: extra))
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        let page = try Self(context)
        try await page.fields.submit(context.form) { try await context.configure(by: page.patch(with: $0)) }
        return .redirect(to: "\(context.home)/connections?done=logins#logins")
    }

    private func patch(with edits: JSONValue) -> JSONValue {
        if name == "steam" { return ["steam": edits] }
        let edits = edits.setting(["keys"], to: .array(submittedKeys))
        if name == Self.ownTokens { return ["player_tokens": edits] }
        let (issuers, new) = (project.settings.shown["issuers"]?.asArray ?? [], document.merged(with: edits))
        return ["issuers": .array(document == .null ? issuers + [new] : issuers.map { $0 == document ? new : $0 })]
    }

    private var fields: SettingsForm {
        let fields = name == "steam" ? steamFields : name == Self.ownTokens ? tokenFields : issuerFields
        return SettingsForm(document: document, groups: [.plain(fields)])
    }

    private var steamFields: [SettingField] {
        [
            SettingField("app_id", "App ID", .line(.integer)),
            SettingField("identity", "Identity", .line(.string), "What your game passes to GetAuthTicketForWebApi."),
            SettingField(
                "web_api_key", "Publisher Web API key", .secret(isRemovable: false),
                document == .null ? "You can’t view it again." : "Leave empty to keep the current key."),
            SettingField(
                "url", "Ticket service URL", .longLine(.string),
                "Leave empty to use Steam’s. To change it, enter the key again."),
        ]
    }

    private var tokenFields: [SettingField] {
        [
            SettingField("issuer", "Issuer", .line(.string), "If set, a token’s iss claim must match."),
            SettingField("audience", "Audience", .line(.string), "If set, a token’s aud claim must match."),
            SettingField("lifetime_seconds_max", "Maximum token lifetime", .line(.seconds), "Default: 1d."),
            SettingField("offline_seconds_max", "Maximum age of offline scores", .line(.seconds), "Default: 7d."),
            SettingField("key_set_url", "JWKS URL", .longLine(.string), "Required unless you add a verification key."),
        ]
    }

    /// An existing issuer keeps its name, which is part of its players' IDs.
    private var issuerFields: [SettingField] {
        let presets: [FormBinder.Choice<JSONValue>] = LoginIssuer.Preset.allCases.map {
            ($0.rawValue, .string($0.rawValue), LoginProvider.named($0.rawValue)?.title ?? $0.rawValue)
        }
        let name = SettingField("name", "Short name", .line(.string), "Part of player IDs. You can’t change it later.")
        let others = [
            SettingField("preset", "Provider", .choice([("other", JSONValue.null, "Other")] + presets)),
            SettingField("domain", "Domain", .line(.string), "For Supabase and Auth0 only."),
            SettingField("audiences", "Audiences", .longLine(.strings), "Comma-separated client or project IDs."),
            SettingField("issuer", "Issuer", .longLine(.string), "The iss claim. Optional for a listed provider."),
            SettingField(
                "key_set_url", "JWKS URL", .longLine(.string),
                "Optional for a listed provider, or if you add a verification key."),
        ]
        return document == .null ? [name] + others : others
    }
}

/// The verification keys. The use case restores the secrets of those that stay.
extension LoginPage {
    private var keys: [JSONValue] { document["keys"]?.asArray ?? [] }

    private func removal(of key: JSONValue) -> String { "remove-key-" + Form.encoded(key["id"]?.asString ?? "") }

    private var submittedKeys: [JSONValue] {
        let kept = keys.filter { form[removal(of: $0)] == nil }
        let (id, material) = (form.trimmed("key_id"), form.trimmed("material"))
        if id == nil, material == nil { return kept }
        let new: JSONValue = [
            "id": .optional(id), "algorithm": .optional(form["algorithm"]),
            "material": .optional(material?.replacing("\r\n", with: "\n")),
        ]
        return kept + [new]
    }

    private var keySection: HTML {
        let boxes: [HTML] = keys.map { key in
            let id: String = key["id"]?.asString.map { "“\($0)”" } ?? "without an ID"
            let label: HTML = "Remove the \(key["algorithm"]?.asString ?? "") key \(id)"
            return checkbox(removal(of: key), label, form[removal(of: key)] != nil)
        }
        let current: HTML? =
            boxes.isEmpty ? nil : "<fieldset class=\"choices\"><legend>Current keys</legend>\(boxes)</fieldset>"
        let algorithms = PlayerTokenSettings.VerificationKey.Algorithm.allCases.map { ($0.rawValue, $0.rawValue) }
        let mistake = mistake(if: state.refusal?.fields.first?.field.contains(".keys") == true)
        let again: HTML? = form["material"] == nil ? nil : "Not saved yet. Enter it again. "
        return """
            <section><h2>Verification keys</h2><p class="hint">To rotate a key, add the new one before you remove the old one.</p>
            <div class="fields">\(current)
            \(Mistake.absent.input("key_id", "New key ID", form["key_id"], "maxlength=\"255\"", hint: "The kid header of your tokens, if they have one."))
            \(select("algorithm", "Algorithm", algorithms, chosen: form["algorithm"] ?? ""))
            <div class="stack"><div class="input\(mistake.mark)"><label for="material">New key</label>
            <textarea id="material" name="material" rows="4" spellcheck="false"\(mistake.state(hint: "material-hint"))></textarea>\(mistake.message)
            <p class="hint" id="material-hint">\(again)For HS256, a Base64 secret of at least 32 bytes, which you can’t view again. Otherwise, a PEM public key.</p></div></div></div></section>
            """
    }
}

import Formats
import Leaderboards
import PageParts

/// The form for one identity provider, in that provider's own terms.
struct LoginProvider: Sendable {
    /// A preset, `steam` or `other`.
    let id: String
    let title: String
    let fields: [Field]

    struct Field: Sendable {
        /// The member in the project's settings.
        let name: String
        let label: String
        let hint: String

        init(_ name: String, _ label: String, _ hint: String) {
            self.name = name
            self.label = label
            self.hint = hint
        }
    }

    static let all: [LoginProvider] = [
        LoginProvider(
            id: "firebase", title: "Firebase",
            fields: [Field("audiences", "Project ID", "In the Firebase console, under Project settings.")]),
        LoginProvider(
            id: "supabase", title: "Supabase",
            fields: [
                Field("domain", "Domain", "Such as abcdefgh.supabase.co."),
                Field("audiences", "Audience", "Enter “authenticated” unless you have changed it."),
            ]),
        LoginProvider(
            id: "auth0", title: "Auth0",
            fields: [
                Field("domain", "Domain", "Such as studio.eu.auth0.com."),
                Field("audiences", "Client IDs or API identifiers", "Separate several with commas."),
            ]),
        LoginProvider(
            id: "google", title: "Google",
            fields: [Field("audiences", "OAuth client IDs", "Separate several with commas.")]),
        LoginProvider(
            id: "apple", title: "Apple",
            fields: [Field("audiences", "Bundle IDs or Services IDs", "Separate several with commas.")]),
        LoginProvider(
            id: "unity", title: "Unity",
            fields: [Field("audiences", "Project ID", "The UUID of your project in the Unity Dashboard.")]),
        LoginProvider(
            id: "steam", title: "Steam",
            fields: [
                Field("app_id", "App ID", "The number of your game on Steam."),
                Field("web_api_key", "Publisher Web API key", "Laurel never shows it again."),
                Field("identity", "Identity", "What your game passes to GetAuthTicketForWebApi, such as “laurel”."),
            ]),
        LoginProvider(
            id: "other", title: "OpenID Connect",
            fields: [
                Field("name", "Short name", "It becomes part of the players’ IDs."),
                Field("issuer", "Issuer", "The iss claim of its tokens."),
                Field("audiences", "Audiences", "Separate several with commas."),
                Field("key_set_url", "JWKS URL", "The jwks_uri of its discovery document."),
            ]),
    ]

    static func named(_ id: String?) -> LoginProvider? { all.first { $0.id == id } }

    /// The value of `steam`, or an element of `issuers`. The use case validates it.
    func settings(from form: Form) -> JSONValue {
        var members = fields.map { field -> JSONValue.Member in
            guard let text = form.trimmed("login_" + field.name) else { return JSONValue.Member(field.name, .null) }
            var value = JSONValue.string(text)
            if field.name == "app_id", let number = ClientNumber.opaque(text, as: Int64.self) {
                value = .integer(number)
            }
            if field.name == "audiences" {
                value = .strings(text.split { $0 == "," || $0.isWhitespace }.map { String($0) })
            }
            return JSONValue.Member(field.name, value)
        }
        if id != "steam", id != "other" { members.append(JSONValue.Member("preset", .string(id))) }
        return .object(members)
    }
}

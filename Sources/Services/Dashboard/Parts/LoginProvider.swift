import Formats
import Leaderboards
import PageParts

/// The form for one identity provider, in that provider's own terms.
struct LoginProvider: Sendable {
    /// A preset, `steam` or `other`.
    let id: String
    let title: String
    let fields: [Field]

    /// `name` is the member in the project's settings.
    typealias Field = (name: String, label: String, hint: String)

    static let all: [LoginProvider] = [
        LoginProvider(
            id: "firebase", title: "Firebase",
            fields: [("audiences", "Project ID", "In the Firebase console, under Project settings.")]),
        LoginProvider(
            id: "supabase", title: "Supabase",
            fields: [
                ("domain", "Domain", "Such as abcdefgh.supabase.co."),
                ("audiences", "Audience", "Enter “authenticated” unless you have changed it."),
            ]),
        LoginProvider(
            id: "auth0", title: "Auth0",
            fields: [
                ("domain", "Domain", "Such as studio.eu.auth0.com."),
                ("audiences", "Client IDs or API identifiers", "Separate several with commas."),
            ]),
        LoginProvider(
            id: "google", title: "Google",
            fields: [("audiences", "OAuth client IDs", "Separate several with commas.")]),
        LoginProvider(
            id: "apple", title: "Apple",
            fields: [("audiences", "Bundle IDs or Services IDs", "Separate several with commas.")]),
        LoginProvider(
            id: "unity", title: "Unity",
            fields: [("audiences", "Project ID", "The UUID of your project in the Unity Dashboard.")]),
        LoginProvider(
            id: "steam", title: "Steam",
            fields: [
                ("app_id", "App ID", "The number of your game on Steam."),
                ("web_api_key", "Publisher Web API key", "Laurel never shows it again."),
                ("identity", "Identity", "What your game passes to GetAuthTicketForWebApi, such as “laurel”."),
            ]),
        LoginProvider(
            id: "other", title: "OpenID Connect",
            fields: [
                ("name", "Short name", "It becomes part of the players’ IDs."),
                ("issuer", "Issuer", "The iss claim of its tokens."),
                ("audiences", "Audiences", "Separate several with commas."),
                ("key_set_url", "JWKS URL", "The jwks_uri of its discovery document."),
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

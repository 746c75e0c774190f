import AdminUseCases
import ControlPlane
import Events
import Formats
import HummingbirdCore
import PageParts
import UseCases

/// Manages a project's API keys, origins, logins and webhook endpoints.
struct ConnectionsPage: SimplePage {
    let state: PageState
    let keys: [UsedKey]
    /// Nil if the node keeps no history.
    let endpoints: [EndpointSummary]?
    let refusals: RefusalReport
    /// A key or secret that was just created, and is shown only once.
    var fresh: (name: String, key: String)?

    init(_ context: RequestContext) async throws {
        state = context.state
        keys = try await Self.validKeys(context)
        endpoints = try await EndpointSummary.all(context)
        refusals = try await context.admin.refusals(of: context.project.id, context.call)
    }

    func render() -> HTML {
        let secret = fresh.map { name, key in
            shownOnce(
                key, "New \(key.hasPrefix(WebhookSecret.prefix) ? "secret" : "key") for “\(name)”", "Copy it now.")
        }
        let saved: HTML = "Settings saved."
        let title: HTML =
            trouble(among: endpoints ?? [])
            ?? (keys.isEmpty
                ? "<bdi>\(project.name)</bdi> has <strong>no active API keys</strong>."
                : "<bdi>\(project.name)</bdi> has <strong>\(Words.count(keys.count, "active API key"))</strong>.")
        return frame(
            "Connections", in: "Connections",
            """
            <header class="field"><div class="wide"><h1 class="say">\(title)</h1>\(waiting(endpoints ?? []))</div></header>
            <div class="wide page">
              \(secret)
              \(refusalSection())
              \(endpoints.map { section($0) })
              <p><a href="\(home)/history">View event history status</a></p>
              \(keySections())
              \(originSection())
              \(loginSection())
              <p><a href="\(home)/device-keys">Manage device keys</a></p>
            </div>
            \(may(.manage) ? keys.map { dialogs($0.record) } : [])
            \(toast(for: ["origins": saved, "logins": saved, "key": "Key updated.", "revoke": "Key revoked."]))
            """)
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        switch context.form["do"] {
        case "allow-origin": return try await setOrigin(context, isAllowed: true)
        case "remove-origin": return try await setOrigin(context, isAllowed: false)
        case "add-login": return try await addLogin(context)
        case "remove-login": return try await removeLogin(context)
        case "make": return try await createKey(context)
        case "replace": return try await replaceKey(context)
        case "revoke": return try await revokeKey(context)
        default:
            guard context.form.has("url") else { throw AdminProblem.notFound }
            return try await makeEndpoint(context)
        }
    }

    /// The response itself has the key, since nothing may keep it to show it behind a redirect.
    static func reveal(_ context: RequestContext, _ secret: String, of name: String) async throws -> Response {
        var page = try await Self(context)
        page.fresh = (name, secret)
        return .page(page.render(), status: 201)
    }
}

import AdminUseCases
import ControlPlane
import Formats
import HummingbirdCore
import Leaderboards
import PageParts
import UseCases

/// Edits an API key.
struct KeyPage: SimplePage {
    let state: PageState
    let key: KeyRecord

    /// Every valid combination of scopes. The first is the default.
    static let permissions: [(name: String, scopes: Scopes, label: String)] = [
        ("game", [.read, .write], "Read and submit scores"), ("site", .read, "Read only"), ("all", .all, "Full access"),
        ("publishable", .publishable, "Publishable"), ("write", .write, "Submit scores only"),
        ("admin", .admin, "Manage only"), ("read-admin", [.read, .admin], "Read and manage"),
        ("write-admin", [.write, .admin], "Submit scores and manage"),
    ]

    init(_ context: RequestContext) async throws {
        state = context.state
        guard let id = KeyID(context.id) else { throw AdminProblem.notFound }
        key = try await context.admin.key(id, context.call).record
        guard key.project == project.id else { throw AdminProblem.notFound }
    }

    func render() -> HTML {
        let main: HTML =
            key.isValid(at: now) && key.replacedBy == nil
            ? editor(of: Self.fields(of: key), to: "\(home)/keys/\(key.id.text)", needs: .manage)
            : "<p>You can’t edit a key that has been replaced or revoked, or has expired.</p>"
        return frame(
            "API key", in: "Connections", trail: connectionsTrail,
            heading: "API key <strong><bdi>\(key.name)</bdi></strong>",
            remark: "It starts with \(key.hint) and was created on \(Words.date(key.createdAt)).", main)
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        let key = try await Self(context).key
        var call = context.call
        call.version = key.version
        _ = try await fields(of: key).submit(context.form) { patch in
            try await context.admin.editKey(key.id, SettingsForm.read(patch) { $0.keyEdit(from: key.grant) }, call)
        }
        return .redirect(to: "\(context.home)/connections?done=key#keys")
    }

    /// - Parameter key: nil for a new key
    static func fields(of key: KeyRecord?) -> SettingsForm {
        let offered = permissions.filter {
            key == nil || ($0.scopes == .publishable) == (key?.grant.scopes == .publishable)
        }
        let basics = [
            SettingField("name", "Key name", .line(.string), "Where it’s used, such as “Game servers”."),
            SettingField(
                "scopes", named: "can", "Permissions",
                .choice(offered.map { ($0.name, .strings($0.scopes.names), $0.label) }),
                "Only a publishable key is safe to ship in a game."),
        ]
        let limits: [SettingField] = [
            .leaderboards,
            SettingField(
                "rate", "Rate limit", .line(.rate),
                "Such as “5 per second”. Default: the project’s limit per key. On a publishable key, all players share it to sign in, and it doesn’t limit scores."
            ),
            SettingField("expires_at", "Expires (UTC)", .line(.utcTime), "Leave empty for no expiry."),
        ]
        guard let key else {
            return SettingsForm(document: [:], groups: [.plain(basics), .folded("Restrictions", limits)])
        }
        let document: JSONValue = [
            "name": .string(key.name), "scopes": .strings(key.grant.scopes.names),
            "leaderboards": key.grant.leaderboards.map(JSONValue.strings) ?? .null, "rate": key.rate?.json ?? .null,
            "expires_at": .optional(key.expiresAt?.description),
        ]
        return SettingsForm(document: document, groups: [.plain(basics + limits)])
    }
}

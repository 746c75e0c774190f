import AdminUseCases
import ControlPlane
import Events
import Formats
import HummingbirdCore
import Leaderboards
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

    private static let uses: [(name: String, scopes: Scopes, words: String)] = [
        ("game", [.read, .write], "send scores, read"), ("site", .read, "read"), ("all", .all, "everything"),
        ("publishable", .publishable, "sign players in, read rankings (safe to publish)"),
    ]

    init(_ context: RequestContext) async throws {
        state = context.state
        keys = try await Self.validKeys(context).filter { $0.record.replacedBy == nil }
        endpoints = try await EndpointSummary.all(context)
        refusals = try await context.admin.refusals(of: context.project.id, context.call)
    }

    func render() -> HTML {
        let mayManage = may(.manage)
        let secret = fresh.map { name, key in
            shownOnce(key, "The \(key.hasPrefix(WebhookSecret.prefix) ? "secret" : "key") of “\(name)”", "Copy it now.")
        }
        let saved: HTML = "Saved. It applies within a second."
        let title: HTML =
            trouble(among: endpoints ?? [])
            ?? (keys.isEmpty
                ? "<strong>No key</strong> yet: no game can send scores."
                : "<strong>\(Words.first(keys.count)) \(keys.count == 1 ? "key" : "keys")</strong> can speak for \(project.name).")
        let rows: [HTML] = keys.map { key in
            let record = key.record
            let scopes =
                Self.uses.first { $0.scopes == record.grant.scopes }?.words
                ?? record.grant.scopes.names.joined(separator: ", ")
            let boards = record.grant.leaderboards.map { ", only \($0.joined(separator: ", "))" } ?? ""
            let end: HTML? = record.expiresAt.map { " <small>ends on \(Words.date($0))</small>" }
            return """
                <tr><th scope="row"><strong>\(record.name)</strong> <small><code>\(record.hint)…</code></small></th><td class="extra">\(scopes)\(boards)</td>\
                <td>\(key.lastUsedAt.map { Words.ago($0, now) } ?? "not yet")\(end)</td>\
                <td class="act">\(mayManage ? actions(on: record) : nil)</td></tr>
                """
        }
        let table: HTML? =
            keys.isEmpty
            ? nil
            : """
            \(dataTable(rows, "Key", .extra("Can"), "Last used", .actions))
            <p class="small soft">A use can take half a minute to show here.</p>
            """
        return frame(
            "Connections", in: "Connections",
            """
            <header class="field"><div class="wide"><h1 class="say">\(title)</h1>\(waiting(endpoints ?? []))</div></header>
            <div class="wide page">
              \(secret)
              \(refusalSection())
              \(endpoints.map { section($0) })
              <p><a href="\(home)/history">Event history: lag and gaps</a></p>
              <section aria-labelledby="keys"><h2 id="keys">Keys</h2>\(table)</section>
              \(mayManage ? newKey() : nil)
              \(originSection())
              \(loginSection())
              <p><a href="\(home)/device-keys">Device keys: rotate them after a leak</a></p>
            </div>
            \(mayManage ? keys.map { dialogs($0.record) } : [])
            \(toast(for: ["origins": saved, "logins": saved, "revoke": "The key is revoked. Nobody can use it any more."]))
            """)
    }

    private func actions(on key: KeyRecord) -> HTML {
        let id = key.id.text
        return """
            <a class="quiet" href="#replace-\(id)">Replace<span class="unseen"> \(key.name)</span></a> \
            <a class="quiet" href="#revoke-\(id)">Revoke<span class="unseen"> \(key.name)</span></a>
            """
    }

    private func newKey() -> HTML {
        let mistake = mistake(if: form["do"] == "make")
        let chosen = mistake.typed["can"] ?? Self.uses[0].name
        return """
            <section aria-labelledby="new"><h2 id="new">New key</h2>
              <form class="stack" method="post" action="\(home)/connections"><input type="hidden" name="do" value="make"><input type="hidden" name="shown" value="\(Int(now.milliseconds))">
                \(mistake.input("name", "Who will use it?", mistake.typed["name"], "required maxlength=\"\(KeyRecord.nameByteCountMax / 4)\" placeholder=\"game servers\" autocomplete=\"off\""))
            \(radios("can", "It can", Self.uses.map { ($0.name, $0.name, $0.words) }, chosen))
                <p class="acts"><button class="button first">Make a key</button></p></form></section>
            """
    }

    private func dialogs(_ key: KeyRecord) -> HTML {
        let (field, address) = (("key", key.id.text), "\(home)/connections")
        let replace = dialog(
            "replace", on: field, to: address, "Replace the key “\(key.name)”?",
            "<p>You get a new key now. The old one keeps working for a day, so nobody is cut off while you switch.</p>",
            "Make a new key")
        let revoke = dialog(
            "revoke", on: field, to: address, "Revoke the key “\(key.name)”?",
            "<p>Requests with it are refused from now on. You can’t undo it.</p>", "Revoke it", kind: "danger first")
        return "\(replace)\n\(revoke)"
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        switch context.form["do"] {
        case "allow-origin": return try await setOrigin(context, isAllowed: true)
        case "remove-origin": return try await setOrigin(context, isAllowed: false)
        case "add-login": return try await addLogin(context)
        case "remove-login": return try await removeLogin(context)
        default: break
        }
        if context.form.has("url") { return try await makeEndpoint(context) }
        if context.form["do"] == "make" {
            guard context.form.trimmed("name") != nil, let use = uses.first(where: { $0.name == context.form["can"] })
            else {
                throw AdminProblem(.invalidFields, "A key needs a name, so that you know later whose it is.")
            }
            let name = try NamePage.name(in: context.form)
            try await refuseRepetition(context, ofKey: name)
            let fresh = try await context.admin.createKey(
                name: name, grant: KeyGrant(scopes: use.scopes), in: context.project.id, context.call)
            return try await reveal(context, fresh.key.text, of: name)
        }
        let known = try await validKeys(context)
        guard let key = known.first(where: { $0.record.id.text == context.form["key"] })?.record else {
            throw AdminProblem.notFound
        }
        switch context.form["do"] {
        case "replace":
            let fresh = try await context.admin.rotateKey(key.id, overlapSeconds: 86_400, context.call)
            return try await reveal(context, fresh.key.text, of: key.name)
        case "revoke":
            _ = try await context.admin.revokeKey(key.id, context.call)
            return .redirect(to: "\(context.home)/connections?done=revoke")
        default: throw AdminProblem.notFound
        }
    }

    /// Reloading the page that shows a new key sends its form again.
    private static func refuseRepetition(_ context: RequestContext, ofKey name: String) async throws {
        guard let shown = context.form.integer("shown", in: ClientNumber.safeCounts) else { return }
        let keys = try await validKeys(context).map(\.record)
        if keys.contains(where: { $0.name == name && $0.createdAt.milliseconds >= shown }) {
            throw AdminProblem(.exists, "You have just made this key. If you didn’t copy it, replace it.")
        }
    }

    /// The answer itself has the key, since nothing may keep it to show it behind a redirect.
    static func reveal(_ context: RequestContext, _ secret: String, of name: String) async throws -> Response {
        var page = try await Self(context)
        page.fresh = (name, secret)
        return .page(page.render(), status: 201)
    }

    private static func validKeys(_ context: RequestContext) async throws -> [UsedKey] {
        try await AdminPage<UsedKey>.filled(to: .max, after: nil, id: \.record.id) {
            try await context.admin.keys(of: context.project.id, after: $0, limit: $1, context.call)
        }.items
    }
}

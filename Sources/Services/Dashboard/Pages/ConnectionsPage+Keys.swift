import AdminUseCases
import ControlPlane
import Formats
import HummingbirdCore
import Leaderboards
import PageParts
import UseCases

/// The API keys that still work, including replaced ones.
extension ConnectionsPage {
    private static let overlaps = [
        ("0", "Now"), ("3600", "In 1 hour"), ("86400", "In 24 hours"), ("604800", "In 7 days"),
        ("2592000", "In 30 days"),
    ]
    private static let defaultOverlap = "86400"

    func keySections() -> HTML {
        let table: HTML = """
            \(dataTable(keys.map(keyRow), "Key", .extra("Permissions"), "Last used", .actions))
            <p class="small soft">Usage can take half a minute to show here.</p>
            """
        let list = landmark("keys", "API keys", keys.isEmpty ? "<p>No active keys.</p>" : table)
        guard may(.manage) else { return list }
        let form = editor(
            of: KeyPage.fields(of: nil), to: "\(home)/connections", action: "make", label: "Create key",
            extra: "\(hiddenInputs([("shown", String(now.milliseconds))]))")
        return "\(list)\(landmark("new", "New API key", form))"
    }

    private func keyRow(_ used: UsedKey) -> HTML {
        let (key, id) = (used.record, used.record.id.text)
        func link(_ verb: String, _ target: String) -> HTML {
            "<a class=\"quiet\" href=\"\(target)\">\(verb)<span class=\"unseen\"> \(key.name)</span></a> "
        }
        let isReplaced = key.replacedBy != nil
        let changes = isReplaced ? [] : [link("Edit", "\(home)/keys/\(id)"), link("Replace", "#replace-\(id)")]
        let actions: [HTML] = may(.manage) ? changes + [link("Revoke", "#revoke-\(id)")] : []
        let scopes = KeyPage.permissions.first { $0.scopes == key.grant.scopes }?.label ?? "None"
        let boards = key.grant.leaderboards.map { " (\($0.isEmpty ? "no leaderboards" : $0.joined(separator: ", ")))" }
        let badge: HTML? = isReplaced ? " <span class=\"badge\">Replaced</span>" : nil
        let end: HTML? = key.expiresAt.map {
            " <small>Expires <time datetime=\"\($0.description)\">\(Words.date($0)), \(Words.clock($0)) UTC</time></small>"
        }
        return """
            <tr><th scope="row"><strong>\(key.name)</strong>\(badge) <small><code>\(key.hint)…</code></small>\(end)</th>\
            <td class="extra">\(scopes)\(boards ?? "")</td><td>\(used.lastUsedAt.map { Words.ago($0, now) } ?? "Never")</td>\
            <td class="act">\(actions)</td></tr>
            """
    }

    func dialogs(_ key: KeyRecord) -> HTML {
        let (field, address) = (("key", key.id.text), "\(home)/connections")
        let overlap = radios(
            "overlap_seconds", "The old key expires", Self.overlaps.map { ($0.0, $0.0, $0.1) }, Self.defaultOverlap)
        let replace = dialog(
            "replace", on: field, to: address, "Replace the key “\(key.name)”?",
            "<p>You get a new key with the same permissions. If the old one has leaked, let it expire now.</p>\(overlap)",
            "Replace key")
        let revoke = dialog(
            "revoke", on: field, to: address, "Revoke the key “\(key.name)”?",
            "<p>Requests with <code>\(key.hint)…</code> will be rejected. You can’t undo this.</p>", "Revoke key",
            kind: "danger first")
        return "\(key.replacedBy == nil ? replace : nil)\n\(revoke)"
    }

    static func createKey(_ context: RequestContext) async throws -> Response {
        let usual = KeyGrant(scopes: KeyPage.permissions[0].scopes)
        let fresh = try await KeyPage.fields(of: nil).submit(context.form) { patch in
            let new = try SettingsForm.read(patch.setting(["name"], to: patch["name"] ?? .null)) {
                $0.keyEdit(from: usual)
            }
            let name = new.name ?? ""
            try await refuseRepetition(context, ofKey: name)
            return try await context.admin.createKey(
                name: name, grant: new.grant ?? usual, rate: new.rate ?? nil, expiresAt: new.expiresAt ?? nil,
                in: context.project.id, context.call)
        }
        return try await reveal(context, fresh.key.text, of: fresh.record.name)
    }

    static func replaceKey(_ context: RequestContext) async throws -> Response {
        let key = try await submittedKey(context)
        let choice = context.form["overlap_seconds"] ?? defaultOverlap
        guard overlaps.contains(where: { $0.0 == choice }), let seconds = ClientNumber.opaque(choice, as: Int64.self)
        else { throw AdminProblem(.invalidFields, "Choose when the old key expires.") }
        let fresh = try await context.admin.rotateKey(key.id, overlapSeconds: seconds, context.call)
        return try await reveal(context, fresh.key.text, of: key.name)
    }

    static func revokeKey(_ context: RequestContext) async throws -> Response {
        _ = try await context.admin.revokeKey(submittedKey(context).id, context.call)
        return .redirect(to: "\(context.home)/connections?done=revoke")
    }

    private static func submittedKey(_ context: RequestContext) async throws -> KeyRecord {
        let found = try await validKeys(context).first { $0.record.id.text == context.form["key"] }
        guard let found else { throw AdminProblem.notFound }
        return found.record
    }

    /// Reloading the page that shows a new key sends its form again.
    private static func refuseRepetition(_ context: RequestContext, ofKey name: String) async throws {
        guard let shown = context.form.integer("shown", in: ClientNumber.safeCounts) else { return }
        let keys = try await validKeys(context).map(\.record)
        if keys.contains(where: { $0.name == name && $0.createdAt.milliseconds >= shown }) {
            throw AdminProblem(.exists, "You just created this key. If you didn’t copy it, replace it.")
        }
    }

    static func validKeys(_ context: RequestContext) async throws -> [UsedKey] {
        try await AdminPage<UsedKey>.filled(to: .max, after: nil, id: \.record.id) {
            try await context.admin.keys(of: context.project.id, after: $0, limit: $1, context.call)
        }.items
    }
}

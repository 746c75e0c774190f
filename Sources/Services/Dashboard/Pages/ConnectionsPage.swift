import ControlPlane
import EventDocuments
import HummingbirdCore
import Leaderboards
import PageParts

/// Which programs may speak for the game?
extension Visit {
    private static let uses: [(name: String, scopes: Scopes, words: String)] = [
        ("game", [.read, .write], "send scores, read"), ("site", .read, "read"), ("all", .all, "everything"),
    ]

    /// - Parameter fresh: a key or a secret that was made just now, which is shown this once
    func connectionsPage(_ fresh: (name: String, key: String)? = nil) async throws -> HTML {
        guard let project else { throw DashboardProblem.notFound }
        let keys = try await desk.keys(of: project.id).filter { $0.record.replacedBy == nil }
        let mayManage = desk.may(.manageKeys, in: project)
        let endpoints = try await desk.endpoints(of: project.id)
        let title: HTML =
            trouble(among: endpoints ?? [])
            ?? (keys.isEmpty
                ? "<strong>No key</strong> yet: no game can send scores."
                : "<strong>\(Words.first(keys.count)) \(keys.count == 1 ? "key" : "keys")</strong> can speak for \(project.name).")
        let rows: [HTML] = keys.map { record, lastUse in
            let scopes =
                Self.uses.first { $0.scopes == record.grant.scopes }?.words
                ?? record.grant.scopes.names.joined(separator: ", ")
            let boards = record.grant.leaderboards.map { ", only \($0.joined(separator: ", "))" } ?? ""
            let end: HTML? = record.expiresAt.map { " <small>ends on \(Words.date($0))</small>" }
            return """
                <tr><th scope="row"><strong>\(record.name)</strong> <small><code>\(record.hint)…</code></small></th><td class="extra">\(scopes)\(boards)</td>\
                <td>\(lastUse.map { Words.ago($0, now) } ?? "not yet")\(end)</td>\
                <td class="act">\(mayManage ? actions(on: record) : nil)</td></tr>
                """
        }
        let table: HTML? =
            keys.isEmpty
            ? nil
            : """
            <table class="list"><thead><tr><th scope="col">Key</th><th scope="col" class="extra">Can</th><th scope="col">Last used</th><th scope="col" class="act"><span class="unseen">Actions</span></th></tr></thead>
            <tbody>\(rows)</tbody></table>
            <p class="small soft">A use can take half a minute to show here.</p>
            """
        return frame(
            "Connections", in: "Connections",
            """
            <header class="field"><div class="wide"><h1 class="say">\(title)</h1>\(waiting(endpoints ?? []))</div></header>
            <div class="wide page">
              \(fresh.map(shown))
              \(endpoints.map { self.endpoints($0) })
              <section aria-labelledby="keys"><h2 id="keys">Keys</h2>\(table)</section>
              \(mayManage ? newKey() : nil)
            </div>
            \(mayManage ? keys.map { dialogs($0.record) } : [])
            \(query["done"] == "revoke" ? toast("The key is revoked. Nobody can use it any more.") : nil)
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
        let choices: [HTML] = Self.uses.map { use in
            "<label><input type=\"radio\" name=\"can\" value=\"\(use.name)\"\(use.name == chosen ? " checked" : "" as HTML)> \(use.words)</label>"
        }
        return """
            <section aria-labelledby="new"><h2 id="new">New key</h2>
              <form class="stack" method="post" action="\(home)/connections"><input type="hidden" name="do" value="make">
                <div class="input\(mistake.mark)"><label for="name">Who will use it?</label>
                <input id="name" name="name" required maxlength="\(KeyRecord.nameByteCountMax / 4)" placeholder="game servers" value="\(mistake.typed["name"] ?? "")" autocomplete="off"\(mistake.state())>\(mistake.message)</div>
                <fieldset class="choices"><legend>It can</legend>\(choices)</fieldset>
                <p class="acts"><button class="button first">Make a key</button></p></form></section>
            """
    }

    private func shown(_ name: String, _ key: String) -> HTML {
        """
        <section class="case" role="status" aria-labelledby="fresh"><h2 id="fresh">\(key.hasPrefix(WebhookSecret.prefix) ? "The secret" : "The key") of “\(name)”</h2>
        <p class="reason">Copy it now. It’s shown only this once.</p><div class="code"><pre class="shown" tabindex="0"><code>\(key)</code></pre></div></section>
        """
    }

    private func dialogs(_ key: KeyRecord) -> HTML {
        func dialog(_ action: String, _ title: HTML, _ words: HTML, _ label: HTML, kind: String) -> HTML {
            """
            <dialog id="\(action)-\(key.id.text)" class="dialog" aria-labelledby="\(action)-\(key.id.text)-title">
              <form method="post" action="\(home)/connections"><input type="hidden" name="do" value="\(action)"><input type="hidden" name="key" value="\(key.id.text)">
                <h2 id="\(action)-\(key.id.text)-title">\(title)</h2><p>\(words)</p>
                <p class="acts"><button class="button \(kind)">\(label)</button> <a class="button" href="#main" data-close>Not now</a></p></form>
            </dialog>
            """
        }
        return """
            \(dialog(
                "replace", "Replace the key “\(key.name)”?",
                "You get a new key now. The old one keeps working for a day, so nobody is cut off while you switch.",
                "Make a new key", kind: "first"))
            \(dialog(
                "revoke", "Revoke the key “\(key.name)”?", "Requests with it are refused from now on. You can’t undo it.",
                "Revoke it", kind: "danger first"))
            """
    }

    func changeKey() async throws -> Response {
        guard let project else { throw DashboardProblem.notFound }
        if form["do"] == "make" {
            guard form.trimmed("name") != nil, let use = Self.uses.first(where: { $0.name == form["can"] }) else {
                throw DashboardProblem(422, "A key needs a name, so that you know later whose it is.")
            }
            let name = try typedName()
            let fresh = try await desk.makeKey(named: name, use.scopes, in: project.id)
            return try await page(showing: (name, fresh))
        }
        let known = try await desk.keys(of: project.id)
        guard let key = known.first(where: { $0.record.id.text == form["key"] })?.record else {
            throw DashboardProblem.notFound
        }
        switch form["do"] {
        case "replace":
            let fresh = try await desk.replaceKey(key.id)
            return try await page(showing: (key.name, fresh))
        case "revoke":
            try await desk.revokeKey(key.id)
            return dashboard.redirect(to: "\(home)/connections?done=revoke")
        default: throw DashboardProblem.notFound
        }
    }

    /// The answer itself has the key, since nothing may keep it to show it behind a redirect.
    func page(showing key: (name: String, key: String)) async throws -> Response {
        dashboard.page(try await connectionsPage(key), status: 201)
    }
}

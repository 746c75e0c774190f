import AdminUseCases
import ControlPlane
import Formats
import HummingbirdCore
import Leaderboards
import PageParts
import Tenancy
import UseCases

/// Allowed origins, and recently refused origins and tokens.
extension ConnectionsPage {
    func refusalSection() -> HTML? {
        let listed = Set(refusals.refusals.map(\.text))
        let rows =
            refusals.refusals.map { row($0, note: nil) }
            + refusals.unattributed.filter { !listed.contains($0.text) }
            .map { row($0, note: " <small>It may be meant for another project.</small>") }
        guard !rows.isEmpty else { return nil }
        let gap: HTML = refusals.isComplete ? "" : " A node didn’t respond, so some may be missing."
        return """
            <section aria-labelledby="refused"><h2 id="refused">Recently rejected</h2>
            \(dataTable(rows, "Reason", .extraNumber("Count"), .extra("Last seen"), .actions))
            <p class="small soft">Anyone can send these requests, so only allow origins that you recognise.\(gap)</p></section>
            """
    }

    private func row(_ refusal: AccessRefusal, note: HTML?) -> HTML {
        var reason: HTML = "\(refusal.text)"
        var action: HTML?
        let last = Words.ago(refusal.lastAt, now).replacing(" ", with: "\u{A0}")
        if refusal.kind == .origin {
            reason = "The origin \(label(ofOrigin: refusal.text)) isn’t allowed."
            action = control("Allow", "allow-origin", ("origin", refusal.text), kind: "button")
        }
        return """
            <tr><th scope="row">\(reason)\(note)</th><td class="num extra">\(Words.number(refusal.count))</td>\
            <td class="extra">\(last)</td><td class="act">\(action)</td></tr>
            """
    }

    func originSection() -> HTML {
        let rows: [HTML] = project.settings.corsOrigins.map { origin in
            let remove = control("Remove", "remove-origin", ("origin", origin), kind: "quiet")
            return "<tr><th scope=\"row\">\(label(ofOrigin: origin))</th><td class=\"act\">\(remove)</td></tr>"
        }
        let list: HTML =
            rows.isEmpty
            ? "<p>None yet. A game in a browser can only call Laurel from an origin that you allow.</p>"
            : "<table class=\"list\"><tbody>\(rows)</tbody></table>"
        return landmark("origins", "Allowed origins", "\(list)\(mayChange ? originForm() : nil)")
    }

    private func originForm() -> HTML {
        let mistake = mistake(if: form["do"] == "allow-origin")
        return """
            <form class="inline" method="post" action="\(home)/connections"><input type="hidden" name="do" value="allow-origin">
              <div class="input\(mistake.mark)"><label for="origin">Origin</label>
              <input id="origin" name="origin" required maxlength="255" placeholder="https://play.example.com" value="\(mistake.typed["origin"] ?? "")" autocomplete="off"\(mistake.state(hint: "origin-hint"))>\(mistake.message)</div>
              <button class="button">Allow origin</button></form>
            <p class="small soft" id="origin-hint">For example <code>http://localhost:*</code>, <code>https://*.itch.zone</code> or <code>capacitor://localhost</code>.</p>
            """
    }

    private func label(ofOrigin origin: String) -> HTML {
        switch origin {
        case "*": "<code>*</code> (every site)"
        case "null": "<code>null</code> (local files, and sandboxed frames on any site)"
        default: "<code>\(origin)</code>"
        }
    }

    private func control(_ verb: String, _ action: String, _ field: (String, String), kind: String) -> HTML? {
        guard mayChange else { return nil }
        return button(
            "\(verb)<span class=\"unseen\"> \(field.1)</span>", to: "\(home)/connections", [("do", action), field],
            kind: kind)
    }

    static func setOrigin(_ context: RequestContext, isAllowed: Bool) async throws -> Response {
        var origin = context.form.trimmed("origin")?.lowercased() ?? ""
        // Address bars add a slash.
        if origin.hasSuffix("/"), !origin.hasSuffix("//") { origin.removeLast() }
        var origins = context.project.settings.corsOrigins.filter { $0 != origin }
        if isAllowed { origins.append(origin) }
        return try await configure(context, ["cors_origins": .strings(origins)], showing: "origins")
    }

    static func configure(
        _ context: RequestContext, _ patch: JSONValue, showing section: String, labels: [String: String] = [:]
    ) async throws -> Response {
        do {
            try await context.configure(by: patch)
        } catch let problem as AdminProblem where !problem.fields.isEmpty {
            let first = problem.fields[0]
            let name = first.field.split(separator: ".").last?.prefix { $0 != "[" } ?? ""
            let label = labels[String(name)].map { "\($0): " } ?? ""
            throw AdminProblem(.invalidFields, label + first.message)
        }
        return .redirect(to: "\(context.home)/connections?done=\(section)#\(section)")
    }
}

import AdminUseCases
import ControlPlane
import Formats
import HummingbirdCore
import PageParts

/// Sets the project's rules for player names.
struct PlayerNamesPage: DashboardPage {
    let state: PageState

    static func load(_ context: RequestContext) async throws -> any View { Self(state: context.state) }

    func render() -> HTML {
        let settings = project.settings.names
        let count = settings?.blockedWords.count ?? 0
        let sharing: HTML =
            settings?.isUnique == true
            ? "Player names are <strong>unique</strong>" : "Players can <strong>share a name</strong>"
        let blocked: String = count == 0 ? "no words" : Words.count(count, "word")
        let main: HTML = mayChange ? rulesForm(settings) : "<p>You don’t have permission to change this.</p>"
        return frame(
            "Player names", in: "Players",
            heading: "\(sharing), and <strong>\(blocked)</strong> \(count == 1 ? "is" : "are") blocked.",
            remark:
                "The rules apply when a name is set. To remove an existing one, <a href=\"\(home)/player\">find the player</a> and reset it.",
            isSplit: true, main, overlays: toast(for: ["save": "Saved."]))
    }

    private func rulesForm(_ settings: NameSettings?) -> HTML {
        let mistake = mistake()
        func option(_ field: String, _ words: HTML, _ isSaved: Bool?) -> HTML {
            checkbox(field, "<span>\(words)</span>", mistake.isMade ? form[field] != nil : isSaved == true)
        }
        let words: String? = mistake.isMade ? form["blocked"] : settings?.blockedWords.joined(separator: "\n")
        return """
            <form class="stack" method="post" action="\(home)/names">
              <fieldset class="choices"><legend>Rules</legend>
                \(option("unique", "Names are unique, including look-alikes", settings?.isUnique))
                \(option("metadata", "Show <code>metadata.name</code> of scores as a public name", settings?.isFromMetadata))</fieldset>
              <div class="input\(mistake.mark)"><label for="blocked">Blocked words</label>
                <textarea id="blocked" name="blocked" rows="10" spellcheck="false"\(mistake.state(hint: "blocked-hint"))>\(words ?? "")</textarea>\(mistake.message)
                <p class="hint" id="blocked-hint">One per line. <code>word</code> blocks the whole word, and <code>*word*</code> every name that contains it.</p></div>
              <p class="acts"><button class="button first">Save</button></p></form>
            """
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        let lines = (context.form["blocked"] ?? "").split(whereSeparator: \.isNewline)
        var seen: Set<String> = [""]
        let words = lines.map { $0.split(whereSeparator: \.isWhitespace).joined(separator: " ") }.filter {
            seen.insert($0).inserted
        }
        let names: JSONValue = [
            "unique": .boolean(context.form["unique"] != nil), "blocked_words": .strings(words),
            "from_metadata": .boolean(context.form["metadata"] != nil),
        ]
        _ = try await context.admin.configureProject(context.project.id, by: ["names": names], context.call)
        return .redirect(to: "\(context.home)/names?done=save")
    }
}

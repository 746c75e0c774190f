import ControlPlane
import Events
import HummingbirdCore
import NodeCalls
import PageParts
import ShardModel

/// Searches for a player by the beginning of their name or id.
struct FindPlayerPage: View {
    let state: PageState
    /// What was typed, which is no player's id.
    var name: String?
    var matches: [Profile] = []

    private static let matchCountMax = 50

    var response: Response {
        guard matches.count == 1 else { return .page(render()) }
        return .redirect(to: "\(home)/player?user=\(Form.encoded(text(of: matches[0].user)))")
    }

    func render() -> HTML {
        // A page doesn't show the space that a pasted name brings along.
        let trimmed = query.trimmed("user")
        let hint: HTML? =
            trimmed == name ? nil : trimmed.map { " Your search begins or ends with a space. Try \(link(to: $0))." }
        let isGuest = trimmed.flatMap(GuestLabel.idPrefix(for:)) != nil
        let advice: HTML? =
            isGuest
            ? "<p class=\"also\">To find a guest without a name, search on their leaderboard’s page.</p>" : nil
        let words: HTML =
            (matches.isEmpty && !isGuest ? name : nil).map {
                "<h1 class=\"say\">No results for <strong><bdi>\($0)</bdi></strong></h1><p class=\"also\">No player has this ID or a name that starts with it.\(hint)</p>"
            }
            ?? "<h1 class=\"say\">Find a <strong>player</strong></h1>\(advice)"
        return frame(
            "Find a player", in: nil,
            """
            <header class="field"><div class="wide">\(words)</div></header>
            <div class="wide page"><form class="input joined" action="\(home)/player">
              <label for="who">Name or ID</label><input id="who" name="user" value="\(name ?? "")" required autocomplete="off"><button class="button first">Find</button></form>\(results)</div>
            \(query["done"] == "forget" ? toast("The player’s data has been permanently erased.") : nil)
            """)
    }

    private var results: HTML? {
        if matches.isEmpty { return nil }
        let rows: [HTML] = matches.map { match in
            let user = text(of: match.user)
            return "<tr><th scope=\"row\">\(link(to: user)) <small><bdi>\(user)</bdi></small></th></tr>"
        }
        let more: HTML? =
            matches.count < Self.matchCountMax
            ? nil : "<p class=\"small soft\">Showing the first \(matches.count). Type more to narrow the search.</p>"
        return "<section><h2>Matches</h2><table class=\"list\"><tbody>\(rows)</tbody></table>\(more)</section>"
    }
}

extension FindPlayerPage {
    init(searching name: String, _ context: RequestContext) async throws {
        self.init(state: context.state, name: name)
        guard let prefix = context.query.trimmed("user") else { return }
        // A guest may have taken a name since their label was shown.
        for case let text? in [GuestLabel.idPrefix(for: prefix), prefix] where matches.isEmpty {
            matches = try await context.service.profiles(
                matching: text, in: context.project.id.text, limit: Self.matchCountMax, includesBanned: true)
        }
    }
}

import AdminUseCases
import ControlPlane
import EventHistories
import Leaderboards
import NodeCalls
import PageParts
import ShardModel
import UseCases

/// Explains how to submit a score. In place of Today, it reloads when the first one arrives.
struct FirstScorePage: DashboardPage {
    let state: PageState
    let board: LeaderboardDescription
    let rules: [ReviewRule]
    /// The first playable one of each dimension.
    let levels: [String: String]
    /// The IDs of the leaderboards to choose from.
    let choices: [String]
    let key: Key
    let isWaiting: Bool

    /// The API key in the examples.
    enum Key {
        case publishable(String)
        /// The key from the node's first start, which has all scopes.
        case first(String)
        case placeholder
    }

    static func load(_ context: RequestContext) async throws -> any View {
        var boards = try await context.leaderboards(after: nil, limit: 100).items
        if let id = context.query["leaderboard"] {
            guard LeaderboardDefinition.isID(id.utf8) else { throw AdminProblem.notFound }
            boards.removeAll { $0.key.id == id }
            boards.insert(try await context.service.describe(context.key(id)).value, at: 0)
        }
        return try await load(context, boards: boards, isWaiting: false)
    }

    static func load(
        _ context: RequestContext, boards: [LeaderboardDescription], isWaiting: Bool
    ) async throws -> any View {
        let usable = boards.filter { LeaderboardDefinition.isID($0.key.id.utf8) }
        guard let board = usable.first else { return NewLeaderboardPage(state: context.state, isFirst: true) }
        // They only tune the sample score, so the page works without them.
        let rules = try? await context.actions.reviewQueue.rules(of: board.key)
        var levels: [String: String] = [:]
        for page in try await context.service.levelMenu(of: board, including: BoardSelector(), prefix: nil, seenBy: [])
        {
            levels[page.dimension] = page.rows.first { !$0.level.isRetired }?.level.value
        }
        return Self(
            state: context.state, board: board, rules: rules ?? [], levels: levels,
            choices: usable.map(\.key.id).sorted(),
            key: try await key(for: board.key.id, context), isWaiting: isWaiting)
    }

    private static func key(for board: String, _ context: RequestContext) async throws -> Key {
        let (id, settings) = (context.project.id, context.project.settings)
        let authoritative = KeyGrant(scopes: .write, leaderboards: settings.authoritativeLeaderboards)
        let admitsGuests =
            settings.sessions?.allowsGuests != false && settings.submitSecret == nil
            && !authoritative.includes(leaderboard: board)
        if context.mayChange, admitsGuests,
            let key = try await context.admin.publishableKey(of: id, for: board, context.call)
        {
            return .publishable(key.text)
        }
        guard context.isOperator, let key = context.dashboard.settings.firstKeys[id.text] else { return .placeholder }
        return .first(key)
    }

    private var examples: [Snippets.Example] {
        func snippets(_ key: String) -> Snippets {
            Snippets(board, rules: rules, levels: levels, url: state.publicURL, key: key)
        }
        return switch key {
        case .publishable(let text): snippets(text).forDevices
        case .first(let text): snippets(text).forServers
        case .placeholder: snippets("your key").forServers
        }
    }

    private var advice: HTML {
        let joining: HTML? =
            board.definition.contest.tournament?.needsJoining == true
            ? " A player must <a href=\"/docs/build/tournaments#joining-and-extra-attempts\">join the tournament</a> first."
            : nil
        let secret: HTML =
            "Keep it on your servers. Players’ devices use <a href=\"/docs/reference/sdks#on-a-players-device\">tokens</a>.\(joining)"
        return switch key {
        case .publishable:
            "This <a href=\"/docs/build/guests\">publishable key</a> is safe to ship in your game. The SDK remembers the player on each device."
        case .first: "This key has full access. \(secret)"
        case .placeholder: "Create a key under <a href=\"\(home)/connections\">Connections</a>. \(secret)"
        }
    }

    private var isForDevices: Bool { if case .publishable = key { true } else { false } }

    private var placeholders: HTML {
        let definition = board.definition
        let names = definition.dimensionsOfScores
        let values = names.isEmpty ? "" : " and " + names.joined(separator: ", ")
        let unit = definition.formatter().unitsPerSecond.map {
            " Times are in \($0 == 1 ? "seconds" : "milliseconds")."
        }
        return "<p class=\"small\">Replace the sample score\(values) with your own.\(unit ?? "")</p>"
    }

    private var chooser: HTML? {
        if choices.count < 2 { return nil }
        return """
            <section><form class="stack" action="\(home)/start">\(select("leaderboard", "Leaderboard", choices.map { ($0, $0) }, chosen: board.key.id))
            <p class="acts"><button class="button">Show code</button></p></form></section>
            """
    }

    func render() -> HTML {
        let tabs: [HTML] = examples.enumerated().map { index, example in
            let mark: HTML = index == 0 ? " checked" : ""
            return
                "<input type=\"radio\" name=\"language\" id=\"l\(index)\"\(mark)><label for=\"l\(index)\">\(example.0)</label>"
        }
        let texts: [HTML] = examples.map { name, code in
            "<pre tabindex=\"0\" role=\"group\" aria-label=\"\(name)\"><code>\(code)</code></pre>"
        }
        let title: HTML =
            isWaiting
            ? "No scores yet. <strong>Submit your first score</strong> to get started."
            : "<strong>Submit a score</strong> from your game."
        let waiting: HTML = """
            <p class="waits" role="status" data-pulse="\(home)/pulse">Waiting for your first score. This page updates automatically.</p>
            <noscript><meta http-equiv="refresh" content="5"></noscript>
            """
        return frame(
            isWaiting ? "Today" : "Connect your game", in: isWaiting ? "Today" : nil,
            scripts: isWaiting ? ["wait.js"] : [],
            """
            <header class="field loud"><div class="wide">
              <p class="when">\(Words.day(now))</p>
              <h1 class="say">\(title)</h1>
              <p class="also">The leaderboard <strong>\(boardLabel(board.key.id))</strong> is ready. \(isForDevices ? "Choose your engine and paste the code into your game." : "Choose a language and run the code on your server.")</p>
            </div></header>
            <div class="wide page split">
              <section aria-labelledby="send">
                <h2 id="send" class="unseen">Examples</h2>
                <fieldset class="code"><legend class="unseen">Language</legend>\(tabs)\(texts)</fieldset>
                \(placeholders)<p class="small">\(advice) A web page needs an <a href="\(home)/connections#origins">allowed origin</a>.</p>
                <p class="small">The <a href="/docs/reference/sdks">SDKs</a> can queue scores while a player is offline. You can also <a href="\(home)/leaderboards/\(Form.encoded(board.key.id))/import">import existing scores</a>.</p>
                \(isWaiting ? waiting : nil)
              </section>
              <div class="beside">\(chooser)
              <section><h2>Install an SDK</h2><p>Browsers need no install. See the guides for <a href="/docs/build/godot#set-up">Godot</a> and for <a href="/docs/reference/sdks#install">Unity, Swift and Python</a>.</p>
                <p class="small">URL: <code>\(state.publicURL)</code><br>Project: <code>\(project.id.text)</code></p></section>
              <section><h2>Next steps</h2><ul class="links">
                <li><a href="\(home)/new">Create another leaderboard</a></li>
                <li><a href="\(home)/connections">Create a server key</a></li>
                <li><a href="\(home)/members">Invite a team member</a></li></ul></section></div>
            </div>
            """)
    }
}

import AdminUseCases
import ControlPlane
import Leaderboards
import PageParts
import ShardModel

/// Explains how to submit a score. In place of Today, it reloads when the first one arrives.
struct FirstScorePage: DashboardPage {
    let state: PageState
    let board: LeaderboardDescription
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
        try await load(context, boards: context.leaderboards(after: nil, limit: 100).items, isWaiting: false)
    }

    static func load(
        _ context: RequestContext, boards: [LeaderboardDescription], isWaiting: Bool
    ) async throws -> any View {
        guard let board = boards.first(where: { LeaderboardDefinition.isID($0.key.id.utf8) }) else {
            return NewLeaderboardPage(state: context.state, isFirst: true)
        }
        return Self(
            state: context.state, board: board, key: try await key(for: board.key.id, context), isWaiting: isWaiting)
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
            Snippets(board: board.key.id, board.definition, url: state.publicURL, key: key)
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
            "Keep it on your servers: players’ devices use <a href=\"/docs/reference/sdks#on-a-players-device\">tokens</a>.\(joining)"
        return switch key {
        case .publishable:
            "This <a href=\"/docs/build/guests\">publishable key</a> is safe to ship in your game. Each run signs in a new guest."
        case .first: "This key can do everything. \(secret)"
        case .placeholder: "You get a key under <a href=\"\(home)/connections\">Connections</a>. \(secret)"
        }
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
            ? "Nobody has played yet. <strong>Send your first score</strong>, and this page comes to life."
            : "<strong>Send a score</strong> from your game."
        let waiting: HTML = """
            <p class="waits" role="status" data-pulse="\(home)/pulse">Waiting for your first score. This page will notice.</p>
            <noscript><meta http-equiv="refresh" content="5"></noscript>
            """
        return frame(
            isWaiting ? "Today" : "Connect your game", in: isWaiting ? "Today" : nil,
            scripts: isWaiting ? ["wait.js"] : [],
            """
            <header class="field loud"><div class="wide">
              <p class="when">\(Words.day(now))</p>
              <h1 class="say">\(title)</h1>
              <p class="also">The leaderboard <strong>\(boardLabel(board.key.id))</strong> is ready. Choose a language, and paste the code where your game counts points.</p>
            </div></header>
            <div class="wide page split">
              <section aria-labelledby="send">
                <h2 id="send" class="unseen">Examples</h2>
                <fieldset class="code"><legend class="unseen">Language</legend>\(tabs)\(texts)</fieldset>
                <p class="small">\(advice) A web page needs an <a href="\(home)/connections#origins">allowed origin</a>.</p>
                <p class="small">The <a href="/docs/reference/sdks">SDKs</a> also retry, and keep scores while a player is offline. Scores that you have already can be <a href="\(home)/leaderboards/\(Form.encoded(board.key.id))/import">imported</a>.</p>
                \(isWaiting ? waiting : nil)
              </section>
              <div class="beside"><section><h2>What comes back</h2>
                <p>The player’s place, in the same answer: <code>"rank":1</code>. By then it’s safe on disk.</p></section>
              <section><h2>For an SDK</h2><p>URL: <code>\(state.publicURL)</code><br>Project: <code>\(project.id.text)</code></p>
                <p class="small">See the guides for <a href="/docs/build/godot">Godot</a>, and for <a href="/docs/reference/sdks#sign-in-without-a-backend">Unity, Swift and the web</a>.</p></section>
              <section><h2>Then</h2><ul class="links">
                <li><a href="\(home)/new">Make another leaderboard</a></li>
                <li><a href="\(home)/connections">Make a key for your servers</a></li>
                <li><a href="\(home)/members">Invite a colleague</a></li></ul></section></div>
            </div>
            """)
    }
}

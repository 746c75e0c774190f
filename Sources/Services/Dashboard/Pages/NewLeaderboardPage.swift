import ControlPlane
import HummingbirdCore
import Leaderboards
import NodeCalls
import PageParts
import Sharding

/// The four questions that make a leaderboard.
struct NewBoard: Sendable {
    var id: String?
    var operation: Column.Operator
    var order: Column.Order
    var period: CalendarCycle.Period?

    static let operations: [(name: String, operation: Column.Operator, words: String)] = [
        ("best", .best, "the best score"), ("sum", .sum, "all scores, added up"),
        ("latest", .latest, "the latest score"),
    ]
    static let orders: [(name: String, order: Column.Order, words: String)] = [
        ("desc", .descending, "high scores, as with points"), ("asc", .ascending, "low scores, as with lap times"),
    ]
    static let periods: [(name: String, period: CalendarCycle.Period?, words: String)] = [
        ("", nil, "never"), ("day", .day, "every day"), ("week", .week, "every Monday"),
        ("month", .month, "every month"),
    ]

    init(_ form: Form) {
        id = form["id"]
        operation = Self.operations.first { $0.name == form["operator"] }?.operation ?? .best
        order = Self.orders.first { $0.name == form["order"] }?.order ?? .descending
        period = Self.periods.first { $0.name == form["every"] ?? "" }?.period
    }

    var definition: LeaderboardDefinition {
        let column = Column(name: "score", type: .decimal, order: order, operator: operation)
        let windows = period.map { period in
            let names: [CalendarCycle.Period: String] = [.day: "daily", .week: "weekly", .month: "monthly"]
            return [WindowDefinition(name: names[period] ?? "yearly", schedule: .every(CalendarCycle(period)))]
        }
        return LeaderboardDefinition(columns: [column], windows: windows ?? [])
    }

    /// What some players would have, by the rules that were chosen.
    var example: [(name: String, runs: [Int], score: Int)] {
        let runs = [("ann", [40, 70]), ("bob", [60]), ("cid", [30, 50, 20])]
        let better: (Int, Int) -> Bool = order == .descending ? { $0 > $1 } : { $0 < $1 }
        let scores = runs.map { name, runs in
            let score =
                switch operation {
                case .sum: runs.reduce(0, +)
                case .latest: runs.last!
                default: runs.sorted(by: better)[0]
                }
            return (name: name, runs: runs, score: score)
        }
        return scores.sorted { better($0.score, $1.score) }
    }
}

extension Visit {
    /// How do I begin?
    func firstLeaderboardPage() -> HTML {
        guard mayChange else {
            return frame(
                "Today", in: "Today",
                """
                <header class="field"><div class="wide"><h1 class="say">Nothing here yet.</h1>
                <p class="also">Somebody with the role of a developer can make the first leaderboard.</p>\(otherProjects)</div></header>
                """)
        }
        return newLeaderboardPage(
            "<h1 class=\"say\">Nothing here yet. <strong>Make your first leaderboard</strong>: four questions.</h1>\(otherProjects)"
        )
    }

    /// The dashboard opens on the first project, and the visitor's data may be in another.
    private var otherProjects: HTML? {
        let others = menu.items.filter { $0.id != project?.id }
        if others.isEmpty { return nil }
        var links: [HTML] = others.prefix(5).enumerated().map { index, other in
            "\(index == 0 ? "" : ", ")<a href=\"/p/\(other.id.text)\"><bdi>\(other.name)</bdi></a>"
        }
        if others.count > links.count { links.append(", or <a href=\"/p\">all projects</a>") }
        return
            "<p class=\"also\">This is the project <bdi>\(project?.name ?? "")</bdi>. Your scores may be in another: \(links).</p>"
    }

    func newLeaderboardPage(
        _ heading: HTML = "<h1 class=\"say\"><strong>New leaderboard</strong>: four questions.</h1>"
    ) -> HTML {
        let mistake = mistake()
        let new = NewBoard(mistake.isMade ? mistake.typed : query)
        func choices<Value: Equatable>(
            _ field: String, _ legend: String, _ all: [(String, Value, String)], _ chosen: Value
        ) -> HTML {
            let labels: [HTML] = all.map { name, value, words in
                let mark: HTML = value == chosen ? " checked" : ""
                return "<label><input type=\"radio\" name=\"\(field)\" value=\"\(name)\"\(mark)> \(words)</label>"
            }
            return "<fieldset class=\"choices\"><legend>\(legend)</legend>\(labels)</fieldset>"
        }
        let rows: [HTML] = new.example.enumerated().map { index, player in
            let runs = player.runs.map(String.init).joined(separator: ", ")
            return
                "<tr><td class=\"place\"><span class=\"medal m\(index + 1)\">\(index + 1)</span></td><th scope=\"row\">\(player.name)</th><td class=\"num score\">\(player.score)</td><td class=\"num soft\">\(runs)</td></tr>"
        }
        return frame(
            "New leaderboard", in: "Leaderboards",
            """
            <header class="field"><div class="wide">\(heading)</div></header>
            <div class="wide page split">
              <form method="post" action="\(home)/leaderboards" class="stack" id="new">
                <div class="input\(mistake.mark)">
                  <label for="id">Name, as your game will send it</label>
                  <input id="id" name="id" required maxlength="128" pattern="[A-Za-z0-9_.:\\-]+" title="Letters, digits and the signs _-.: without spaces" placeholder="race" value="\(new.id ?? "")" autocomplete="off"\(mistake.state(hint: "id-hint"))>\(mistake.message)
                  <p class="hint" id="id-hint">Letters, digits and the signs <code>_-.:</code>, without spaces. You can’t change it later.</p>
                </div>
                \(choices("operator", "What counts", NewBoard.operations, new.operation))
                \(choices("order", "What is better", NewBoard.orders, new.order))
                \(choices("every", "A new season starts", NewBoard.periods, new.period))
                <p class="acts"><button class="button first">Create</button>
                <button class="button" formmethod="get" formaction="\(home)/new" formnovalidate data-shows="example">Try it on examples</button></p>
              </form>
              <div class="beside"><section id="example" aria-live="polite"><h2>An example</h2>
                <table class="list tight"><caption class="unseen">Three players by these rules</caption>
                <thead><tr><th scope="col" class="place">Place</th><th scope="col">Player</th><th scope="col" class="num">Score</th><th scope="col" class="num">Sent</th></tr></thead>
                <tbody>\(rows)</tbody></table>
                <p>\(new.definition.inSentences)</p></section></div>
            </div>
            """)
    }

    func createLeaderboard() async throws -> Response {
        guard let project, let id = form["id"], LeaderboardDefinition.isID(Array(id.utf8)) else {
            throw DashboardProblem(422, "A name has 1 to 128 letters, digits and _ - . :")
        }
        _ = try await service.create(key(id), NewBoard(form).definition)
        try await desk.note("leaderboard.create", id, in: project)
        let isFirst = try await service.list(project: project.id.text, after: nil, limit: 2).count == 1
        return dashboard.redirect(to: isFirst ? home : "\(home)/leaderboards/\(Form.encoded(id))")
    }

    // MARK: The first score

    /// How do I send the first score? The page notices by itself when it arrives.
    func firstScorePage(of board: String) async throws -> HTML {
        // It can do everything, so only who may do everything sees it.
        let key = desk.visitor.isOperator ? dashboard.settings.firstKeys[project?.id.text ?? ""] : nil
        let text = key ?? "your key"
        let address = dashboard.settings.address() + "/v1/scores/update"
        let advice: HTML =
            key == nil
            ? "You get a key under <a href=\"\(home)/connections\">Connections</a>." : "This key can do everything."
        let body = "{\"leaderboard\":\"\(board)\",\"user\":\"ann\",\"score\":120}"
        let marked: HTML = "<mark>\(text)</mark>"
        let examples: [(String, HTML)] = [
            (
                "curl",
                """
                curl \(address) \\
                  -H 'X-Api-Key: \(marked)' \\
                  -H 'Content-Type: application/json' \\
                  -d '\(body)'
                """
            ),
            (
                "JavaScript",
                """
                const answer = await fetch('\(address)', {
                  method: 'POST',
                  headers: { 'X-Api-Key': '\(marked)', 'Content-Type': 'application/json' },
                  body: JSON.stringify({ leaderboard: '\(board)', user: 'ann', score: 120 })
                })
                console.log((await answer.json()).rank)
                """
            ),
            (
                "Python",
                """
                import json, urllib.request

                score = {'leaderboard': '\(board)', 'user': 'ann', 'score': 120}
                request = urllib.request.Request('\(address)', json.dumps(score).encode(),
                    {'X-Api-Key': '\(marked)', 'Content-Type': 'application/json'})
                print(json.load(urllib.request.urlopen(request))['rank'])
                """
            ),
            (
                "Swift",
                """
                import Foundation

                var request = URLRequest(url: URL(string: "\(address)")!)
                request.httpMethod = "POST"
                request.allHTTPHeaderFields = ["X-Api-Key": "\(marked)", "Content-Type": "application/json"]
                request.httpBody = Data(#"\(body)"#.utf8)
                let (answer, _) = try await URLSession.shared.data(for: request)
                print(String(decoding: answer, as: UTF8.self))
                """
            ),
            (
                "C#",
                """
                using System.Text;

                var http = new HttpClient();
                http.DefaultRequestHeaders.Add("X-Api-Key", "\(marked)");
                var score = "{\\"leaderboard\\":\\"\(board)\\",\\"user\\":\\"ann\\",\\"score\\":120}";
                var answer = await http.PostAsync("\(address)", new StringContent(score, Encoding.UTF8, "application/json"));
                Console.WriteLine(await answer.Content.ReadAsStringAsync());
                """
            ),
        ]
        let tabs: [HTML] = examples.enumerated().map { index, example in
            let mark: HTML = index == 0 ? " checked" : ""
            return
                "<input type=\"radio\" name=\"language\" id=\"l\(index)\"\(mark)><label for=\"l\(index)\">\(example.0)</label>"
        }
        let texts: [HTML] = examples.map { name, code in
            "<pre tabindex=\"0\" role=\"group\" aria-label=\"\(name)\"><code>\(code)</code></pre>"
        }
        return frame(
            "Today", in: "Today", scripts: ["wait.js"],
            """
            <header class="field loud"><div class="wide">
              <p class="when">\(Words.day(now))</p>
              <h1 class="say">Nobody has played yet. <strong>Send your first score</strong>, and this page comes to life.</h1>
              <p class="also">The leaderboard <strong>\(board)</strong> is ready. Paste this where your game counts points, or into a terminal.</p>
            </div></header>
            <div class="wide page split">
              <section aria-labelledby="send">
                <h2 id="send" class="unseen">Send your first score</h2>
                <fieldset class="code"><legend class="unseen">Language</legend>\(tabs)\(texts)</fieldset>
                <p class="small">\(advice) Keep it on your servers: players’ devices use <a href="/docs/sdks#on-a-players-device">tokens</a>.</p>
                <p class="small">The <a href="/docs/sdks">SDKs</a> also retry, and keep scores while a player is offline. Scores that you have already can be <a href="/docs/guides/importing">imported</a>.</p>
                <p class="waits" role="status" data-pulse="\(home)/pulse">Waiting for your first score. This page will notice.</p>
              </section>
              <div class="beside"><section><h2>What comes back</h2>
                <p>The player’s place, in the same answer: <code>"rank":1</code>. By then it’s safe on disk.</p></section>
              <section><h2>Then</h2><ul class="links">
                <li><a href="\(home)/new">Make another leaderboard</a></li>
                <li><a href="\(home)/connections">Give the game a key of its own</a></li></ul></section></div>
            </div>
            <noscript><meta http-equiv="refresh" content="5"></noscript>
            """)
    }
}

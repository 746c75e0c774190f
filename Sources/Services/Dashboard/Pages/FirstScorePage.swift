import PageParts

/// Explains how to submit the first score, and reloads when it arrives.
struct FirstScorePage: View {
    let state: PageState
    let board: String
    /// The API key for the examples, if the user may see it.
    let key: String?

    func render() -> HTML {
        let text = key ?? "your key"
        let address = state.publicURL + "/v1/scores/update"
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
              <p class="also">The leaderboard <strong>\(boardLabel(board))</strong> is ready. Paste this where your game counts points, or into a terminal.</p>
            </div></header>
            <div class="wide page split">
              <section aria-labelledby="send">
                <h2 id="send" class="unseen">Send your first score</h2>
                <fieldset class="code"><legend class="unseen">Language</legend>\(tabs)\(texts)</fieldset>
                <p class="small">\(advice) Keep it on your servers: players’ devices use <a href="/docs/reference/sdks#on-a-players-device">tokens</a>. A web page also needs an <a href="\(home)/connections#origins">allowed origin</a>.</p>
                <p class="small">The <a href="/docs/reference/sdks">SDKs</a> also retry, and keep scores while a player is offline. Scores that you have already can be <a href="/docs/migrate/import-export">imported</a>.</p>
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

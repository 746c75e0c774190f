import Foundation
import TestSupport
import Testing

extension RealProcess {
    @Suite("Live boards")
    final class LiveBoardTests {
        private let directory: TemporaryDirectory

        init() throws { directory = try TemporaryDirectory() }
        deinit { directory.remove() }

        private func race() throws -> (laureld: Laureld, client: Client) {
            let laureld = try Laureld(data: directory.path + "/data")
            let client = laureld.client()
            try client.createLeaderboard(#"{"id":"race","columns":[{"name":"points","type":"integer"}]}"#)
            try client.submit("race", "ann", 5)
            return (laureld, client)
        }

        @Test("Whoever watches sees each change, and hears when they are passed")
        func changes() throws {
            let (laureld, client) = try race()
            let stream = try EventStream(
                port: laureld.port, "/v1/leaderboards/race/live?user=ann", key: laureld.key)
            let first = try stream.event(containing: "ann")
            #expect(first.hasPrefix(#"{"leaderboard":"race","entries":[{"rank":1,"user":"ann","score":5,"#), "\(first)")
            #expect(try stream.event("me", containing: "ann").contains(#""me":{"rank":1,"#))
            try client.submit("race", "bob", 7)
            #expect(try stream.event(containing: "bob").contains(#"{"rank":1,"user":"bob","#))
            let passed = try stream.event("overtaken", containing: "race")
            #expect(passed == #"{"leaderboard":"race","rank":2,"previous_rank":1}"#)
            // A banned player is gone from every screen.
            #expect(try client.send("PUT", "/v1/leaderboards/race/hidden/bob").status == 204)
            #expect(try !stream.event(containing: #""total":1"#).contains("bob"))
            #expect(try client.send("DELETE", "/v1/leaderboards/race").status == 204)
            #expect(try stream.rest().hasSuffix("retry: 1000\n\n"))
        }

        @Test("Every page that is sent is one that the leaderboard had, and the last one comes")
        func pages() throws {
            let (laureld, client) = try race()
            let stream = try EventStream(
                port: laureld.port, "/v1/leaderboards/race/live?limit=3", key: laureld.key)
            var random = SplitMix64(seed: 20)
            var best = ["ann": (score: 5, order: 0)]
            func ranking() -> String {
                let sorted = best.sorted { ($1.value.score, $0.value.order) < ($0.value.score, $1.value.order) }
                return sorted.prefix(3).map { "\($0.key) \($0.value.score)" }.joined(separator: ", ")
            }
            var had: Set<String> = [ranking()]
            for order in 1...400 {
                let (user, score) = (random.pick(["ann", "bob", "cid", "dan", "eva"]), random.below(1000))
                try client.submit("race", user, score)
                if score > best[user]?.score ?? -1 { best[user] = (score, order) }
                had.insert(ranking())
            }
            // Nothing else changes, so this page is the last.
            try client.submit("race", "zoe", 5000)
            best["zoe"] = (5000, 401)
            had.insert(ranking())
            struct Sent: Decodable { var entries: [Entry] }
            while true {
                let text = try stream.event(containing: "entries")
                let page = try JSONDecoder().decode(Sent.self, from: Data(text.utf8)).entries
                let words = page.map { "\($0.user) \(Int($0.score))" }.joined(separator: ", ")
                #expect(had.contains(words), "\(words)")
                if words.hasPrefix("zoe") { break }
            }
        }

        @Test("A ticket opens one stream, of what its key may see")
        func tickets() throws {
            let (laureld, client) = try race()
            struct Ticket: Decodable { var ticket: String }
            let ticket: Ticket = try client.send("POST", "/v1/live/tickets").decoded()
            let stream = try EventStream(port: laureld.port, "/v1/live?board=race&ticket=\(ticket.ticket)")
            _ = try stream.event(containing: "ann")
            for query in ["ticket=\(ticket.ticket)", "ticket=x", ""] {
                #expect(throws: Failure.self) {
                    try EventStream(port: laureld.port, "/v1/leaderboards/race/live?\(query)")
                }
            }
            // It is good for nothing else.
            let other: Ticket = try client.send("POST", "/v1/live/tickets").decoded()
            let stranger = Client(port: laureld.port, key: "")
            #expect(try stranger.get("/v1/leaderboards/race/top?ticket=\(other.ticket)").status >= 400)
        }

        @Test("A stream ends when its key is revoked, or its public page is taken down")
        func rights() throws {
            let node = try AdminNode(directory)
            let client = node.laureld.client()
            try client.createLeaderboard(#"{"id":"race"}"#)
            try client.submit("race", "ann", 5)
            let key = try node.run("keys", "create", "--project", "default", "--name", "site", "--json").json()
            let page = #"public_boards=[{"slug":"race","leaderboard":"race"}]"#
            #expect(try node.run("settings", "set", "default", page).code == 0)
            let port = node.laureld.port
            let secret = try #require(key["key"] as? String)
            let owned = try EventStream(port: port, "/v1/leaderboards/race/live", key: secret)
            let open = try EventStream(port: port, "/b/race/live")
            for stream in [owned, open] { _ = try stream.event(containing: "ann") }
            #expect(try node.run("keys", "revoke", try #require(key["id"] as? String)).code == 0)
            #expect(try node.run("settings", "set", "default", "public_boards=[]").code == 0)
            for stream in [owned, open] { _ = try stream.rest() }
            let gone = try client.get("/b/race")
            #expect(gone.status == 404 && gone.text.contains(">Leaderboard not found</h1>"))
        }

        @Test("A node that stops lets its watchers go first")
        func stop() throws {
            let (laureld, _) = try race()
            let streams = try (0..<20).map { _ in
                try EventStream(port: laureld.port, "/v1/leaderboards/race/live", key: laureld.key)
            }
            for stream in streams { _ = try stream.event(containing: "ann") }
            #expect(try laureld.stop() == .exited(0))
            // They come back when they were told to, not at once.
            for stream in streams { #expect(try !stream.rest().contains("retry:")) }
        }

        @Test("Events come through nginx as it is installed")
        func proxy() throws {
            let (laureld, client) = try race()
            let port = try freePort()
            let configuration = """
                daemon off; pid \(directory.path)/nginx.pid; error_log stderr;
                events {}
                http {
                  access_log off;
                  client_body_temp_path \(directory.path)/body; proxy_temp_path \(directory.path)/proxy;
                  fastcgi_temp_path \(directory.path)/f; uwsgi_temp_path \(directory.path)/u; scgi_temp_path \(directory.path)/s;
                  server { listen 127.0.0.1:\(port); location / { proxy_pass http://127.0.0.1:\(laureld.port); } }
                }
                """
            let file = directory.path + "/nginx.conf"
            try configuration.write(toFile: file, atomically: true, encoding: .utf8)
            let nginx = try ChildProcess(["/usr/sbin/nginx", "-c", file, "-p", directory.path])
            defer { nginx.signal(SIGTERM) }
            let stream = try eventually("nginx answers") {
                try? EventStream(port: port, "/v1/leaderboards/race/live", key: laureld.key)
            }
            _ = try stream.event(containing: "ann")
            try client.submit("race", "bob", 7)
            // It would never come if nginx collected events.
            _ = try stream.event(containing: "bob")
        }

        @Test("Over TLS, events come with HTTP/2 and HTTP/1.1", arguments: ["--http2", "--http1.1"])
        func secure(version: String) throws {
            let laureld = try SecureLaureld(directory)
            let json = ["-H", "Content-Type: application/json"]
            _ = try laureld.curl("/v1/leaderboards", json + ["-d", #"{"id":"race"}"#])
            _ = try laureld.curl("/v1/scores/update", json + ["-d", #"{"leaderboard":"race","user":"ann","score":1}"#])
            // Nobody waits for curl, which would go on.
            let watching = laureld.command("/v1/leaderboards/race/live", [version, "--no-buffer"])
            let outcome = try ChildProcess.run(
                ["/bin/bash", "-c", #"grep --max-count=1 '^data: ' < <("$@" 2>/dev/null)"#, "watch"] + watching)
            #expect(outcome.text.contains(#""user":"ann""#), "\(outcome.text)")
            #expect(try laureld.stop() == .exited(0))
        }

        @Test("Everybody can see a public page, and it moves in every window", .timeLimit(.minutes(10)))
        func publicPage() throws {
            let node = try AdminNode(directory)
            try node.laureld.client().createLeaderboard(
                #"{"id":"race","columns":[{"name":"points","type":"integer"}],"windows":[{"name":"weekly","every":"week"}]}"#
            )
            let boards = """
                public_boards=[{"slug":"race","leaderboard":"race","title":"The <b>race</b>"},\
                {"slug":"pink","leaderboard":"race","colour":"#ff9ec7","accent":"#ffffff"}]
                """
            #expect(try node.run("settings", "set", "default", boards).code == 0)
            try visit(node.laureld, "public.py", node.laureld.key)
        }

        @Test("A visitor plays the demonstration, and gets their place", .timeLimit(.minutes(10)))
        func demonstration() throws {
            let laureld = try Laureld(data: directory.path + "/data", settings: Laureld.quietSettings + ["demo=on"])
            try visit(laureld, "demo.py")
        }

        /// Looks at a node's pages in a browser.
        private func visit(_ laureld: Laureld, _ program: String, _ arguments: String...) throws {
            let outcome = try ChildProcess.run(
                [Repository.pythonWithClients, program, "http://127.0.0.1:\(laureld.port)"] + arguments,
                directory: Repository.path + "/Tests/LaureldTests/Live", seconds: 4 * patience)
            #expect(outcome.status == .exited(0), "\(outcome.text)")
        }
    }
}

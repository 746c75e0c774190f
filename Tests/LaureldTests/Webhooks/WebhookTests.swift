import Foundation
import Randomness
import TestSupport
import Testing

extension RealProcess {
    @Suite("Webhooks of a real node")
    struct WebhookTests {
        private static let rounds =
            ProcessInfo.processInfo.environment["LAUREL_TORTURE_ROUNDS"].flatMap { Int($0) } ?? 3
        /// The fewest events between two kills. `make torture-webhooks` has 100,000 in all.
        private static let eventCount =
            ProcessInfo.processInfo.environment["LAUREL_TORTURE_EVENTS"].flatMap { Int($0) } ?? 200
        /// On this machine only.
        private static let settings = ["webhook-allow=127.0.0.1"]

        /// Takes requests, verifies them with the libraries that receivers use, and writes down the ids.
        private struct Receiver {
            let process: ChildProcess
            let port: Int
            let list: String

            init(in directory: String, port: Int = 0, secrets: [String]) throws {
                list = directory + "/taken"
                let program = Repository.path + "/Tests/LaureldTests/Webhooks/receiver.py"
                process = try ChildProcess([Repository.pythonWithClients, program, String(port), list] + secrets)
                let line = try #require(process.output.line(containing: "port "), "\(process.output.text)")
                self.port = try #require(Int(line.split(separator: " ")[1]))
            }

            func kill() throws {
                process.signal(SIGKILL)
                try process.wait()
            }

            var byteCount: Int { FileManager.default.contents(atPath: list)?.count ?? 0 }

            /// The ids that came, each with the digests of its bodies.
            func taken() throws -> [String: Set<String>] {
                let text = (try? String(contentsOfFile: list, encoding: .utf8)) ?? ""
                let pairs = text.split(separator: "\n").map { $0.split(separator: " ").map(String.init) }
                return Dictionary(grouping: pairs) { $0[0] }.mapValues { Set($0.map { $0[1] }) }
            }
        }

        /// Makes an endpoint, and returns its id and the file with its secret.
        private func makeEndpoint(
            _ node: AdminNode, _ port: Int, type: String = "leader.changed"
        ) throws -> (id: String, secret: String) {
            let secret = node.directory + "/secret-\(port)-\(type)"
            let made = try node.run(
                "webhooks", "create", "--project", "default", "--url", "http://127.0.0.1:\(port)/", "--type", type,
                "--secret-file", secret)
            #expect(made.code == 0, "\(made)")
            return (try #require(made.field("id")), secret)
        }

        /// Lets so many leaders change, one after another on each of ten leaderboards.
        private func lead(_ client: Client, _ scores: ClosedRange<Int>) throws {
            let lines = scores.map { score in
                #"{"leaderboard":"board\#(score % 10)","user":"user\#(score % 20)","score":\#(score)}"#
            }
            let summary: UploadSummary = try client.upload(lines).decoded()
            #expect(summary.accepted == lines.count)
        }

        private func leaders(_ client: Client) throws -> Set<String> {
            var ids: Set<String> = []
            var feed = EventFeed()
            try feed.read(client)
            for event in feed.events where event.type == "leader.changed" { ids.insert(event.id) }
            return ids
        }

        /// Shows whether missing events wait for a retry, or were lost.
        private func deliveryState(of laureld: Laureld) -> String {
            let program =
                "import sqlite3, sys; print([list(sqlite3.connect(sys.argv[1]).execute(q)) for q in sys.argv[2:]])"
            let queries = [
                "SELECT failing_since FROM history_endpoints",
                "SELECT state, attempts, last_problem, COUNT(*) FROM history_deliveries GROUP BY 1, 2, 3",
            ]
            let command = ["/usr/bin/python3", "-c", program, laureld.dataDirectory + "/history.sqlite"] + queries
            return (try? ChildProcess.run(command).text) ?? "the history can't be read"
        }

        @Test("The libraries of receivers verify ten thousand requests, also while the secret is replaced")
        func verification() async throws {
            try await TemporaryDirectory.with { directory in
                let node = try AdminNode(directory, settings: Self.settings)
                let client = node.laureld.client()
                for board in 0..<10 { try client.createLeaderboard(Client.points("board\(board)")) }
                let port = try freePort()
                let (id, secret) = try makeEndpoint(node, port)
                let first = try Receiver(in: directory.path, port: port, secrets: [secret])
                try lead(client, 1...5000)
                try node.catchUp("feed", "deliveries")
                #expect(try first.taken().count == 5000)
                let newer = directory.path + "/newer"
                let rotated = try node.run(
                    "webhooks", "rotate", id, "--project", "default", "--secret-file", newer)
                #expect(rotated.code == 0 && rotated.field("old secret until") != "-", "\(rotated)")
                // The old secret is still good, for whoever hasn't heard of the new one.
                try lead(client, 5001...7500)
                try node.catchUp("feed", "deliveries")
                #expect(try first.taken().count == 7500)
                #expect(!first.process.output.text.contains("wrong"), "\(first.process.output.text)")
                try first.kill()
                let second = try Receiver(in: directory.path, port: port, secrets: [secret, newer])
                try lead(client, 7501...10_000)
                try node.catchUp("feed", "deliveries")
                // A request on a connection to the first receiver fails, and is repeated later.
                let taken = try eventually("all came", isCostly: true) {
                    let taken = try second.taken()
                    return taken.count >= 10_000 ? taken : nil
                }
                #expect(!second.process.output.text.contains("wrong"), "\(second.process.output.text)")
                #expect(try Set(taken.keys) == leaders(client))
                #expect(taken.values.allSatisfy { $0.count == 1 })
                #expect(try node.laureld.stop() == .exited(0))
                try second.kill()
            }
        }

        @Test("However often receiver and node are killed, each event arrives, always under the same id")
        func kills() async throws {
            try await TemporaryDirectory.with { directory in
                var random = SplitMix64(seed: 21)
                let port = try freePort()
                let node = try AdminNode(directory, settings: Self.settings)
                let client = node.laureld.client()
                for board in 0..<10 { try client.createLeaderboard(Client.points("board\(board)")) }
                let secret = try makeEndpoint(node, port).secret
                var laureld = node.laureld
                var receiver = try Receiver(in: directory.path, port: port, secrets: [secret])
                var last = 0
                // A receiver that is away for five seconds misses two attempts, and the third comes after five minutes.
                var restart = Duration.zero
                for round in 0..<(2 * Self.rounds) {
                    let next = last + Self.eventCount + random.below(1000)
                    try lead(laureld.client(), (last + 1)...next)
                    last = next
                    let before = receiver.byteCount
                    // In the midst of its work, if there is any left.
                    do {
                        try eventually("something comes") {
                            try receiver.byteCount > before || receiver.taken().count == last ? () : nil
                        }
                    } catch {
                        throw Failure(
                            "\(error) in round \(round), with \(try receiver.taken().count) of \(last) taken; the last restart took \(restart)\n"
                                + receiver.process.output.text + laureld.process.output.text)
                    }
                    let killed = ContinuousClock.now
                    defer { restart = killed.duration(to: .now) }
                    if round.isMultiple(of: 2) {
                        try receiver.kill()
                        receiver = try Receiver(in: directory.path, port: port, secrets: [secret])
                    } else {
                        try laureld.kill()
                        laureld = try Laureld(
                            data: laureld.dataDirectory,
                            settings: Laureld.busySettings + Laureld.adminSettings + Self.settings)
                    }
                }
                try laureld.catchUp("feed")
                let expected = try leaders(laureld.client())
                #expect(expected.count >= last)
                var byteCount = 0
                let arrival: Void? = try? eventually("all events came") { () -> Void? in
                    // Reading the list is slow, so it waits until the list stops growing.
                    let before = byteCount
                    byteCount = receiver.byteCount
                    return try byteCount == before && receiver.taken().count >= expected.count ? () : nil
                }
                try #require(arrival != nil, "events are missing: \(deliveryState(of: laureld))")
                #expect(try Set(receiver.taken().keys) == expected)
                #expect(try laureld.stop() == .exited(0))
                try receiver.kill()
            }
        }

        @Test("A suspicious score opens a review, and the game's server hears of it")
        func review() async throws {
            try await TemporaryDirectory.with { directory in
                let node = try AdminNode(directory, settings: Self.settings)
                let (client, port) = (node.laureld.client(), try freePort())
                let secret = try makeEndpoint(node, port, type: "review.opened").secret
                let receiver = try Receiver(in: directory.path, port: port, secrets: [secret])
                try client.createLeaderboard(Client.points("race"))
                let rules = #"{"rules":[{"rule":"beyond","score":1000,"then":"note"}]}"#
                #expect(try client.send("PUT", "/v1/leaderboards/race/rules", body: Array(rules.utf8)).status == 200)
                try client.submit("race", "suspect", 5000)
                // Polls, to show that webhooks are sent by themselves.
                let id = try eventually("it is told") { try receiver.taken().keys.first }
                #expect(id.hasSuffix("_beyond"))
                #expect(try node.laureld.stop() == .exited(0))
                try receiver.kill()
            }
        }

        /// How far the end of a season is when its owner is killed.
        private enum Step: CaseIterable { case ended, told, queued, taken, noted }

        @Test("The owner is killed after each step of a season's end, which arrives under one id with one body")
        func seasonEnd() async throws {
            try await TemporaryDirectory.with { directory in
                var node = try AdminNode(directory, settings: Self.settings)
                let port = try freePort()
                let (id, secret) = try makeEndpoint(node, port, type: "season.closed")
                let receiver = try Receiver(in: directory.path, port: port, secrets: [secret])
                func ends() throws -> [String] {
                    var feed = EventFeed()
                    try feed.read(node.laureld.client())
                    return feed.events.filter { $0.type == "season.closed" }.map(\.id)
                }
                func deliveries(_ state: String) throws -> Int {
                    let list = try node.run("webhooks", "deliveries", id, "--project", "default", "--state", state)
                    return list.output.ranges(of: "season.closed").count
                }
                for (before, step) in Step.allCases.enumerated() {
                    let client = node.laureld.client()
                    try client.createLeaderboard(#"{"id":"\#(step)","windows":[{"name":"weekly","every":"week"}]}"#)
                    try client.submit("\(step)", "ann", 7)
                    // A receiver that doesn't answer keeps the end from getting further.
                    if step != .taken, step != .noted { receiver.process.signal(SIGSTOP) }
                    #expect(try client.post("/v1/leaderboards/\(step)/seasons/end?window=weekly", "").status == 200)
                    switch step {
                    case .ended: break
                    case .told:
                        try node.catchUp("due_work", "feed")
                        #expect(try ends().count > before)
                    case .queued:
                        try eventually("the end is queued", isCostly: true) {
                            try deliveries("waiting") == 1 ? () : nil
                        }
                    case .taken:
                        try eventually("the end is taken") { try receiver.taken().count > before ? () : nil }
                    case .noted:
                        try node.catchUp("due_work", "feed", "deliveries")
                        #expect(try deliveries("delivered") > before)
                    }
                    try node.laureld.kill()
                    receiver.process.signal(SIGCONT)
                    node = try AdminNode(directory, settings: Self.settings)
                    try node.catchUp("due_work", "feed", "deliveries")
                    #expect(try deliveries("delivered") > before)
                }
                let taken = try receiver.taken()
                #expect(try taken.keys.sorted() == ends().sorted() && taken.count == Step.allCases.count)
                #expect(taken.values.allSatisfy { $0.count == 1 })
                #expect(try node.laureld.stop() == .exited(0))
                try receiver.kill()
            }
        }

        @Test("The commands of the guide to rewards print what it says")
        func guide() async throws {
            try await TemporaryDirectory.with { directory in
                let path = "docs/build/rewards.md"
                var steps = try Guide(path: path).steps
                #expect(steps.count == 10)
                let text = try String(contentsOfFile: Repository.path + "/" + path, encoding: .utf8)
                let program = try #require(text.firstMatch(of: /(?ms)^```python\n(.*?)^```$/)).output.1
                let port = String(try freePort())
                try program.replacing("8090", with: port)
                    .write(toFile: directory.path + "/rewards.py", atomically: true, encoding: .utf8)
                let node = try AdminNode(directory, settings: Self.settings)
                let tools = (try builtProduct("laurel") as NSString).deletingLastPathComponent
                // A reader takes a moment between these steps.
                let wait = #"""
                    until python3 -c 'import sqlite3; assert list(sqlite3.connect("game.sqlite").execute("SELECT * FROM rewards"))' 2>/dev/null; do sleep 0.1; done
                    """#
                let end = try #require(steps.firstIndex { $0.commands.contains("seasons/end") })
                steps[end].commands += wait + "\n"
                for index in steps.indices { steps[index].commands.replace("8090", with: port) }
                let start = Guide.Step(
                    commands:
                        "export PATH=\(tools):/usr/bin:$PATH LAUREL_ADMIN=\(node.address) PYTHONPATH=\(Programs.newer)/python\ntrap 'kill %1' EXIT\n",
                    output: nil)
                let outputs = try Guide.run([start] + steps, directory: node.directory, port: node.laureld.port)
                for (output, step) in zip(outputs.dropFirst(), steps) {
                    #expect(Guide.matches(output, step.output ?? ""), "\(step.commands)\nprinted\n\(output)")
                }
                #expect(try node.laureld.stop() == .exited(0))
            }
        }
    }
}

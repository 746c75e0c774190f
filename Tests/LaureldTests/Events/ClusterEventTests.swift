import Foundation
import JetStreamSupport
import NATS
import PostgresSupport
import Randomness
import TestSupport
import Testing

extension RealClusters {
    @Suite("Events of a cluster", .timeLimit(.minutes(30)))
    struct ClusterEventTests {
        /// `LAUREL_TORTURE_ROUNDS` for more.
        private static let rounds =
            ProcessInfo.processInfo.environment["LAUREL_TORTURE_ROUNDS"].flatMap { Int($0) } ?? 4
        private static let boards = (0..<6).map { "race-\($0)" }

        @Test("Owners and the history's database are killed: each score is told once, in order, and none is missing")
        func kills() throws {
            let server = try TestServer()
            defer { server.stop() }
            let url = try server.makeDatabaseURL()
            let cluster = try LaureldCluster(nodes: 3, settings: ["history=\(url)"])
            defer { cluster.stop() }
            for board in Self.boards {
                #expect(
                    try cluster.ask { try $0.post("/v1/leaderboards", Client.points(board)) }.response.status == 201)
            }
            var random = SplitMix64(seed: 18)
            func submit(_ count: Int) throws {
                for _ in 0..<count {
                    let (board, user) = (random.pick(Self.boards), "user\(random.below(5))")
                    let body = #"{"leaderboard":"\#(board)","user":"\#(user)","score":1}"#
                    _ = try cluster.ask(first: random.below(3)) { try $0.post("/v1/scores/update", body) }
                }
            }
            for round in 0..<Self.rounds {
                try submit(20 + random.below(60))
                let victim = random.below(3)
                if round % 3 != 1 { cluster.nodes[victim].kill() }
                if round % 3 != 0 { try server.kill() }
                try submit(20)
                if round % 3 != 0 { try server.start() }
                if round % 3 != 1 { try cluster.add(victim) }
            }
            var feed = EventFeed()
            for board in Self.boards {
                let top = "/v1/leaderboards/\(board)/top?limit=100"
                let page: Page = try cluster.ask { try $0.get(top) }.response.decoded()
                // Each score adds a point, so a user's events must count 1, 2, 3, …
                let expected = Dictionary(
                    uniqueKeysWithValues: page.entries.map { ($0.user, (1...Int($0.score)).map(Double.init)) })
                try eventually("all scores are told") { () -> Void? in
                    // The database may not be back yet.
                    guard (try? feed.read(cluster.nodes[0].client)) != nil else { return nil }
                    return feed.scores(board) == expected ? () : nil
                }
            }
            #expect(Set(feed.events.map(\.id)).count == feed.events.count)
            #expect(feed.events.count { $0.type == "leaderboard.created" } == Self.boards.count)
        }

        @Test("The program of the guide gets each event once from NATS, in order, whoever publishes")
        func stream() async throws {
            let url = try await TestServer.shared.value.makeDatabaseURL()
            let cluster = try LaureldCluster(nodes: 3, settings: ["history=\(url)", "cluster-events-bytes=16777216"])
            defer { cluster.stop() }
            let text = try String(
                contentsOfFile: Repository.path + "/docs/build/events.md", encoding: .utf8)
            let program = try #require(text.firstMatch(of: /(?ms)^```python\n(.*?)^```$/)).output.1
                .replacing("127.0.0.1:4222", with: "127.0.0.1:\(cluster.log.addresses[0].port)")
                .replacing("reader", with: "laurel").replacing("secret", with: "log pass")
                .replacing("lrl.prod.", with: "lrl.test.")
            #expect(try cluster.ask { try $0.post("/v1/leaderboards", Client.points("race")) }.response.status == 201)
            for round in 1...40 {
                let body = #"{"leaderboard":"race","user":"ann","score":1}"#
                #expect(try cluster.ask { try $0.post("/v1/scores/update", body) }.response.status == 200)
                // Another node publishes from then on, or the same one after a start.
                if round.isMultiple(of: 15) {
                    cluster.nodes[round / 15].kill()
                    try cluster.add(round / 15)
                }
            }
            let reader = try ChildProcess(
                ["/usr/bin/python3", "-c", String(program)], environment: ["PYTHONPATH": Programs.newer + "/python"])
            defer { reader.signal(SIGKILL) }
            let page: Page = try cluster.ask { try $0.get("/v1/leaderboards/race/top") }.response.decoded()
            let count = Int(page.entries[0].score)
            let expected = (1...count).map { "score.changed ann \($0)" }
            try eventually("all scores are there") {
                let lines = reader.output.text.split(separator: "\n").map(String.init)
                return lines.count >= count ? () : nil
            }
            let printed: [String] = reader.output.text.split(separator: "\n").map(String.init)
            #expect(printed == expected)
        }

        @Test("A replay is filled, adopted and undone in a cluster whose nodes are killed in turn")
        func replay() async throws {
            let url = try await TestServer.shared.value.makeDatabaseURL()
            let cluster = try LaureldCluster(nodes: 3, settings: ["history=\(url)"])
            defer { cluster.stop() }
            #expect(try cluster.ask { try $0.post("/v1/leaderboards", Client.points("race")) }.response.status == 201)
            var count = 0
            func submit() throws {
                for _ in 0..<20 {
                    count += 1
                    let body = #"{"leaderboard":"race","user":"ann","score":\#(count)}"#
                    let answer = try cluster.ask {
                        try $0.post("/v1/scores/update", body, headers: [("Idempotency-Key", "score-\(count)")])
                    }
                    #expect(answer.response.status == 200)
                }
            }
            try submit()
            let rules = #"{"columns":[{"name":"points","type":"integer","operator":"best"}]}"#
            let begun = try cluster.ask { try $0.post("/v1/leaderboards/race/replays", rules) }.response
            let path = try #require(begun.headers["location"])
            for (victim, (verb, state)) in [("", "ready"), ("adopt", "adopted"), ("undo", "ready")].enumerated() {
                if !verb.isEmpty {
                    #expect(try cluster.ask { try $0.post("\(path)/\(verb)", "") }.response.status == 200)
                }
                cluster.nodes[victim].kill()
                try submit()
                try cluster.add(victim)
                try eventually("the replay is \(state)") {
                    try cluster.ask { try $0.get(path) }.response.text.contains(#""state":"\#(state)""#) ? () : nil
                }
                let page: Page = try cluster.ask { try $0.get("/v1/leaderboards/race/top") }.response.decoded()
                #expect(page.entries.map { Int($0.score) } == [state == "adopted" ? count : count * (count + 1) / 2])
            }
        }

        @Test("A cluster has no history in a file")
        func file() throws {
            let cluster = try LaureldCluster(nodes: 1)
            defer { cluster.stop() }
            #expect(try cluster.nodes[0].client.get("/v1/events").status == 404)
            #expect(try cluster.nodes[0].stop() == .exited(0))
            for setting in ["history=sqlite:\(cluster.data(of: 0))/events.sqlite", "cluster-events-bytes=1048576"] {
                let refusal = try Laureld.refusal(
                    data: cluster.data(of: 0), settings: cluster.settings(of: 0) + [setting],
                    environment: LaureldCluster.environment)
                #expect(refusal?.text.contains("must be in Postgres") == true, "\(setting)")
            }
        }
    }
}

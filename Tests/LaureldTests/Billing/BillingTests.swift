import Foundation
import PostgresSupport
import Randomness
import TestSupport
import Testing

extension RealProcess {
    @Suite("Analytics and billing of a real node")
    struct BillingTests {
        @Test("The commands of the guide to player analytics print what it says", arguments: Databases.allCases)
        func players(databases: Databases) async throws {
            let steps = try Guide(path: "docs/run/analytics.md").steps
            let settings = try await databases.settings()
            try await TemporaryDirectory.with { directory in
                let node = try AdminNode(directory, settings: settings, at: "2026-11-19T12:00:00Z")
                var first = steps[..<2]
                first[1].commands.replace("-d \"$3 days ago\"", with: "-d \"2026-11-19 12:00 UTC $3 days ago\"")
                #expect(try node.surprises(in: first) == [])
                try node.catchUp("feed")
                #expect(try node.sum("scores", of: "analytics", "activity", "default") == 7)
                #expect(try node.surprises(in: steps[2...]) == [])
                #expect(try node.laureld.stop() == .exited(0))
            }
        }

        @Test("The commands of the guide to billing print what it says", arguments: Databases.allCases)
        func charging(databases: Databases) async throws {
            // The last step sends usage to an external billing service.
            let steps = Array(try Guide(path: "docs/operate/billing.md").steps.dropLast())
            try #require(steps.count == 9)
            let settings = try await databases.settings()
            try await TemporaryDirectory.with { directory in
                let parts = [("11-19T12", steps[..<3]), ("11-19T13", steps[3..<6]), ("12-03T12", steps[6...])]
                for (hour, part) in parts {
                    let node = try AdminNode(directory, settings: settings, at: "2026-\(hour):00:00Z")
                    if part.endIndex == steps.endIndex {
                        try node.catchUp("meters")
                        #expect(try node.run("statements", "list", "acme").output.contains("closed"))
                    }
                    #expect(try node.surprises(in: part) == [])
                    #expect(try node.laureld.stop() == .exited(0))
                }
                let read = try ChildProcess.run(["/usr/bin/pdftotext", "-layout", directory.path + "/invoice.pdf", "-"])
                #expect(
                    read.text.hasPrefix("Invoice for November 2026") && read.text.contains("Tromsø"), "\(read.text)")
                #expect(read.text.contains(/Total, before taxes +34\.00/))
            }
        }

        @Test("Statements of 1000 random price tables are those of Python's decimal, and a kill closes none twice")
        func months() async throws {
            try await TemporaryDirectory.with { directory in
                let outcome = try ChildProcess.run(
                    [
                        Repository.python, Repository.path + "/Tests/LaureldTests/Billing/months.py",
                        try Laureld.binary(), directory.path,
                    ],
                    seconds: 4 * patience)
                #expect(outcome.status == .exited(0), "\(outcome.text)")
            }
        }

        @Test("Through kills of the node and of its database, meters and analytics have what a ledger outside counted")
        func ledger() async throws {
            let server = try TestServer()
            defer { server.stop() }
            let url = try server.makeDatabaseURL()
            let settings = ["control=\(url)", "history=\(url)"]
            try await TemporaryDirectory.with { directory in
                var random = SplitMix64(seed: 22)
                var node = try AdminNode(directory, settings: settings)
                try node.laureld.client().createLeaderboard(Client.points("race"))
                #expect(try node.laureld.stop() == .exited(0))
                var (scoreCount, players, unreported) = (0, Set<Int>(), 0)
                for round in 0..<6 {
                    node = try AdminNode(directory, settings: settings)
                    if round % 3 != 0 { try server.kill() }
                    let (client, count) = (node.laureld.client(), 20 + random.below(60))
                    for _ in 0..<count {
                        try client.submit("race", "user\(players.insert(random.below(200)).memberAfterInsert)", 1)
                    }
                    scoreCount += count
                    if round % 3 == 2 {
                        #expect(try node.laureld.stop() == .exited(0))
                    } else {
                        // The requests of the last second may not be in the log.
                        unreported += count
                        try node.laureld.kill()
                    }
                    if round % 3 != 0 { try server.start() }
                }
                node = try AdminNode(directory, settings: settings)
                try node.catchUp("feed", "meters")
                for report in [("usage", "meters"), ("analytics", "activity")] {
                    #expect(try node.sum("scores", of: report.0, report.1, "default") == scoreCount)
                }
                #expect(try node.sum("new", of: "analytics", "players", "default") == players.count)
                let requests = try node.sum("requests", of: "usage", "meters", "default")
                #expect((1 + scoreCount - unreported...1 + scoreCount).contains(requests))
                #expect(try node.sum("requests", of: "usage", "keys", "default") <= requests)
                #expect(try node.laureld.stop() == .exited(0))
            }
        }

        @Test(
            "Beyond a soft limit the game goes on and nothing new is made, unless the tenant wants it stopped",
            arguments: ["--entries", "--requests-per-month"])
        func limits(limit: String) async throws {
            try await TemporaryDirectory.with { directory in
                var node = try AdminNode(directory)
                #expect(try node.run("plans", "set", "unlimited", limit, "5").field("soft") == "yes")
                var client = node.laureld.client()
                try client.createLeaderboard(Client.points("race"))
                for user in 0..<9 { try client.submit("race", "user\(user)", 1) }
                #expect(try node.laureld.stop() == .exited(0))
                node = try AdminNode(directory)
                #expect(try node.sum("requests", of: "usage", "keys", "default") == 10)
                client = node.laureld.client()
                func refusal(_ path: String, _ body: String) throws -> String {
                    try node.catchUp("meters")
                    let answer = try client.post(path, body)
                    #expect(answer.status == 403, "\(answer.text)")
                    return answer.text
                }
                let leaderboard = try refusal("/v1/leaderboards", Client.points("new"))
                #expect(leaderboard.contains("before new leaderboards are refused"))
                let key = try node.run("keys", "create", "--project", "default", "--name", "new")
                #expect(key.code == 1 && key.complaint.contains("Scores are still taken"), "\(key)")
                try client.submit("race", "late", 1)
                #expect(try client.ranking("race").count == 10)
                #expect(try node.run("settings", "set", "default", "stop_at_limits=true").code == 0)
                let score = try refusal("/v1/scores/update", #"{"leaderboard":"race","user":"new","score":1}"#)
                #expect(score.contains("plan_limit"))
                #expect(try node.laureld.stop() == .exited(0))
            }
        }
    }
}

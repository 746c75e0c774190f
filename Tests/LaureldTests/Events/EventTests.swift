import Foundation
import Randomness
import TestSupport
import Testing

extension RealProcess {
    @Suite("Events of a real node")
    struct EventTests {
        /// `LAUREL_TORTURE_ROUNDS` for more.
        private static let rounds =
            ProcessInfo.processInfo.environment["LAUREL_TORTURE_ROUNDS"].flatMap { Int($0) } ?? 10

        @Test("However often a node is killed, each score is told once, in order, and none is missing")
        func kills() async throws {
            try await TemporaryDirectory.with { directory in
                let data = directory.path + "/data"
                var random = SplitMix64(seed: 18)
                var feed = EventFeed()
                let users = (0..<5).map { "user\($0)" }
                for round in 0..<Self.rounds {
                    let laureld = try Laureld(data: data, settings: Laureld.busySettings)
                    let client = laureld.client()
                    if round == 0 { try client.createLeaderboard(Client.points("race")) }
                    for _ in 0..<(20 + random.below(400)) { try client.submit("race", random.pick(users), 1) }
                    // Sometimes everything was told before, sometimes nothing.
                    if random.chance(2) { try feed.read(client) }
                    try laureld.kill()
                }
                let laureld = try Laureld(data: data, settings: Laureld.busySettings + Laureld.adminSettings)
                let client = laureld.client()
                let ranking = try client.ranking("race")
                try laureld.catchUp("feed")
                try feed.read(client)
                // Each score adds a point, so a user's events must count 1, 2, 3, …
                let expected = Dictionary(
                    uniqueKeysWithValues: ranking.map { entry in
                        (entry.user, (1...Int(entry.score)).map(Double.init))
                    })
                #expect(feed.scores("race") == expected)
                #expect(Set(feed.events.map(\.id)).count == feed.events.count)
                #expect(try laureld.stop() == .exited(0))
            }
        }

        @Test("The command prints events, and says how far the history is")
        func command() async throws {
            try await TemporaryDirectory.with { directory in
                let node = try AdminNode(directory)
                let client = node.laureld.client()
                try client.createLeaderboard(Client.points("race"))
                try client.submit("race", "ann", 3)
                let tail = ["feed", "tail", "default", "--since", "2026-01-01T00:00:00Z", "--once"]
                func output(_ more: String...) throws -> String {
                    let outcome = try AdminNode.run(
                        tail + more + ["--admin", node.address], directory: node.directory)
                    #expect(outcome.code == 0, "\(outcome.complaint)")
                    return outcome.output
                }
                try node.catchUp("feed")
                let lines = try output().split(separator: "\n")
                try #require(lines.count == 3)
                #expect(lines.contains { $0.contains("leader.changed") })
                #expect(lines[1].contains("Z  score.changed  race  ann  {\"accepted\":true"))
                let json = try output("--json", "--type", "leader.changed")
                #expect(json.hasPrefix(#"{"data":{"leaderboard":"race","score":3,"user":"ann"},"id":"evt_"#))
                let status = try node.run("feed", "status")
                #expect(status.field("problem") == "-" && status.field("held bytes max") == "8589934592")
                let wrong = try AdminNode.run(
                    tail + ["--type", "score.exploded", "--admin", node.address], directory: node.directory)
                #expect(wrong.code == 1 && wrong.complaint.contains("score.exploded") == false)
                #expect(try node.laureld.stop() == .exited(0))
            }
        }

        @Test(
            "What the history has missed comes back from a backup, with the same ids, but nobody who was erased since")
        func refill() async throws {
            try await TemporaryDirectory.with { directory in
                // A first backup has only the records after a checkpoint, and this one needs all.
                let node = try AdminNode(directory, settings: ["shards=4"])
                let client = node.laureld.client()
                for board in ["race", "cup", "day"] {
                    try client.createLeaderboard(Client.points(board))
                    for user in ["ann", "bob", "ann"] { try client.submit(board, user, 1) }
                }
                func events() throws -> [EventFeed.Event] {
                    var feed = EventFeed()
                    try feed.read(client)
                    return feed.events
                }
                try node.catchUp("feed")
                #expect(try events().count { $0.type == "score.changed" } == 9)
                let history = directory.path + "/laurel-data/history.sqlite"
                func change(_ statements: String...) throws {
                    let script = """
                        import sqlite3, sys
                        base = sqlite3.connect(sys.argv[1], timeout=30)
                        for statement in sys.argv[2:]: base.execute(statement)
                        base.commit()
                        """
                    let outcome = try ChildProcess.run(["python3", "-c", script, history] + statements)
                    #expect(outcome.status == .exited(0), "\(outcome)")
                }
                try change("CREATE TABLE before AS SELECT shard, record FROM history_places WHERE record > 0")
                #expect(try node.run("backup", "backup").code == 0)
                #expect(try client.send("DELETE", "/v1/users/bob").status == 200)
                try node.catchUp("feed")
                let told = try events()
                #expect(told.contains { $0.type == "user.erased" })
                // As if the history's database had been away at first.
                try change(
                    "DELETE FROM history_events_1 WHERE type != 'x'", "DELETE FROM history_tails_1",
                    "INSERT INTO history_gaps SELECT shard, 1, record, 'cut', 0, 0 FROM before")
                #expect(try events().count == 1, "the others are missing")
                for _ in 0..<2 {
                    let refill = try node.run("feed", "refill", "--from", "backup", "--set", "shards=4")
                    #expect(refill.code == 0, "\(refill)")
                    #expect(try events().map(\.id).sorted() == told.map(\.id).sorted(), "all are back")
                }
                #expect(try node.laureld.stop() == .exited(0))
            }
        }

        @Test("A project chooses what is kept, and the history can be off")
        func choices() async throws {
            try await TemporaryDirectory.with { directory in
                let node = try AdminNode(directory)
                let client = node.laureld.client()
                let best = #"{"id":"race","columns":[{"name":"points","type":"integer"}]}"#
                try client.createLeaderboard(best)
                try node.run("settings", "set", "default", "history=all")
                try client.submit("race", "ann", 3)
                try client.submit("race", "ann", 2)
                var feed = EventFeed()
                // Polls, to show that the feed runs by itself.
                try eventually("the lower score is told") {
                    try feed.read(client)
                    return feed.events.contains { $0.type == "score.kept" } ? () : nil
                }
                #expect(try node.laureld.stop() == .exited(0))
                let quiet = try AdminNode(directory, settings: ["history=off"])
                #expect(try quiet.laureld.client().get("/v1/events").status == 404)
                #expect(try quiet.run("feed", "status").code == 4)
                #expect(try quiet.laureld.stop() == .exited(0))
            }
        }
    }
}

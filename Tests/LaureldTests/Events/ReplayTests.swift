import Foundation
import Randomness
import Synchronization
import TestSupport
import Testing

extension RealProcess {
    /// A real node ranks what it has by other rules.
    @Suite("Replays")
    struct ReplayTests {
        private struct Replay: Decodable {
            struct Comparison: Decodable {
                struct Move: Decodable { var user: String }
                var compared: Int
                var moved: Int
                var same: Bool
                var moves: [Move]
            }
            var id: String
            var state: String
            var scores: Int
            var complete: Bool
            var missing: [String]
            var comparison: Comparison?
        }

        private static let path = "/v1/leaderboards/race/replays"
        private static let settings = Laureld.busySettings + Laureld.adminSettings

        private func begin(_ client: Client, _ patch: String) throws -> Replay {
            let answer = try client.post(Self.path, patch)
            #expect(answer.status == 201, "\(answer)")
            return try answer.decoded()
        }

        /// Lets the node catch up. The replay must then be in this state, with at least so many scores.
        private func wait(for state: String, of replay: Replay, scores: Int = 0, _ laureld: Laureld) throws -> Replay {
            try laureld.catchUp("feed", "replays")
            let current: Replay = try laureld.client().get("\(Self.path)/\(replay.id)").decoded()
            try #require(current.state == state && current.scores >= scores, "\(current)")
            return current
        }

        @Test("While scores come in and the node is killed, the same rules give the same ranking")
        func kills() async throws {
            try await TemporaryDirectory.with { directory in
                let data = directory.path + "/data"
                var random = SplitMix64(seed: 21)
                var laureld = try Laureld(data: data, settings: Self.settings)
                try laureld.client().createLeaderboard(Client.points("race"))
                var totals: [String: Int] = [:]
                var count = 0
                func submit(_ number: Int) throws {
                    let client = laureld.client()
                    for _ in 0..<number {
                        let (user, score) = ("user\(random.below(50))", 1 + random.below(9))
                        try client.submit("race", user, score)
                        totals[user, default: 0] += score
                        count += 1
                    }
                }
                try submit(400)
                let replay = try begin(laureld.client(), #"{"until":"2099-01-01T00:00:00Z"}"#)
                for round in 0..<6 {
                    try submit(random.below(60))
                    if round == 2 || round == 4 {
                        _ = try wait(for: round == 2 ? "ready" : "adopted", of: replay, laureld)
                        let verb = round == 2 ? "adopt" : "undo"
                        #expect(try laureld.client().post("\(Self.path)/\(replay.id)/\(verb)", "").status == 200)
                    }
                    try submit(random.below(60))
                    try laureld.kill()
                    laureld = try Laureld(data: data, settings: Self.settings)
                }
                let client = laureld.client()
                let end = try wait(for: "ready", of: replay, laureld)
                let ranking = try client.ranking("race")
                #expect(
                    Dictionary(uniqueKeysWithValues: ranking.map { ($0.user, Int($0.score)) }) == totals,
                    "no score is lost, none counts twice")
                #expect(end.comparison?.same == true, "the draft has all scores")
                #expect(end.comparison?.moved == 0 && end.comparison?.compared == ranking.count)
                #expect(try laureld.stop() == .exited(0))
            }
        }

        @Test("While both change places, every answer is wholly of one or the other")
        func exchange() async throws {
            try await TemporaryDirectory.with { directory in
                var laureld = try Laureld(data: directory.path + "/data", settings: Self.settings)
                var client = laureld.client()
                try client.createLeaderboard(Client.points("race"))
                // By the sum 1, 2, … lead; by the best score the last ones do.
                for user in 1...20 {
                    for _ in 0..<(41 - 2 * user) { try client.submit("race", "user\(user)", user) }
                }
                let sums = try client.ranking("race").map(\.user)
                let columns = #"{"columns":[{"name":"points","type":"integer","operator":"best"}]}"#
                let replay = try begin(client, columns)
                let ready = try wait(for: "ready", of: replay, scores: 400, laureld)
                #expect(ready.comparison?.moves.count == ready.comparison?.moved && ready.comparison?.same == false)
                let bests = (1...20).reversed().map { "user\($0)" }
                let isOver = Atomic(false)
                let seen = Task.detached { [laureld] in
                    var seen: Set<[String]> = []
                    while !isOver.load(ordering: .relaxed) {
                        let reader = laureld.client()
                        for _ in 0..<50 { seen.insert(try reader.ranking("race").map(\.user)) }
                    }
                    return seen
                }
                for state in ["adopted", "ready", "adopted"] {
                    let verb = state == "adopted" ? "adopt" : "undo"
                    #expect(try client.post("\(Self.path)/\(replay.id)/\(verb)", "").status == 200)
                    _ = try wait(for: state, of: replay, laureld)
                    #expect(try client.ranking("race").map(\.user) == (state == "adopted" ? bests : sums))
                }
                isOver.store(true, ordering: .relaxed)
                #expect(try await seen.value.isSubset(of: [sums, bests]))
                // Both rankings are only on disk then.
                #expect(try laureld.stop() == .exited(0))
                laureld = try Laureld(data: directory.path + "/data", settings: Self.settings)
                client = laureld.client()
                #expect(try wait(for: "adopted", of: replay, laureld).comparison?.compared == 20)
                #expect(try client.send("DELETE", "\(Self.path)/\(replay.id)").status == 204)
                #expect(try client.get("\(Self.path)/\(replay.id)").status == 404)
                #expect(try client.ranking("race").map(\.user) == bests)
                #expect(try laureld.stop() == .exited(0))
            }
        }

        @Test("What can't be ranked again is refused, or the replay says why")
        func refusals() async throws {
            try await TemporaryDirectory.with { directory in
                let node = try AdminNode(directory)
                #expect(try node.run("settings", "set", "default", "history=none").code == 0)
                let client = node.laureld.client()
                try client.createLeaderboard(Client.points("race"))
                for (patch, reason) in [
                    (#"{"columns":[{"name":"laps","type":"integer"}]}"#, "Columns keep their number, names and types."),
                    (#"{"without_users":["ann",7]}"#, "without_users[1]"), (#"{"until":"yesterday"}"#, "until"),
                    (#"{"windows":[{"name":"w","every":"week","snapshots":2}]}"#, "Snapshots show how a ranking was"),
                ] {
                    let answer = try client.post(Self.path, patch)
                    #expect(answer.status == 422 && answer.text.contains(reason), "\(answer.text)")
                }
                let replay = try begin(client, #"{"until":"2026-01-01T00:00:00Z"}"#)
                // Polls, to show that replays run by themselves.
                try eventually("the replay says why it can't be") {
                    try client.get("\(Self.path)/\(replay.id)").text.contains("history is none") ? () : nil
                }
                #expect(try client.post("\(Self.path)/\(replay.id)/adopt", "").status == 409)
                #expect(try node.laureld.stop() == .exited(0))
            }
        }
    }
}

import Foundation
import TestSupport
import Testing

extension RealProcess {
    @Suite("The quickstart, on real scores")
    struct QuickstartTests {
        /// What python computes from the file.
        struct Ranking: Decodable {
            struct Place: Decodable {
                var user: String
                var score: Double
            }

            var name: String
            var entries: [Place]

            /// As the board and its season are asked for.
            var board: String { isSeason ? "by-season" : name }
            var query: String { isSeason ? "window=season&season=\(name)" : "" }
            private var isSeason: Bool { Int(name) != nil }

            func entries(_ range: Range<Int>) -> [Entry] {
                range.clamped(to: entries.indices).map {
                    Entry(rank: $0 + 1, user: entries[$0].user, score: entries[$0].score)
                }
            }
        }

        @Test("The guide's commands print what the guide says, and every rank is what python computes")
        func guide() async throws {
            let steps = try Guide().steps
            try #require(steps.count == 3)
            try await TemporaryDirectory.with { directory in
                try FileManager.default.createSymbolicLink(
                    atPath: directory.path + "/docs", withDestinationPath: Repository.path + "/docs")
                let data = directory.path + "/laurel-data"
                var laureld = try Laureld(data: data, settings: [])
                let tools = (try builtProduct("laurel") as NSString).deletingLastPathComponent
                let setup = Guide.Step(commands: "export PATH=\(tools):$PATH LAUREL_HTTP=http://127.0.0.1:8080\n")
                compare(try Guide.run([setup] + steps, directory: directory.path, port: laureld.port), [setup] + steps)
                try uploadSeasons(laureld.client())
                try compare(laureld.client(), with: expected())

                let score = #"{"leaderboard":"by-season","user":"you","score":21.5,"at":"1996-07-01T00:00:00Z"}"#
                let receipt: Receipt = try laureld.client().post("/v1/scores/update", score).decoded()
                #expect(receipt.rank == 14)
                try laureld.kill()
                laureld = try Laureld(data: data, settings: [])
                compare(try Guide.run([steps[2]], directory: directory.path, port: laureld.port), [steps[2]])
                let around = try laureld.client().page("by-season/around/you?window=season&season=1996&radius=1")
                #expect(around.entries.map(\.user) == ["jordami01", "you", "pippesc01"])
                #expect(around.me == Entry(rank: 2, user: "you", score: 21.5))
                #expect(try laureld.stop() == .exited(0))
            }
        }

        /// Ranks the guide's data in two more ways: by each player's best season, and within each season.
        private func uploadSeasons(_ client: Client) throws {
            try client.createLeaderboard(#"{"id":"best-season"}"#)
            try client.createLeaderboard(#"{"id":"by-season","windows":[{"name":"season","every":"year"}]}"#)
            let file = try String(contentsOfFile: Repository.path + "/docs/data/nba-war.csv", encoding: .utf8)
            let rows = try file.split(whereSeparator: \.isNewline).dropFirst().map { row -> String in
                let cells = row.split(separator: ",")
                guard let score = Double(cells[4]) else { throw Failure("no score in \(row)") }
                return #""user":"\#(cells[1])","score":\#(score),"at":"\#(cells[0])-06-30T00:00:00Z""#
            }
            for board in ["best-season", "by-season"] {
                let lines = rows.map { #"{"leaderboard":"\#(board)",\#($0)}"# }
                let headers = [("Idempotency-Key", board)]
                let first: UploadSummary = try client.upload(lines, headers: headers).decoded()
                #expect(first == UploadSummary(accepted: 8021, unchanged: 11138, rejected: 0, skipped: 0))
                let retry: UploadSummary = try client.upload(lines, headers: headers).decoded()
                #expect(retry == UploadSummary(accepted: 0, unchanged: 0, rejected: 0, skipped: 19159))
            }
            let users = #"{"users":["duncati01","jordami01","nobody01"]}"#
            let friends = try client.post("/v1/leaderboards/best-season/ranks", users)
            let page: Page = try friends.decoded()
            #expect(page.entries.map(\.rank) == [11, 1])
            #expect(friends.text.contains(#""not_found":["nobody01"]"#))
        }

        @Test("The first requests of the README are answered as it says")
        func readme() async throws {
            let steps = try Guide(path: "README.md").steps
            #expect(steps.count == 1 && steps.allSatisfy { $0.output != nil })
            try await TemporaryDirectory.with { directory in
                let laureld = try Laureld(data: directory.path + "/laurel-data", settings: [])
                compare(try Guide.run(steps, directory: directory.path, port: laureld.port), steps)
                #expect(try laureld.stop() == .exited(0))
            }
        }

        private func compare(_ outputs: [String], _ steps: some Collection<Guide.Step>) {
            #expect(outputs.count == steps.count)
            for (output, step) in zip(outputs, steps) {
                #expect(Guide.matches(output, step.output ?? ""), "\(step.commands)\nprinted\n\(output)")
            }
        }

        private func expected() throws -> [Ranking] {
            let script = Repository.path + "/Tests/LaureldTests/Quickstart/expected.py"
            let (status, text) = try ChildProcess.run(["python3", script, Repository.path + "/docs/data/nba-war.csv"])
            guard status == .exited(0) else { throw Failure("python: \(text)") }
            return try JSONDecoder().decode([Ranking].self, from: Data(text.utf8))
        }

        private func compare(_ client: Client, with rankings: [Ranking]) throws {
            // Career, best season, all-time by season, and 46 seasons.
            #expect(rankings.count == 49)
            var random = SplitMix64(seed: 1977)
            for ranking in rankings {
                let all = try client.ranking(ranking.board, ranking.query)
                #expect(all.count == ranking.entries.count)
                #expect(differences(all, ranking.entries(0..<all.count)) == [], "\(ranking.name)")
            }
            for ranking in rankings where ranking.query.isEmpty {
                let top = try client.page("\(ranking.board)/top?limit=50").entries
                #expect(differences(top, ranking.entries(0..<50)) == [], "\(ranking.name)")
                let later = try client.page("\(ranking.board)/top?from_rank=4&limit=3").entries
                #expect(differences(later, ranking.entries(3..<6)) == [], "\(ranking.name)")
                for _ in 0..<200 {
                    let index = random.below(ranking.entries.count)
                    let user = ranking.entries[index].user
                    let own = ranking.entries(index..<(index + 1))
                    let rank: Entry = try client.get("/v1/leaderboards/\(ranking.board)/rank/\(user)").decoded()
                    #expect(differences([rank], own) == [], "\(ranking.name)")
                    let radius = random.below(12)
                    let around = try client.page("\(ranking.board)/around/\(user)?radius=\(radius)")
                    let near = ranking.entries((index - radius)..<(index + radius + 1))
                    #expect(differences(around.entries, near) == [], "\(ranking.name) around \(user)")
                    #expect(around.me == own[0])
                }
            }
        }

        /// Places that are not the same to the last bit.
        private func differences(_ entries: [Entry], _ expected: [Entry]) -> [String] {
            let pairs = zip(entries, expected).filter {
                $0.rank != $1.rank || $0.user != $1.user || $0.score.bitPattern != $1.score.bitPattern
            }
            return pairs.map { "\($0), not \($1)" }
                + (entries.count == expected.count ? [] : ["\(entries.count) entries, not \(expected.count)"])
        }

        @Test(
            "Canary: the comparison with the guide sees a difference",
            arguments: [
                ("{\"a\":\"…\",\"b\":1}\n", "{\"a\":\"x y\",\"b\":2}\n"), ("a\n", ""), ("a\n", "a\nb\n"), ("", "a\n"),
            ])
        func canary(expected: String, output: String) {
            #expect(!Guide.matches(output, expected))
            #expect(Guide.matches(expected.replacing("…", with: "12"), expected))
        }
    }
}

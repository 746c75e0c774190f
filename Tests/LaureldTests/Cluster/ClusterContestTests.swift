import TestSupport
import Testing

extension RealClusters {
    @Suite("Contests and atomic submissions in a cluster", .timeLimit(.minutes(10)))
    struct ClusterContests {
        @Test("Through any node, and after one was killed, a score counts everywhere and a reward is claimed once")
        func anyNode() throws {
            let cluster = try LaureldCluster(nodes: 3)
            defer { cluster.stop() }
            let boards = ["cup"] + (0..<7).map { "sum-\($0)" }
            let contest = """
                ,"windows":[{"name":"y","from":"2020-01-01T00:00:00Z","until":"2090-01-01T00:00:00Z"}],\
                "dimensions":["clan"],"groups":[{"dimension":"clan"}],"tournament":{"attempts":12},\
                "rewards":[{"name":"gold","rank":1}]
                """
            for id in boards {
                let definition = #"{"id":"\#(id)","columns":[{"operator":"sum"}]\#(id == "cup" ? contest : "")}"#
                let created = try cluster.ask { try $0.post("/v1/leaderboards", definition) }.response
                try #require([201, 409].contains(created.status), "\(created.text)")
            }
            func ask(_ node: Int, _ method: String, _ target: String, key: String? = nil) throws -> Client.Response {
                let headers = key.map { [("Idempotency-Key", $0)] } ?? []
                return try cluster.ask(first: node) {
                    try $0.send(method, "/v1/leaderboards/" + target, body: nil, headers: headers)
                }.response
            }
            #expect(try ask(1, "PUT", "cup/memberships/ann?group=owls").status == 204)
            let updates = boards.map { #"{"leaderboard":"\#($0)","user":"ann","score":1}"# }.joined(separator: ",")
            for round in 0..<13 {
                if round == 6 { cluster.nodes[0].kill() }
                let answer = try cluster.ask(first: round) {
                    try $0.post(
                        "/v1/scores/atomic", #"{"updates":[\#(updates)]}"#, headers: [("Idempotency-Key", "\(round)")])
                }.response
                #expect(answer.code == (round < 12 ? nil : "no_attempts_left"), "\(answer.text)")
            }
            for target in boards.map({ "\($0)/rank/ann" }) + ["cup/groups/owls"] {
                let answer = try ask(2, "GET", target)
                #expect(answer.text.contains(#""score":12,"#), "\(target): \(answer.text)")
            }
            struct Tournament: Decodable { let season: String }
            let season = try ask(1, "GET", "cup/tournament").decoded(Tournament.self).season
            #expect(try ask(2, "POST", "cup/seasons/end?window=y").status == 200)
            let claim = "cup/rewards/ann/claim?window=y&season=\(season)"
            let first = try eventually("the season is final") {
                let answer = try ask(1, "POST", claim, key: "first")
                return answer.code == "season_not_final" ? nil : answer
            }
            #expect(first.status == 200, "\(first.text)")
            #expect(try ask(2, "POST", claim, key: "first").status == 200)
            #expect(try ask(2, "POST", claim, key: "second").code == "already_claimed")
        }
    }
}

import TestSupport
import Testing

extension RealClusters {
    @Suite("Questions for another node", .timeLimit(.minutes(10)))
    struct ForwardedQuestions {
        @Test("Every node answers searches, and judges the age of a repeated score")
        func everyNode() throws {
            let cluster = try LaureldCluster(nodes: 2)
            defer { cluster.stop() }
            try cluster.makeBoard()
            let score = #"{"leaderboard":"b","user":"u","score":5}"#
            for index in cluster.nodes.indices {
                for (age, status) in [("60", 200), ("90000", 409)] {
                    let headers = [("Idempotency-Key", "k\(age)"), ("Idempotency-Age", age)]
                    #expect(
                        try cluster.ask(first: index) { try $0.post("/v1/scores/update", score, headers: headers) }
                            .response.status == status)
                }
                for search in ["place?score=1", "range?min_score=1", "histogram", "tiers?ranks=1&user=u"] {
                    let answer = try eventually("node \(index) answers \(search)") {
                        let answer = try cluster.nodes[index].client.get("/v1/leaderboards/b/\(search)")
                        return answer.status < 500 ? answer : nil
                    }
                    #expect(answer.text.contains(#""score":5,"#), "\(answer.text)")
                }
            }
        }
    }
}

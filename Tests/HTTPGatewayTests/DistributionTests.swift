import HTTPTypes
import Testing

@testable import HTTPGateway

@Suite struct DistributionTests {
    @Test("A distribution names the score that each share of the best ends with")
    func marks() async throws {
        try await Gateway().run { client in
            try await client.createSum("a")
            let empty = try await client.get("/v1/leaderboards/a/distribution")
            #expect(empty.body.hasPrefix(#"{"marks":[],"total":0,"season":null,"next_reset":null,"position":"#))
            for points in 1...20 { try await client.submit("a", "user-\(points)", "\(points)") }
            let full = try await client.get("/v1/leaderboards/a/distribution")
            #expect(
                full.body.hasPrefix(
                    #"{"marks":[{"percent":1,"rank":1,"score":20},{"percent":5,"rank":1,"score":20},{"percent":10,"rank":2,"score":19},"#
                ))
            #expect(full.body.contains(#"{"percent":100,"rank":20,"score":1}],"total":20,"#))
            #expect(try await client.get("/v1/leaderboards/a/distribution?metadata=true").status == 400)
            #expect(try await client.get("/v1/leaderboards/b/distribution").text("code") == "unknown_leaderboard")
        }
    }
}

import HTTPTypes
import NodeCalls
import Testing

@testable import HTTPGateway

@Suite struct AgeTests {
    @Test("Only a client that accepts old answers gets the age of an answer, rounded up")
    func told() async throws {
        let gateway = Gateway()
        try await gateway.run { client in
            try await client.createSum("a")
            try await client.submit("a", "ann", "1")
            gateway.service.answersAreOld(.milliseconds(12) + .microseconds(1))
            for path in ["top", "rank/ann", "around/ann"] {
                let answer = try await client.get("/v1/leaderboards/a/\(path)?max_age_ms=500&stale_if_error_ms=60000")
                #expect(answer.body.contains(#""age_ms":13"#), "\(answer.body)")
                #expect(answer.headers[.laurelAge] == "13")
                let silent = try await client.get("/v1/leaderboards/a/\(path)")
                #expect(!silent.body.contains("age_ms") && silent.headers[.laurelAge] == nil)
            }
            #expect(gateway.service.lastOptions == ReadOptions())
            _ = try await client.get("/v1/leaderboards/a/top?max_age_ms=500&stale_if_error_ms=60000")
            #expect(
                gateway.service.lastOptions
                    == ReadOptions(ageMax: .milliseconds(500), ageMaxOnError: .milliseconds(60_000)))
        }
    }

    @Test("With at_least, a copy answers only if it has reached that position")
    func ownWrites() async throws {
        let gateway = Gateway()
        try await gateway.run { client in
            try await client.createSum("a")
            try await client.submit("a", "ann", "1")
            gateway.service.answersAreOld(.milliseconds(12))
            let path = "/v1/leaderboards/a/rank/ann?max_age_ms=500&stale_if_error_ms=900"
            let body = try await client.get(path).body
            let reached = try #require(body.firstMatch(of: /"position":"(\d+)"/).flatMap { Int($0.1) })
            #expect(try await client.get("\(path)&at_least=\(reached)").headers[.laurelAge] == "12")
            #expect(try await client.get("\(path)&at_least=\(reached + 1)").status == 200)
            #expect(gateway.service.lastOptions == ReadOptions())
            #expect(try await client.get("\(path)&at_least=now").status == 400)
        }
    }

    @Test("An age is a number of milliseconds, from one to a day", arguments: ["0", "-1", "2s", "", "86400001"])
    func wrong(_ text: String) async throws {
        try await Gateway().run { client in
            for name in ["max_age_ms", "stale_if_error_ms"] {
                let answer = try await client.get("/v1/leaderboards/a/top?\(name)=\(text)")
                #expect(answer.status == 400)
                #expect(answer.body.contains("invalid_parameter") && answer.body.contains(name))
            }
        }
    }
}

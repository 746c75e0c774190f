import AccessSupport
import ControlPlane
import HTTPTypes
import Tenancy
import Testing

@testable import HTTPGateway

/// Headers for the caches between a client and the gateway.
@Suite struct TransportCachingTests {
    @Test("No cache may keep an answer that depends on a key, whatever its outcome")
    func privacy() async throws {
        try await Gateway().run { client in
            try await client.createSum("a")
            try await client.submit("a", "ann", "1")
            var answers: [Gateway.Answer] = []
            for path in [
                "/v1/leaderboards/a/top", "/v1/leaderboards/a/rank/ann", "/v1/leaderboards", "/v1/leaderboards/a",
                "/healthz",
                "/readyz", "/nothing", "/v1/leaderboards/none/top", "/v1/leaderboards/a/top?limit=x",
                "/v1/scores/update",
            ] {
                answers.append(try await client.get(path))
                answers.append(try await client.send(.head, path))
                answers.append(try await client.send(.get, path, addsKey: false))
            }
            answers.append(try await client.post("/v1/scores/update", "{}"))
            answers.append(try await client.post("/v1/scores/update", "{}", headers: [.contentEncoding: "br"]))
            answers.append(try await client.upload(#"{"leaderboard":"a","user":"b","score":1}"#))
            for answer in answers {
                #expect(answer.headers[.cacheControl] == "no-store", "\(answer)")
                let vary = answer.headers[.vary] ?? ""
                for name in ["Authorization", "X-Api-Key", "Laurel-Project"] {
                    #expect(vary.contains(name), "\(answer)")
                }
            }
        }
    }

    @Test("A path with GET also lists HEAD")
    func allowed() async throws {
        try await Gateway().run { client in
            for (method, path, allowed) in [
                (.put, "/healthz", "GET, HEAD"), (.put, "/v1/leaderboards/a", "GET, HEAD, PATCH, DELETE"),
                (.get, "/v1/scores/update", "POST"),
            ] as [(HTTPRequest.Method, String, String)] {
                let answer = try await client.send(method, path)
                #expect(answer.status == 405 && answer.headers[.allow] == allowed)
            }
        }
    }

    @Test("The rate limit's time is the time until one more request, not until all of them")
    func rate() async throws {
        let gateway = Gateway()
        _ = try await gateway.opened()
        try await gateway.access.changeSettings(of: "default") { $0.rate = Rate(requests: 5, seconds: 60, burst: 3) }
        try await gateway.run { client in
            for remaining in [2, 1, 0, 0] {
                let answer = try await client.get("/v1/leaderboards")
                #expect(answer.headers[.rateLimit] == #""project";r=\#(remaining);t=12"#)
            }
            gateway.access.clock.advance(bySeconds: 5)
            #expect(try await client.get("/v1/leaderboards").headers[.rateLimit] == #""project";r=0;t=7"#)
        }
    }
}

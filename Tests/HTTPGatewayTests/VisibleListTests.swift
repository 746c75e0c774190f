import AccessSupport
import ControlPlane
import HTTPTypes
import Synchronization
import Testing

@testable import HTTPGateway

@Suite("The list of leaderboards for a key that is limited to some")
struct VisibleListTests {
    private static let ids = ["a", "ab", "abc", "b"] + (100..<150).map { "m\($0)" } + ["n", "z", "zz"]

    @Test(
        "Its pages have what the patterns match, in order and once",
        arguments: [
            ["a*", "ab", "ab*"], ["z", "m*", "gone", "c*"], ["m12*", "m1*", "a"], ["*"], ["ab", "zz*", "n"],
        ],
        [1, 7, 100])
    func pages(patterns: [String], limit: Int) async throws {
        let gateway = Gateway()
        let key = try await gateway.opened().addKey(2, of: "default", leaderboards: patterns)
        let expected = Self.ids.filter { id in
            patterns.contains { $0.hasSuffix("*") ? id.hasPrefix($0.dropLast()) : id == $0 }
        }
        try await gateway.run { client in
            for id in Self.ids { try await client.createSum(id) }
            var (found, cursor) = ([String](), Optional(""))
            while let more = cursor, found.count <= Self.ids.count {
                let page = try await client.get("/v1/leaderboards?limit=\(limit)\(more)", headers: [.apiKey: key.text])
                found += page.body.matches(of: /"id":"(\w+)"/).map { String($0.1) }
                cursor = page.body.firstMatch(of: /"next":"([^"]+)"/).map { "&cursor=\($0.1)" }
            }
            #expect(found == expected)
        }
    }

    @Test("Other leaderboards cost nothing")
    func cost() async throws {
        let gateway = Gateway()
        let key = try await gateway.opened().addKey(2, of: "default", leaderboards: ["z"])
        try await gateway.run { client in
            for id in Self.ids { try await client.createSum(id) }
            #expect(try await client.get("/v1/leaderboards", headers: [.apiKey: key.text]).body.contains(#""id":"z""#))
            #expect(gateway.service.state.withLock { $0.listCount } == 0)
        }
    }
}

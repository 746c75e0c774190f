import HTTPTypes
import Testing

@testable import HTTPGateway

/// Conditions on a leaderboard (RFC 9110, 13).
@Suite struct EntityTagTests {
    @Test("A leaderboard isn't deleted if its version differs from the expected one")
    func deletion() async throws {
        try await Gateway().run { client in
            try await client.createSum("a")
            let path = "/v1/leaderboards/a"
            for tag in [#""999""#, #"W/"2""#, #""7", "8""#] {
                let answer = try await client.send(.delete, path, headers: [.ifMatch: tag])
                #expect(answer.status == 412)
                #expect(answer.text("code") == "precondition_failed")
            }
            #expect(try await client.send(.delete, path, headers: [.ifMatch: "1"]).status == 400)
            #expect(try await client.get(path).status == 200)
            #expect(try await client.send(.delete, path, headers: [.ifMatch: #""1""#]).status == 204)
            #expect(
                try await client.send(.delete, path, headers: [.ifMatch: "*"]).text("code") == "unknown_leaderboard")
        }
    }

    @Test(
        "A change is made if one of the tags names the current version, weak or not",
        arguments: [#"W/"1""#, #""7", "1""#, "*", #""7" ,W/"1""#])
    func change(tag: String) async throws {
        try await Gateway().run { client in
            try await client.createSum("a")
            let answer = try await client.send(
                .patch, "/v1/leaderboards/a", Array(#"{"tie":"last"}"#.utf8), headers: [.ifMatch: tag])
            #expect(answer.status == 200)
            #expect(answer.headers[.eTag] == #""2""#)
        }
    }

    @Test("The tag of a description changes with its entries, and still names the version")
    func description() async throws {
        try await Gateway().run { client in
            try await client.createSum("a")
            let path = "/v1/leaderboards/a"
            let first = try await client.get(path)
            let tag = first.headers[.eTag]!
            let same = try await client.get(path, headers: [.ifNoneMatch: "\"x\", W/\(tag)"])
            #expect(same.status == 304)
            #expect(same.body == "")
            #expect(same.headers[.eTag] == tag)
            try await client.submit("a", "ann", "1")
            let second = try await client.get(path, headers: [.ifNoneMatch: tag])
            #expect(second.status == 200)
            #expect(second.headers[.eTag] != tag)
            let change = try await client.send(.patch, path, Array(#"{"tie":"last"}"#.utf8), headers: [.ifMatch: tag])
            #expect(change.status == 200)
            #expect(try await client.send(.delete, path, headers: [.ifMatch: tag]).status == 412)
        }
    }
}

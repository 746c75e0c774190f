import HTTPTypes
import Testing

@testable import HTTPGateway

@Suite struct HidingTests {
    @Test("Users are hidden and shown, and listed page by page")
    func list() async throws {
        try await Gateway().run { client in
            try await client.createSum("race")
            for user in ["ann", "bob", "cid"] {
                try await client.submit("race", user, "3")
                #expect(try await client.send(.put, "/v1/leaderboards/race/hidden/\(user)").status == 204)
            }
            let path = "/v1/leaderboards/race/hidden"
            #expect(try await client.get(path).body == #"{"users":["ann","bob","cid"],"next":null}"#)
            let first = try await client.get("\(path)?limit=2")
            #expect(first.body.hasPrefix(#"{"users":["ann","bob"],"next":""#))
            let second = try await client.get("\(path)?limit=2&cursor=\(first.text("next")!)")
            #expect(second.body == #"{"users":["cid"],"next":null}"#)
            #expect(try await client.send(.delete, "\(path)/bob").status == 204)
            #expect(try await client.get(path).body == #"{"users":["ann","cid"],"next":null}"#)
            #expect(try await client.send(.put, "\(path)/dan").text("code") == "unknown_user")
            #expect(try await client.get("\(path)?cursor=x").text("code") == "invalid_cursor")
        }
    }

    @Test("Users are hidden in the whole project")
    func bans() async throws {
        try await Gateway().run { client in
            for user in ["ann", "b%20b"] {
                #expect(try await client.send(.put, "/v1/hidden/\(user)").status == 204)
            }
            #expect(try await client.get("/v1/hidden").body == #"{"users":["ann","b b"],"next":null}"#)
            let first = try await client.get("/v1/hidden?limit=1")
            let second = try await client.get("/v1/hidden?limit=1&cursor=\(first.text("next")!)")
            #expect(second.body == #"{"users":["b b"],"next":null}"#)
            #expect(try await client.send(.delete, "/v1/hidden/ann").status == 204)
            #expect(try await client.get("/v1/hidden").body == #"{"users":["b b"],"next":null}"#)
        }
    }

    @Test("A person is erased from all leaderboards, and it says from how many")
    func erasure() async throws {
        try await Gateway().run { client in
            for board in ["day", "race", "team"] { try await client.createSum(board) }
            for board in ["day", "race"] { try await client.submit(board, "ann", "3") }
            try await client.submit("race", "bob", "2")
            let answer = try await client.send(.delete, "/v1/users/ann")
            #expect(answer.status == 200 && answer.body == #"{"leaderboards":2,"next":null}"#)
            #expect(try await client.get("/v1/leaderboards/race/rank/ann").status == 404)
            #expect(try await client.get("/v1/leaderboards/race/rank/bob").status == 200)
            #expect(try await client.send(.delete, "/v1/users/ann").body == #"{"leaderboards":0,"next":null}"#)
            #expect(try await client.send(.delete, "/v1/users/ann?cursor=x").text("code") == "invalid_cursor")
        }
    }
}

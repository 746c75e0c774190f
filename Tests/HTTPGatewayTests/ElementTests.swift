import HTTPTypes
import Leaderboards
import ShardModel
import Testing

@testable import HTTPGateway

private let ann = #"{"leaderboard":"a","user":"ann","score":1}"#
private let ben = #"{"leaderboard":"a","user":"ben","score":2}"#

/// An error in one submission doesn't affect the others, and null counts as a missing field.
@Suite struct ElementTests {
    private func entered(_ client: Gateway.Client) async throws -> [String] {
        try await client.get("/v1/leaderboards/a/top").body.split(separator: "\"user\":\"").dropFirst().map {
            String($0.prefix { $0 != "\"" })
        }
    }

    @Test(
        "A wrong element of a list gets its own error, and the others are entered",
        arguments: [
            (#"{"leaderboard":"a","user":"cut\ud83d","score":3}"#, "invalid_name", "updates[1].user"),
            (#"{"leaderboard":"a","user":"x\u0007","score":3}"#, "invalid_name", "updates[1].user"),
            (
                #"{"leaderboard":"a","user":"\#(String(repeating: "x", count: 60_000))","score":3}"#, "invalid_name",
                "updates[1].user"
            ),
            (#"{"leaderboard":"a","user":{"name":["x"]},"score":3}"#, "wrong_type", "updates[1].user"),
            (
                #"{"leaderboard":"a","user":"x","score":3,"metadata":{"a":\#(String(repeating: "[", count: 99) + String(repeating: "]", count: 99))}}"#,
                "json_too_deep", "updates[1].metadata"
            ),
            (#"{"leaderboard":"a","user":"x","score":1e999}"#, "number_out_of_range", "updates[1].score"),
            (#"{"leaderboard":"a","user":"x","score":3,"at":"2026-11-23T19:59:34"}"#, "invalid_time", "updates[1].at"),
            (#"{"leaderboard":"a","user":"x","score":3,"\ud83d":1}"#, "unknown_field", "updates[1].\u{FFFD}"),
            (String(repeating: "[", count: 5000) + String(repeating: "]", count: 5000), "wrong_type", "updates[1]"),
            ("null", "wrong_type", "updates[1]"),
        ] as [(String, String, String)])
    func oneOfMany(element: String, code: String, field: String) async throws {
        try await Gateway().run { client in
            try await client.createSum("a")
            let list = try await client.post("/v1/scores/update", #"{"updates":[\#(ann),\#(element),\#(ben)]}"#)
            #expect(list.status == 200)
            #expect(list.text("code") == code)
            #expect(list.text("field") == field)
            #expect(try await entered(client) == ["ben", "ann"])
            let upload = try await client.upload("\(ann)\n\(element)\n\(ben)")
            #expect(upload.body.hasPrefix(#"{"accepted":2,"unchanged":0,"rejected":1,"#))
            #expect(upload.body.contains(#"{"line":2,"code":"\#(code)""#))
        }
    }

    @Test("A body that isn't JSON fails as a whole, with the element and the byte")
    func broken() async throws {
        let gateway = Gateway()
        try await gateway.run { client in
            let answer = try await client.post("/v1/scores/update", #"{"updates":[\#(ann),{"user":"x",}]}"#)
            #expect(answer.status == 400)
            #expect(answer.text("field") == "updates[1]")
            #expect(answer.text("detail") == "updates[1]: There is a comma before the end of the object. (byte 68)")
        }
        #expect(gateway.service.callCount == 0)
    }

    @Test("Null counts as a missing field, in single scores, lists and uploads")
    func nulls() async throws {
        try await Gateway().run { client in
            _ = try await client.post("/v1/leaderboards", #"{"id":"a","dimensions":["country","team"]}"#)
            let nulls = #""at":null,"metadata":null,"dimensions":null,"scores":null"#
            let single = #"{"updates":null,"leaderboard":"a","user":"ann","score":1,\#(nulls)}"#
            #expect(try await client.post("/v1/scores/update", single).status == 200)
            let list =
                #"{"leaderboard":null,"user":null,"updates":[{"leaderboard":"a","user":"ben","score":2,\#(nulls)}],"score":null}"#
            #expect(try await client.post("/v1/scores/update", list).body.contains(#""accepted":true"#))
            let upload =
                #"{"leaderboard":"a","user":"cid","score":null,"scores":[3],"dimensions":{"country":"NO","team":null}}"#
            #expect(try await client.upload(upload).body.hasPrefix(#"{"accepted":1,"#))
            #expect(try await entered(client) == ["cid", "ben", "ann"])
        }
    }

    @Test("Null counts as a missing field in definitions, also in windows")
    func nullsInDefinitions() async throws {
        try await Gateway().run { client in
            let answer = try await client.post(
                "/v1/leaderboards",
                #"""
                {"id":"a","tie":null,"columns":[{"name":null,"type":"integer","min":null}],"dimensions":null,"windows":[
                 {"name":"w","every":"week","cron":null,"from":null,"until":null,"at":null},
                 {"name":"c","every":null,"cron":"0 4 * * 1","count":null,"timezone":null,"grace":null}]}
                """#)
            #expect(answer.status == 201, "\(answer.body)")
            #expect(answer.body.contains(#""columns":[{"name":"score","type":"integer""#))
            #expect(answer.body.contains(#"{"name":"c","cron":"0 4 * * 1","timezone":"UTC","grace":0}"#))
            let unknown = try await client.post("/v1/leaderboards", #"{"id":"b","columns":[{"nmae":null}]}"#)
            #expect(unknown.text("field") == "columns[0].nmae")
            let two = try await client.post("/v1/leaderboards", #"{"id":"b","columns":[{},{"name":"x"}]}"#)
            #expect(two.text("field") == "columns[0].name")
        }
    }

    @Test(
        "Times are accepted in the forms of common libraries",
        arguments: [
            "2026-11-23 19:59:34Z", "2026-11-23t19:59:34z", "2026-11-23T20:59:34+0100", "2026-11-23T20:59:34+01",
            "2026-11-23T19:59:34.0000000000001+00:00", #"2026-11-23T20:59:34\u002B01:00"#,
        ])
    func times(text: String) async throws {
        let gateway = Gateway()
        try await gateway.run { client in
            try await client.createSum("a")
            let body = #"{"leaderboard":"a","user":"ann","score":1,"at":"\#(text)"}"#
            #expect(try await client.post("/v1/scores/update", body).status == 200)
        }
        #expect(gateway.service.submissions[0].at?.description == "2026-11-23T19:59:34Z")
    }

    @Test(
        "The error for a malformed time says what is missing",
        arguments: [
            ("2026-11-23T19:59:34", "has no UTC offset"), ("1764000000", "since 1970"),
            ("23.11.2026 19:59", "'23.11.2026 19:59'"),
        ])
    func wrongTimes(text: String, hint: String) async throws {
        let answer = try await Gateway().run { client in
            try await client.post("/v1/scores/update", #"{"leaderboard":"a","user":"ann","score":1,"at":"\#(text)"}"#)
        }
        #expect(answer.text("code") == "invalid_time")
        #expect(answer.text("detail")?.contains(hint) == true)
    }
}

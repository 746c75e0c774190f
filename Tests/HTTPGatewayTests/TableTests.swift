import Formats
import HTTPTypes
import Testing

@testable import HTTPGateway

/// Uploads in `text/csv`, as spreadsheets save them.
@Suite struct TableTests {
    private func upload(_ client: Gateway.Client, _ text: String, _ query: String = "") async throws -> Gateway.Answer {
        try await client.send(
            .post, "/v1/scores/bulk\(query)", Array(text.utf8), headers: [.contentType: "text/csv; charset=utf-8"])
    }

    private func ranking(_ client: Gateway.Client) async throws -> [String] {
        try await client.get("/v1/leaderboards/a/top?metadata=true").body.matches(
            of: /"user":"([^"]*)","score":([^,]*),/
        ).map { "\($0.1) \($0.2)" }
    }

    @Test(
        "Every separator is recognised, and rows above the names are ignored",
        arguments: [
            "leaderboard,user,score\na,ann,1234.5\na,\"Lee, Bo\",7\n",
            "\u{FEFF}leaderboard;user;score\r\na;ann;1234,5\r\na;\"Lee, Bo\";7\r\n",
            "sep=;\r\nScores of the cup;;\r\n;;\r\nUser;Score;Leaderboard\r\nann;1.234,5;a\r\nLee, Bo;7;a\r\n;;\r\n",
            "leaderboard\tuser\tscore\ra\tann\t1234,5\ra\tLee, Bo\t7\r",
            "LEADERBOARD,USER,SCORE,DIMENSIONS.COUNTRY\na,ann,1234.5,NO\na,\"Lee, Bo\",7,\n",
            "leaderboard,user,score,at,metadata,dimensions.country\na,ann,\"1,234.5\",2026-11-23 19:59:34+01,\"{\"\"x\"\":[1,2]}\",NO\na,\"Lee, Bo\",7,,,\n",
        ])
    func forms(text: String) async throws {
        try await Gateway().run { client in
            _ = try await client.post("/v1/leaderboards", #"{"id":"a","dimensions":["country"]}"#)
            let answer = try await upload(client, text)
            #expect(answer.status == 200)
            #expect(answer.body.hasPrefix(#"{"accepted":2,"#), "\(answer.body)")
            #expect(try await ranking(client) == ["ann 1234.5", "Lee, Bo 7"])
        }
    }

    @Test(
        "Rows with an ambiguous or malformed value are refused, and the others are entered",
        arguments: [
            ("ann;1.234", "'1.234' in column 'score' can mean two things. Add decimal=comma or decimal=point"),
            ("ann;1.23.4", "'1.23.4' in column 'score' isn't a number"),
            (";5", "user: The field is required."), ("ann;5;6", "The row has 3 cells"),
            ("ann;five", "'five' in column 'score' isn't a number"),
        ])
    func refused(row: String, message: String) async throws {
        try await Gateway().run { client in
            try await client.createSum("a")
            let answer = try await upload(client, "user;score\nbob;3\n\(row)\ncid;4\n", "?leaderboard=a")
            #expect(answer.body.hasPrefix(#"{"accepted":2,"unchanged":0,"rejected":1,"#))
            #expect(answer.body.contains(#""lines":4,"errors":[{"line":3,"#))
            #expect(answer.body.contains(message), "\(answer.body)")
        }
    }

    @Test(
        "A number may have its country's separators if they are unambiguous, or if the client names them",
        arguments: [
            ("1.234,5", nil, "1234.5"), ("1,234.5", nil, "1234.5"), ("12,5", nil, "12.5"),
            ("1.234.567", nil, "1234567"),
            ("0,125", nil, "0.125"), ("1\u{A0}234,5", nil, "1234.5"), ("1'234.5", nil, "1234.5"), ("-7", nil, "-7"),
            ("1.234", .comma, "1234"), ("1.234", .point, "1.234"), ("1,234", .point, "1234"),
            ("1,5E+03", nil, "1500"), (".5", nil, "0.5"), ("-,25", nil, "-0.25"),
        ] as [(String, DecimalMark?, String)])
    func numbers(text: String, mark: DecimalMark?, expected: String) async throws {
        try await Gateway().run { client in
            _ = try await client.post("/v1/leaderboards", #"{"id":"a"}"#)
            _ = try await upload(client, "leaderboard;user;score\na;ann;\(text)", mark.map { "?decimal=\($0)" } ?? "")
            #expect(try await ranking(client) == ["ann \(expected)"])
        }
    }

    @Test("Without the names of the columns, or with an unknown one, no row is entered")
    func names() async throws {
        try await Gateway().run { client in
            try await client.createSum("a")
            let none = try await upload(client, "a,ann,5\na,bob,6\n")
            #expect(none.body.hasPrefix(#"{"accepted":0,"unchanged":0,"rejected":1,"#))
            #expect(none.body.contains("No row has the names of the columns."))
            let unknown = try await upload(client, "leaderboard,user,score,remarks\na,ann,5,x\na,bob,6,y\n")
            #expect(unknown.body.hasPrefix(#"{"accepted":0,"unchanged":0,"rejected":3,"#))
            #expect(unknown.body.contains(#"remarks: There is no column of this name."#))
            for query in ["?from_line=3", "?decimal=dot"] {
                #expect(try await upload(client, "user,score\n", query).text("code") == "invalid_parameter")
            }
            #expect(try await client.upload("", path: "/v1/scores/bulk?leaderboard=a").text("field") == "leaderboard")
        }
    }
}

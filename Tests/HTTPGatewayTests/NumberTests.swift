import HTTPTypes
import Testing

@testable import HTTPGateway

/// Numbers as languages and people write them, into both kinds of columns.
@Suite struct NumberTests {
    private func enter(_ client: Gateway.Client, _ board: String, _ score: String) async throws -> Gateway.Answer {
        try await client.post("/v1/scores/update", #"{"leaderboard":"\#(board)","user":"ann","score":\#(score)}"#)
    }

    private func answered(_ answer: Gateway.Answer) -> String? {
        answer.body.firstMatch(of: /"score":([^,]+),/).map { String($0.1) }
    }

    @Test(
        "A decimal column accepts whole numbers of any size, as the nearest double",
        arguments: [
            ("49157441646811260", 49_157_441_646_811_260.0), ("7292923196043175000", 7.292923196043175e18),
            ("654158062941473700000", 6.541580629414737e20), ("9007199254740993", 0x1p53), ("12e2", 1200),
            ("-9223372036854775809", -0x1p63), ("1e300", 1e300), (#""18.50""#, 18.5),
            (#""654158062941473700000""#, 6.541580629414737e20),
            (#""\u002B5""#, 5), ("1" + String(repeating: "0", count: 300), 1e300),
        ] as [(String, Double)])
    func decimals(text: String, value: Double) async throws {
        try await Gateway().run { client in
            _ = try await client.post(
                "/v1/leaderboards", #"{"id":"d","columns":[{"operator":"latest"}]}"#)
            let answer = try await enter(client, "d", text)
            #expect(answer.status == 200, "\(answer.body)")
            #expect(answered(answer).flatMap { Double($0) } == value)
        }
    }

    @Test(
        "An integer column is exact, whatever the spelling",
        arguments: [
            ("5.0", "5"), ("5e0", "5"), ("12e2", "1200"), ("9223372036854775807", "9223372036854775807"),
            ("9223372036854775807.0", "9223372036854775807"), ("-9.223372036854775808E18", "-9223372036854775808"),
            ("9007199254740993.0", "9007199254740993"), (#""9007199254740993""#, "9007199254740993"),
            (#""1e3""#, "1000"),
        ])
    func integers(text: String, value: String) async throws {
        try await Gateway().run { client in
            try await client.createSum("i")
            #expect(answered(try await enter(client, "i", text)) == value)
        }
    }

    @Test(
        "What an integer column can't hold exactly is refused and never rounded",
        arguments: [
            ("9223372036854775808", "number_out_of_range"), ("-1e19", "number_out_of_range"),
            (#""9223372036854775808""#, "number_out_of_range"), ("0.5", "score_type"),
            ("0.99999999999999999999", "score_type"), ("1e-400", "score_type"), (#""1.5""#, "score_type"),
        ])
    func refused(text: String, code: String) async throws {
        try await Gateway().run { client in
            try await client.createSum("i")
            let answer = try await enter(client, "i", text)
            #expect(answer.status == 422)
            #expect(answer.text("code") == code)
            #expect(answer.text("detail")?.contains("9223372036854775807") == true)
        }
    }

    @Test("Bounds are numbers like scores, and stay when another field changes")
    func bounds() async throws {
        try await Gateway().run { client in
            let created = try await client.post(
                "/v1/leaderboards",
                #"{"id":"b","columns":[{"min":"-9007199254740993","max":654158062941473700000}]}"#)
            #expect(created.status == 201, "\(created.body)")
            #expect(try await enter(client, "b", "1e21").text("code") == "score_out_of_bounds")
            #expect(try await enter(client, "b", "654158062941473700000").status == 200)
            let changed = try await client.send(.patch, "/v1/leaderboards/b", Array(#"{"dimensions":["x"]}"#.utf8))
            #expect(changed.status == 200, "\(changed.body)")
            for (bound, field) in [
                (#""min":0.5"#, "columns[0].min"), (#""max":1e19"#, "columns[0].max"),
                (#""max":"x""#, "columns[0].max"),
            ] {
                let answer = try await client.post(
                    "/v1/leaderboards", #"{"id":"c","columns":[{"type":"integer",\#(bound)}]}"#)
                #expect(answer.text("field") == field)
            }
            let exact = try await client.post(
                "/v1/leaderboards", #"{"id":"c","columns":[{"type":"integer","max":"9223372036854775807"}]}"#)
            #expect(
                exact.body.contains(
                    #""name":"score","type":"integer","order":"desc","operator":"best","min":null,"max":9223372036854775807"#
                ))
        }
    }
}

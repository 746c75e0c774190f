import Formats
import Foundation
import HTTPTypes
import Testing

@testable import HTTPGateway

/// Sorted sets that were made over the Redis protocol, where keys, members and scores may be more than HTTP would
/// enter.
@Suite struct PlainSetTests {
    /// An answer, as a typical client decodes it.
    private struct Answer: Decodable {
        struct Entry: Decodable {
            var user: String
            var rank: Int
        }
        var entries: [Entry]?
        var me: Entry?
        var user: String?
        var not_found: [String]?
    }

    private func read(_ answer: Gateway.Answer) throws -> Answer {
        try JSONDecoder().decode(Answer.self, from: Data(answer.body.utf8))
    }

    private func inPath(_ text: String) -> String {
        text.addingPercentEncoding(withAllowedCharacters: .alphanumerics)!
    }

    private func inJSON(_ text: String) throws -> String {
        String(decoding: try JSONEncoder().encode(text), as: UTF8.self)
    }

    @Test(
        "A member with any bytes can be read as JSON, and found again by that text",
        arguments: [
            [0xFF], Array("caf".utf8) + [0xE9], [0x00, 0x01, 0x02, 0xD2], Array("a\u{1A}e9".utf8), [0x1A], [0xC3],
            Array("tab\there\n".utf8), [0xED, 0xA0, 0xBD], Array("José".utf8) + [0x80],
            Array(repeating: 0xFE, count: 255),
        ] as [[UInt8]])
    func anyMember(member: [UInt8]) async throws {
        let gateway = Gateway()
        gateway.service.addSet("s", [(Array("first".utf8), 1), (member, 2)])
        try await gateway.run { client in
            let name = try await read(client.get("/v1/leaderboards/s/top")).entries![1].user
            #expect(UserName.decoded(Array(name.utf8)) == member)
            #expect(try await read(client.get("/v1/leaderboards/s/rank/\(inPath(name))")).user == name)
            #expect(try await read(client.get("/v1/leaderboards/s/around/\(inPath(name))")).me?.rank == 2)
            #expect(try await read(client.get("/v1/leaderboards/s/top?limit=1&user=\(inPath(name))")).me?.user == name)
            let ranks = try await client.post("/v1/leaderboards/s/ranks", #"{"users":[\#(inJSON(name)),"x"]}"#)
            #expect(try read(ranks).entries?.map(\.user) == [name])
            #expect(try await client.send(.delete, "/v1/leaderboards/s/entries/\(inPath(name))").status == 204)
            let gone = try await client.post("/v1/leaderboards/s/ranks", #"{"users":[\#(inJSON(name))]}"#)
            #expect(try read(gone).not_found == [name])
        }
    }

    @Test("A score can be entered for a member whose name isn't text, by an update and by an upload")
    func entering() async throws {
        let gateway = Gateway()
        gateway.service.addSet("s", [([0xFF], 1)])
        try await gateway.run { client in
            let submission = #"{"leaderboard":"s","user":"\u001aff","score":7}"#
            let single = try await client.post("/v1/scores/update", submission)
            #expect(single.body.hasPrefix(#"{"leaderboard":"s","user":"\u001aff","accepted":true,"score":7,"#))
            #expect(try await client.upload(submission).body.hasPrefix(#"{"accepted":0,"unchanged":1,"#))
        }
        #expect(gateway.service.members(of: "s") == [[0xFF]])
    }

    @Test("Infinite scores are strings that can be sent back")
    func infinities() async throws {
        let gateway = Gateway()
        gateway.service.addSet(
            "s", [(Array("last".utf8), -.infinity), (Array("ann".utf8), 5), (Array("top".utf8), .infinity)])
        try await gateway.run { client in
            let top = try await client.get("/v1/leaderboards/s/top")
            #expect(top.body.contains(#"{"rank":1,"user":"last","score":"-Infinity","updated_at":null}"#))
            #expect(top.body.contains(#"{"rank":3,"user":"top","score":"Infinity","updated_at":null}"#))
            _ = try read(top)
            let update = try await client.post("/v1/scores/update", #"{"leaderboard":"s","user":"last","score":1}"#)
            #expect(update.body.contains(#""score":1,"previous_score":"-Infinity""#))
            let back = try await client.post(
                "/v1/scores/update", #"{"leaderboard":"s","user":"last","score":"-Infinity"}"#)
            #expect(back.body.contains(#""score":"-Infinity","previous_score":1"#))
            // A leaderboard's scores are finite.
            try await client.createSum("a")
            let refused = try await client.post("/v1/scores/update", #"{"leaderboard":"a","user":"b","score":"inf"}"#)
            #expect(refused.text("code") == "score_type")
        }
    }

    @Test(
        "A set of any key is read",
        arguments: ["{tag}:daily", "a b/c?d#e%", "ключ", "..", "a+b", String(repeating: "k", count: 512), "\n"])
    func anyKey(key: String) async throws {
        let gateway = Gateway()
        gateway.service.addSet(key, [(Array("ann".utf8), 1), (Array("bob".utf8), 2)])
        gateway.service.addSet("~~", [(Array("other".utf8), 1)])
        try await gateway.run { client in
            let path = "/v1/leaderboards/\(inPath(key))"
            #expect(try await read(client.get("\(path)/rank/ann")).user == "ann")
            #expect(try await client.get(path).status == 200)
            let next = try await client.get("\(path)/top?limit=1").text("next")
            #expect(next != nil)
            // The list continues after it.
            let list = try await client.get("/v1/leaderboards?limit=1")
            if let next = list.text("next") {
                #expect(try await client.get("/v1/leaderboards?limit=1&cursor=\(next)").status == 200)
            }
        }
    }

    @Test("A set is read in both orders, page by page, with the ranks of that order")
    func order() async throws {
        let gateway = Gateway()
        gateway.service.addSet("s", (1...7).map { (Array("u\($0)".utf8), Double($0)) })
        try await gateway.run { client in
            let users = { (answer: Gateway.Answer) in
                try read(answer).entries!.map { "\($0.rank) \($0.user)" }
            }
            let path = "/v1/leaderboards/s"
            #expect(try await users(client.get("\(path)/top?limit=2")) == ["1 u1", "2 u2"])
            #expect(try await users(client.get("\(path)/top?limit=2&order=asc")) == ["1 u1", "2 u2"])
            let first = try await client.get("\(path)/top?limit=3&order=desc&user=u1")
            #expect(try users(first) == ["1 u7", "2 u6", "3 u5"])
            #expect(try read(first).me?.rank == 7)
            let second = try await client.get("\(path)/top?limit=3&order=desc&cursor=\(first.text("next")!)")
            #expect(try users(second) == ["4 u4", "5 u3", "6 u2"])
            let third = try await client.get("\(path)/top?limit=3&order=desc&cursor=\(second.text("next")!)")
            #expect(try users(third) == ["7 u1"])
            #expect(third.text("next") == nil)
            let back = try await client.get("\(path)/top?limit=3&order=desc&cursor=\(third.text("prev")!)")
            #expect(try users(back) == ["4 u4", "5 u3", "6 u2"])
            // A cursor belongs to its order.
            #expect(try await client.get("\(path)/top?cursor=\(first.text("next")!)").text("code") == "invalid_cursor")
            #expect(try await users(client.get("\(path)/top?limit=3&order=desc&from_rank=100")) == [])
            #expect(try await users(client.get("\(path)/around/u6?order=desc&radius=1")) == ["1 u7", "2 u6", "3 u5"])
            let rank = try await client.get("\(path)/rank/u7?order=desc")
            #expect(rank.body.hasPrefix(#"{"rank":1,"user":"u7","#))
            #expect(rank.body.contains(#""percentile":100,"#))
            let ranks = try await client.post("\(path)/ranks?order=desc", #"{"users":["u2"]}"#)
            #expect(try users(ranks) == ["6 u2"])
        }
    }

    @Test("A leaderboard has the order of its definition and no other")
    func leaderboard() async throws {
        try await Gateway().run { client in
            try await client.createSum("a")
            #expect(try await client.get("/v1/leaderboards/a/top?order=desc").status == 200)
            #expect(try await client.get("/v1/leaderboards/a/top?order=asc").text("field") == "order")
            #expect(try await client.get("/v1/leaderboards/a/top?order=up").text("field") == "order")
        }
    }

    @Test("The error for a leaderboard with the name of a plain sorted set says what to do")
    func nameTaken() async throws {
        let gateway = Gateway()
        gateway.service.addSet("s", [(Array("ann".utf8), 1)])
        try await gateway.run { client in
            let answer = try await client.post("/v1/leaderboards", #"{"id":"s"}"#)
            #expect(answer.status == 409)
            #expect(answer.text("code") == "leaderboard_exists")
            #expect(answer.text("detail")?.contains("plain sorted set") == true)
            #expect(try await client.send(.delete, "/v1/leaderboards/s").status == 204)
            #expect(try await client.post("/v1/leaderboards", #"{"id":"s"}"#).status == 201)
            #expect(try await client.post("/v1/leaderboards", #"{"id":"s"}"#).text("detail")?.contains("set") == false)
        }
    }
}

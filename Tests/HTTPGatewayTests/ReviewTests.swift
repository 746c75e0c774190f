import EventHistories
import Events
import HTTPTypes
import InMemoryPorts
import Leaderboards
import ShardModel
import Synchronization
import Testing

@testable import HTTPGateway
@testable import NodeCalls

@Suite struct ReviewTests {
    private let key = LeaderboardKey(project: "default", id: "race")

    private func review(_ user: String, _ rule: ReviewRule) -> Review {
        let finding = ScoreJudge.Finding(
            event: "evt_1_1_0_c0_0000000\(user.utf8.count)", user: user, at: FakeService.now, rule: rule,
            reason: "990 is beyond 500.", score: "990")
        return Review(finding, on: key)
    }

    @Test("Rules are set, shown and refused with reasons")
    func rules() async throws {
        try await Gateway().run { client in
            try await client.createSum("race")
            let path = "/v1/leaderboards/race/rules"
            let rules =
                #"{"rules":[{"rule":"pace","scores":30,"seconds":10,"then":"hide"},{"rule":"jump","factor":2.5,"then":"note"}]}"#
            #expect(try await client.send(.put, path, Array(rules.utf8)).body == rules)
            #expect(try await client.get(path).body == rules)
            for (wrong, problem) in [
                (#"{"rules":[{"rule":"jump"}]}"#, "rules[0].factor"),
                (#"{"rules":[{"rule":"jump","factor":1}]}"#, "It must be above 1."),
                (#"{"rules":[{"rule":"guess"}]}"#, "It must be one of beyond, jump, pace, outlier."),
                (#"{"rules":[{"rule":"beyond","score":1,"factor":2}]}"#, "rules[0].factor"),
                (#"{"rules":[{"rule":"beyond","score":1},{"rule":"beyond","score":2}]}"#, "one rule of each kind"),
                (#"{"rules":[{"rule":"pace","scores":1.5}]}"#, "whole number"), ("{}", "The field is required."),
            ] {
                let answer = try await client.send(.put, path, Array(wrong.utf8))
                #expect(answer.status == 422 && answer.body.contains(problem), "\(answer.body)")
            }
            #expect(try await client.get("/v1/leaderboards/none/rules").status == 404)
        }
    }

    @Test("A plain sorted set gets no rules, since they would never find anything")
    func plainSet() async throws {
        let gateway = Gateway()
        gateway.service.addSet("set", [(Array("ann".utf8), 1)])
        try await gateway.run { client in
            let (path, rules) = ("/v1/leaderboards/set/rules", #"{"rules":[{"rule":"beyond","score":1}]}"#)
            let set = try await client.send(.put, path, Array(rules.utf8))
            #expect(set.status == 422 && set.body.contains("it has no events"), "\(set.body)")
            #expect(try await client.post(path + "/try", rules).status == 422)
            #expect(try await client.send(.put, path, Array(#"{"rules":[]}"#.utf8)).status == 200)
        }
    }

    @Test("A review is kept, reopened and hidden, and the player follows")
    func decisions() async throws {
        let history = InMemoryHistory()
        try await history.setReviewRules([ReviewRule(.beyond, 500)], of: key)
        let reviews = [review("ann", ReviewRule(.beyond, 500, .hide)), review("bobby", ReviewRule(.jump, 2))]
        try history.add(reviews)
        var gateway = Gateway()
        gateway.configuration.history = history
        let service = gateway.service
        try await gateway.run { client in
            try await client.createSum("race")
            for user in ["ann", "bobby"] { try await client.submit("race", user, "990") }
            func decide(_ decision: String, _ id: String) async throws -> Gateway.Answer {
                try await client.post("/v1/reviews/\(id)", #"{"decision":"\#(decision)","note":"seen"}"#)
            }
            let all = try await client.get("/v1/reviews?state=open").body
            #expect(
                all.contains(#""user":"bobby""#) && all.contains(#""hidden":true"#) && all.hasSuffix(#""next":null}"#))
            let page = try await client.get("/v1/reviews?limit=1")
            let next = try await client.get("/v1/reviews?limit=1&cursor=\(page.text("next")!)")
            #expect(page.text("user") == "bobby" && next.text("user") == "ann")

            let id = reviews[1].id
            #expect(try await decide("hide", id).text("state") == "hidden")
            #expect(try service.hidden(in: key) == ["bobby"])
            #expect(try await decide("reopen", id).text("state") == "open")
            #expect(try service.hidden(in: key) == [])
            // The rule has hidden her, and a person takes that back.
            let kept = try await decide("keep", reviews[0].id)
            #expect(kept.text("state") == "kept" && kept.text("note") == "seen" && kept.text("decided_by") != nil)
            #expect(try await client.get("/v1/reviews?state=kept").text("user") == "ann")
            #expect(try await decide("burn", id).status == 422)
            #expect(try await decide("keep", "evt_9.jump").text("code") == "unknown_review")
            #expect(try await client.get("/v1/reviews?state=lost").text("code") == "invalid_parameter")
        }
    }
}

extension FakeService {
    fileprivate func hidden(in key: LeaderboardKey) throws -> [String] {
        let question = HiddenAmongQuestion(key: key, options: ReadOptions(), users: UserNames([Array("bobby".utf8)]))
        return try answerFromShard(question).value.names.map { String(decoding: $0, as: UTF8.self) }
    }
}

import Events
import Leaderboards
import ShardModel
import Testing

struct ScoreJudgeTests {
    private func event(_ score: Int, last: Int? = nil, user: String = "ann", second: Int = 0) -> EventDocument {
        let details = #""accepted":true,"score":\#(score),"previous_score":\#(last.map(String.init) ?? "null")"#
        return EventDocument(
            id: "evt_\(second)", type: .scoreChanged, at: Timestamp(seconds: 1_800_000_000 + Int64(second)),
            leaderboard: "race", user: user, details: details)
    }

    private func column(_ order: Column.Order = .descending) -> Column {
        Column(name: "points", type: .integer, order: order, operator: .best)
    }

    private func reasons(
        _ rule: ReviewRule, isAscending: Bool = false, tenth: Double? = nil, _ events: EventDocument...
    )
        -> [String]
    {
        var judge = ScoreJudge([rule], column: column(isAscending ? .ascending : .descending))
        judge.bestTenth = tenth
        return events.flatMap { judge.findings(in: $0).map(\.reason) }
    }

    @Test func `A score beyond a value is found, whichever end is the better one`() {
        let rule = ReviewRule(.beyond, 500)
        #expect(reasons(rule, event(501), event(500)) == ["501 is beyond 500."])
        #expect(reasons(rule, isAscending: true, event(499), event(500)) == ["499 is beyond 500."])
    }

    @Test func `A jump is measured by the player's own last score`() {
        let rule = ReviewRule(.jump, 10)
        let sentence = "990 is 33 times better than the player's score before, 30."
        #expect(reasons(rule, event(990, last: 30), event(290, last: 30), event(990)) == [sentence])
        #expect(reasons(rule, isAscending: true, event(3, last: 30), event(4, last: 30)).count == 1)
        // Nothing can be said of zero and of negative scores.
        #expect(reasons(rule, event(990, last: 0), event(990, last: -3)) == [])
    }

    @Test func `More scores than a number within some seconds are found, for each player`() {
        let rule = ReviewRule(.pace, 3, seconds: 10)
        let events = [0, 1, 2, 11, 12, 13, 14].map { event(1, second: $0) }
        var judge = ScoreJudge([rule], column: column())
        var found: [String] = []
        for event in events {
            found += judge.findings(in: event).map(\.event)
            var other = event
            other.user = "bob-\(event.id)"
            #expect(judge.findings(in: other) == [])
        }
        #expect(found == ["evt_14"])
    }

    @Test func `An outlier is measured by what the best tenth has`() {
        let rule = ReviewRule(.outlier, 10)
        #expect(
            reasons(rule, tenth: 90.5, event(990), event(900))
                == ["990 is 10.9 times better than what it takes to be in the best tenth, 90.5."])
        #expect(reasons(rule, event(990)) == [])
    }

    @Test func `Whoever is settled isn't found again by the same rule`() {
        var judge = ScoreJudge([ReviewRule(.beyond, 5), ReviewRule(.jump, 2)], column: column())
        judge.settle(judge.findings(in: event(9, last: 1))[0])
        #expect(judge.findings(in: event(9, last: 1)).map(\.rule.kind) == [.jump])
        #expect(judge.findings(in: event(9, last: 1, user: "bob")).count == 2)
    }

    @Test func `A rule is the same after it was JSON`() {
        for kind in ReviewRule.Kind.allCases {
            for number in [2, 2.5] {
                let rule = ReviewRule(kind, number, seconds: kind == .pace ? 5 : 60, .hide)
                #expect(ReviewRule(rule.json) == rule)
            }
        }
    }
}

import Leaderboards
import ShardEngine
import ShardModel
@testable import NodeCalls

extension ExampleMessage {
    static var contests: [ExampleMessage] {
        let (board, transaction) = (
            BoardSelector(window: "w"), Transaction(startedAt: Timestamp(seconds: 7), number: 9)
        )
        var (tournament, step) = (
            TournamentRequest(key, user: [0x61]), TransactionStep(key: key, transaction: transaction, kind: .prepare)
        )
        (tournament.joins, tournament.match, tournament.extraAttempts) = (true, [0x62], 2)
        (step.batch, step.partners) = (submission.batch, ["cup"])
        var (groups, rewards, over) = (GroupPage(), RewardPage(), page)
        (groups.dimension, groups.total, groups.members) = ("clan", 300, page.entries)
        (rewards.season, rewards.isFinal, rewards.next, over.isOverByTestClock) = ("s", true, 300, true)
        return [
            ExampleMessage("groups", GroupQuestion(key, board, offset: 300, limit: 10)),
            ExampleMessage("group's rows", groups),
            ExampleMessage(
                "membership", MembershipRequest(key, GroupMembership(user: [0x61], dimension: "d", group: [0x62]))),
            ExampleMessage("rewards", RewardQuestion(key, board, user: [0x61], offset: 300, limit: 10)),
            ExampleMessage("winners", rewards),
            ExampleMessage("claim", ClaimRequest(key, board, user: [0x61], requestKey: [0x62])),
            ExampleMessage("tournament", tournament),
            ExampleMessage("clock", ClockRequest(key, to: Timestamp(seconds: 7), advancedBy: 300)),
            ExampleMessage("rows by a test clock", over),
            ExampleMessage("receipt", ReceiptQuestion(key, requestKey: [0x61])),
            ExampleMessage("transaction", step),
            ExampleMessage("decision", DecisionRequest(key: key, transaction: transaction)),
            ExampleMessage("objection", PeerAnswer<PeerNothing>(.failure(.refused(.objection(.olderNodes))))),
        ]
    }
}

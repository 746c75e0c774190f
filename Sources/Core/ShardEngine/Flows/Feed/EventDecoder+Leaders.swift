import Leaderboards
import ShardModel

// Changes of the leader, on a whole leaderboard or on one of its levels.
extension EventDecoder {
    mutating func read(_ logged: LeaderOperation, _ boards: FeedBoards) throws(ReplayError) {
        guard var target = try scored(logged.leaderboard, boards) else { return }
        var lead = logged.lead
        if let (board, level) = target.board.asLevel { (target, lead.level) = (scored(target.number, board), level) }
        if countScore(on: target) { add(lead, on: target.board) }
    }

    mutating func read(_ former: FormerLeaderOperation) {
        for index in events.indices.dropFirst(recentStart) {
            guard case .leader(var lead) = events[index].content, lead.window == former.window else { continue }
            lead.former = former.user
            events[index].content = .leader(lead)
        }
    }

    mutating func addLeads(of run: FeedEvent.Scored, on board: FeedBoard) {
        func lead(_ score: Score, in window: WindowOutcome?) -> FeedEvent.Lead {
            var lead = FeedEvent.Lead(user: run.user, score: score, window: window?.window, season: window?.season)
            lead.level = run.level
            return lead
        }
        let outcome = run.outcome
        if leads(outcome.rank, outcome.previousRank) { add(lead(outcome.score, in: nil), on: board) }
        for window in outcome.windows where leads(window.rank, window.previousRank) {
            add(lead(window.score, in: window), on: board)
        }
    }

    private mutating func add(_ lead: FeedEvent.Lead, on board: FeedBoard) {
        if board.definition.contest.rankingsOff.covers(window: lead.window, isOnLevels: lead.level != nil) { return }
        let type: EventType = lead.level == nil ? .leaderChanged : .levelLeaderChanged
        let ranking = lead.window.map { place(of: $0, in: board) } ?? 0
        events.append(event(type, board: ranking, of: board.key, .leader(lead)))
    }

    private func leads(_ rank: Rank?, _ previous: Rank?) -> Bool { rank?.number == 1 && previous?.number != 1 }
}

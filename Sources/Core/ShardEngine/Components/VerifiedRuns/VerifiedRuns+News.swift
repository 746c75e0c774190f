import Leaderboards
import ShardModel

// What inboxes need to know about runs.
extension VerifiedRuns {
    private static let finalStates = Run.State.allCases.filter(\.isFinal)
    /// Bounds the work for each friend of a reader.
    private static let acceptanceCountMax = 16

    /// A player's decided runs in the order of their arrival, without those that only made room for a better one.
    func verdicts(of user: [UInt8], in whole: Leaderboard) -> [Run] {
        whole.numberedRuns(in: Self.finalStates, of: user).compactMap { whole.shownRun($0.id) }.filter {
            $0.state != .expired || $0.reason != Self.supersededReason
        }
    }

    func hasVerdicts(of user: [UInt8], in whole: Leaderboard) -> Bool {
        !whole.numberedRuns(in: Self.finalStates, of: user, limit: 1).isEmpty
    }

    /// When a player's latest runs that had to wait were entered, by their dates.
    func acceptances(of user: [UInt8], in whole: Leaderboard) -> [Timestamp: Timestamp] {
        var times: [Timestamp: Timestamp] = [:]
        for id in whole.runIDs(in: .accepted, of: user).suffix(Self.acceptanceCountMax) {
            if let run = whole.storedRun(id)?.run, !run.isRanked { times[run.at] = run.decidedAt }
        }
        return times
    }
}

package import ShardModel

extension VerifiedRuns {
    /// The backlogs of all projects, for sending their runs.
    package func ownBacklogs() -> [OwnRunBacklog] {
        backlogs(project: nil).map { backlog in
            (backlog, backlog.number.flatMap { shard.states.runReturns[$0] } ?? 0)
        }
    }

    /// Call this when a leaderboard has entered or left the trash. The sender's polls could miss a short absence.
    func noteReturn(of leaderboard: Leaderboard) {
        guard leaderboard.runTally.pendingCount > 0 else { return }
        shard.states.runReturns[leaderboard.number, default: 0] += 1
    }

    func forgetReturns(of number: UInt32) { shard.states.runReturns[number] = nil }
}

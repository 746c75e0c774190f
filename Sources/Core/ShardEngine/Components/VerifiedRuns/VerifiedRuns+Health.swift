package import Leaderboards
package import ShardModel

// Nothing is stored for this, so reopening runs or erasing their players withdraws an alarm.
extension VerifiedRuns {
    /// How many of the latest runs are looked at.
    private static let sampleCount = 500
    /// One cheater doesn't make a build fail.
    private static let playerCountMin = 3

    package func health(of key: LeaderboardKey, now: Timestamp) throws(Refusal) -> RunHealth {
        health(of: try shard.resident(key, at: max(now, shard.time)))
    }

    /// The leaderboards with a failing build, among those that have rejected a run since the last call.
    package func takeAlarms() -> [RunHealth] {
        exchange(&shard.states.rejections, with: []).compactMap(shard.inMemory).map(health(of:))
            .filter { !$0.failingBuilds.isEmpty }
    }

    func noteRejection(in whole: Leaderboard) {
        // Without a mail server, nobody takes them.
        if shard.states.rejections.count > shard.leaderboards.count { shard.states.rejections = [] }
        shard.states.rejections.insert(whole.key)
    }

    private func health(of whole: Leaderboard) -> RunHealth {
        var health = RunHealth(whole.key)
        let (definition, plan) = (whole.form.definition, whole.account?.allowance.limits.storedBytesMax)
        health.recordingByteCount = shard.attachments.byteCount(of: whole)
        health.recordingByteCountMax = min(shard.settings.attachmentByteCountMax, plan ?? .max)
        health.expiresRecordings = definition.expiry.attachmentDays != nil
        let first = max(0, whole.runTally.lastNumber - Self.sampleCount)
        let runs = whole.numberedRuns(in: [.accepted, .rejected], of: nil, after: first)
            .compactMap { whole.storedRun($0.id)?.run }.filter { !$0.isDecidedByModerator && !whole.hasBanned($0.user) }
        for (build, decided) in Dictionary(grouping: runs, by: \.build)
        where build.map(definition.contest.builds.refused.contains) != true {
            let rejected = decided.filter { $0.state == .rejected }
            guard 2 * rejected.count > decided.count, Set(rejected.map(\.user)).count >= Self.playerCountMin else {
                continue
            }
            health.failingBuilds.append(.init(build: build, rejectedCount: rejected.count, decidedCount: decided.count))
        }
        health.failingBuilds.sort { ($1.rejectedCount, $0.build ?? "") < ($0.rejectedCount, $1.build ?? "") }
        return health
    }
}

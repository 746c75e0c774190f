package import Leaderboards
package import ShardModel

/// Mails a studio when its verifier rejects most runs of a build.
package struct RejectionWatch: Sendable {
    /// By project. They stay until their mail is queued.
    private var alarms: [String: RunHealth] = [:]
    /// The projects that had their mail on `day`.
    private var mailed: Set<String> = []
    private var day = 0

    package init() {}

    package mutating func report(_ new: [RunHealth], to mailer: WarningMailer, now: Timestamp) async throws {
        if day != now.day { (day, mailed) = (now.day, []) }
        for health in new where !mailed.contains(health.leaderboard.project) {
            alarms[health.leaderboard.project] = health
        }
        for (project, health) in alarms.sorted(by: { $0.key < $1.key }) {
            try await mailer.warn(of: health, on: day)
            alarms[project] = nil
            mailed.insert(project)
        }
    }
}

package import Leaderboards

/// What a studio should know about a leaderboard's runs before its players complain.
package struct RunHealth: Hashable, Sendable, FieldCoded {
    /// A build most of whose latest runs were rejected.
    package struct FailingBuild: Hashable, Sendable, FieldCoded {
        /// Nil for the runs that name none. A player's device has chosen it.
        package let build: String?
        package let rejectedCount: Int
        package let decidedCount: Int

        package init(build: String?, rejectedCount: Int, decidedCount: Int) {
            (self.build, self.rejectedCount, self.decidedCount) = (build, rejectedCount, decidedCount)
        }

        package static let layout = Layout(
            Self.init, .optionalText(\.build), .count(\.rejectedCount), .count(\.decidedCount))
    }

    package let leaderboard: LeaderboardKey
    /// The one with the most rejections comes first.
    package var failingBuilds: [FailingBuild] = []
    package var recordingByteCount = 0
    /// The leaderboard's limit, or the plan's if that is lower.
    package var recordingByteCountMax = 0
    package var expiresRecordings = false

    package init(_ leaderboard: LeaderboardKey) { self.leaderboard = leaderboard }

    /// Recordings that never expire only grow, so they are reported much earlier.
    package var isFilling: Bool { recordingByteCount * 10 >= recordingByteCountMax * (expiresRecordings ? 8 : 5) }

    package static let layout = Layout(Self.init, .value(\.leaderboard)).then(
        .value(\.failingBuilds), .count(\.recordingByteCount, atMost: .max),
        .count(\.recordingByteCountMax, atMost: .max), .flag(\.expiresRecordings))
}

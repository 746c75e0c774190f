package import Events
package import Leaderboards

/// What a history has counted of plays. They come with the parts of the feed, so each counts once.
///
/// Days are those of the project's time zone, counted from 1970-01-01.
package protocol PlayStore: Sendable {
    /// Nil if no score was counted.
    func countingProgress(of project: String) async throws(FeedError) -> CountingProgress?
    func projects(playedSince time: Timestamp) async throws(FeedError) -> [String]

    func players(of project: String) async throws(FeedError) -> PlayerCourse
    func scores(from first: ScoreSpan, count: Int) async throws(FeedError) -> ScoreCourse
    /// The leaderboards with the most scores today and in the two weeks before, in that order, then by id.
    func trends(of project: String, today: Int, limit: Int) async throws(FeedError) -> [BoardTrend]

    /// Replaces those of the same leaderboard and day.
    func setSpreads(_ spreads: [LeaderboardKey: ScoreSpread]) async throws(FeedError)
    /// The earliest first.
    func spreads(of key: LeaderboardKey, days: ClosedRange<Int>) async throws(FeedError) -> [ScoreSpread]
}

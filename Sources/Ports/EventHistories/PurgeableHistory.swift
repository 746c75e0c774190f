package import Leaderboards

/// The history's part in erasing players, purging deleted projects and keeping projects within their plans.
package protocol PurgeableHistory: Sendable {
    /// A number for each project that changes with its events and scores, including those that aren't events.
    func activityMarks() async throws(FeedError) -> [String: Int64]

    /// The bytes of each part. A large history that was never measured takes several calls to be counted in full.
    func sizes(of project: String) async throws(FeedError) -> [HistoryPart: Int]

    /// Drops the oldest data of a part in short transactions, and notes that for `TrimmedHistory`.
    /// One call may free less than `byteCount`.
    func trim(_ part: HistoryPart, of project: String, by byteCount: Int, at now: Timestamp) async throws(FeedError)

    /// The place of each project's last event.
    func lastEventPlaces() async throws(FeedError) -> [String: EventPlace]

    /// When players were last erased after a place, by the hexadecimal SHA-256 of their id.
    func erasures(in project: String, after place: EventPlace) async throws(FeedError) -> [String: Timestamp]

    /// Removes the days on which players were active. Those rows can be found only by name.
    func removeActivity(of users: [[UInt8]], in project: String) async throws(FeedError)

    /// Removes everything of a project except its billed number of deliveries, in short transactions. Idempotent: the
    /// project stays in `lastEventPlaces` until the end.
    func purge(project: String) async throws(FeedError)
}

package import Leaderboards

/// The history's part in erasing players and purging deleted projects.
package protocol PurgeableHistory: Sendable {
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

package import Leaderboards

/// What a service in a multi-region deployment offers besides routing.
package protocol OtherRegions: Sendable {
    /// See `LeaderboardService.forPlay`.
    var playService: any LeaderboardService { get }

    /// Whether a mirror is answering for a project's player directory.
    func usesMirror(forPlayersOf project: String) -> Bool

    /// The regions whose histories may have a leaderboard's events, its home last. Nil stands for this region.
    func historyRegions(of key: LeaderboardKey) -> [String?]

    /// The other regions whose histories may have a project's events.
    func historyRegions(ofProject project: String) -> [String]

    /// The regions that a project's leaderboards have left, and that are home to none of them now.
    func formerRegions(of project: String) -> [String]

    func ask<Request: PeerMessage, Value: PeerMessage>(
        region: String, _ operation: PeerOperation, _ request: Request, isRepeatable: Bool
    ) async throws(ServiceError) -> Value
}

extension LeaderboardService {
    /// This service, except that it reads a player directory from a mirror while its region is unavailable.
    ///
    /// Use it for sign-ins, scores and rankings. Moderation, exports and account changes need the directory itself.
    /// It doesn't keep the point of view of a `PlayerService`.
    package var forPlay: any LeaderboardService { otherRegions?.playService ?? self }
}

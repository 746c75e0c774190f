package import Leaderboards

/// The way to other regions.
package protocol RegionLinks: Sendable {
    /// Sends a request to a gateway of a region, and returns its answer. Throws as `PeerLinks` does.
    func call(
        _ operation: PeerOperation, _ request: [UInt8], to region: String, within time: Duration
    ) async throws(ServiceError) -> [UInt8]

    /// The latency to a region; nil if none of its gateways has answered lately.
    func latency(to region: String) -> Duration?

    /// Whether all of a region's gateways have missed several probes in a row.
    func isUnreachable(_ region: String) -> Bool

    /// The other regions whose gateways have said that they mirror a region.
    func mirrors(of region: String) -> [String]
}

extension ServiceError {
    package static func unreachable(region: String) -> ServiceError {
        .unavailable("region \(region) can't be reached", retryAfter: 1)
    }
}

/// Which leaderboards are at home in this region.
package protocol LeaderboardHomes: Sendable {
    /// Throws unless all of them are.
    func expectHome(_ keys: [LeaderboardKey]) throws(ServiceError)
}

import NodeCalls

/// What this node has last heard from another region. Times are by `NodeClock.uptime`.
struct RegionContact {
    /// How far a mirror may have been behind when its origin was last seen working.
    static let mirrorLagMax = Duration.seconds(10)
    /// Long enough for this node's own probes to find a region that has returned.
    private static let greetingLifetime = Duration.seconds(3)

    /// When a node of the region last probed this one.
    var greetedAt: Duration?
    /// When the region last served a fresh read.
    var servedAt: Duration?
    /// Whether a read has failed since.
    var isFailing = false

    func hasJustGreeted(at now: Duration) -> Bool { greetedAt.map { now - $0 < Self.greetingLifetime } ?? false }

    /// The oldest mirror that may answer for the region's player directories.
    ///
    /// The bound grows with the outage. A mirror that fell behind earlier would undo blocks and erasures.
    func mirrorAgeMax(at now: Duration) -> Duration {
        servedAt.map { now - $0 + Self.mirrorLagMax } ?? ReadOptions.anyAge
    }
}

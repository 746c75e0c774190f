package import NIOCore

/// Limits the frames that a client can send without making requests, which no rate limit counts.
package struct FrameLimits {
    private static let period = TimeAmount.seconds(30)
    /// For resets and for faults, in one period.
    private static let countMax = 200
    /// Pings that follow another within a period, during the whole connection.
    private static let earlyPingCountMax = 2

    private var periodEnd = NIODeadline.distantPast
    private var resetCount = 0
    private var faultCount = 0
    private var nextPing = NIODeadline.distantPast
    private var earlyPingCount = 0

    package init() {}

    /// False if the connection must end.
    package mutating func admit(_ notices: HTTP2Session.Notices, at now: NIODeadline) -> Bool {
        if now >= periodEnd { (periodEnd, resetCount, faultCount) = (now + Self.period, 0, 0) }
        resetCount += notices.resetCount
        faultCount += notices.faultCount
        for _ in 0..<notices.pingCount {
            if now >= nextPing { nextPing = now + Self.period } else { earlyPingCount += 1 }
        }
        return max(resetCount, faultCount) <= Self.countMax && earlyPingCount <= Self.earlyPingCountMax
    }
}

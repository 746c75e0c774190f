package import NIOCore

/// Limits the frames that make work without leading to a response, which no rate limit counts.
///
/// Ordinary requests bring such frames along: Chromium pings with a request, and a viewer who leaves resets a stream. A
/// proxy does so for thousands of players on one connection, so each response pays for a ping and a reset.
package struct FrameLimits {
    private static let period = TimeAmount.seconds(30)
    private static let countMax = 1000
    private static let countPerResponse = 2

    private var periodEnd = NIODeadline.distantPast
    private var count = 0

    package init() {}

    /// False if there are too many in this period.
    package mutating func admit(_ frameCount: Int, at now: NIODeadline) -> Bool {
        if now >= periodEnd { (periodEnd, count) = (now + Self.period, 0) }
        count += frameCount
        return count <= Self.countMax
    }

    package mutating func noteResponse() { count = max(0, count - Self.countPerResponse) }
}

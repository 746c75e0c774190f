internal import AsyncIO
import Glibc
package import Leaderboards

/// The time and randomness that a node uses.
package protocol NodeClock: Sendable {
    /// The calendar's time, in milliseconds.
    func now() -> Timestamp
    /// Monotonic time from an arbitrary start. It goes on while the machine sleeps.
    func uptime() -> Duration
    /// A random number, for seeds.
    func randomNumber() -> UInt64
    /// Waits; returns early when the task is cancelled.
    func sleep(for duration: Duration) async throws

    /// The pause of a loop that polls. It may end early, so that such loops wake together (`Ticks`).
    func sleep(atMost interval: Duration) async throws
}

extension NodeClock {
    package func sleep(atMost interval: Duration) async throws { try await sleep(for: interval) }
}

/// The machine's clock and randomness. In a node, the calendar doesn't follow an unconfirmed jump (`ClockGuard`).
package struct SystemClock: NodeClock {
    package init() {}

    package func now() -> Timestamp { Timestamp(milliseconds: WallClock.now) }

    package func uptime() -> Duration {
        var time = timespec()
        clock_gettime(CLOCK_BOOTTIME, &time)
        return .seconds(Int64(time.tv_sec)) + .nanoseconds(Int64(time.tv_nsec))
    }

    package func randomNumber() -> UInt64 { UInt64.random(in: .min ... .max) }

    package func sleep(for duration: Duration) async throws { try await Task.sleep(for: duration) }

    package func sleep(atMost interval: Duration) async throws { try await Ticks.sleep(atMost: interval) }
}

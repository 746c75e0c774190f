internal import Glibc

/// Moments at which loops that poll wake together.
///
/// Waking a thread costs more than most polls do, and a node of a cluster polls about a hundred times a second. So a
/// loop's pause ends early, on the last tick that it contains. A loop with short rounds then keeps its interval exactly.
package enum Ticks {
    /// An interval uses the first of these that divides it.
    private static let spacings: [Duration] = [.milliseconds(250), .milliseconds(100), .milliseconds(50)]

    /// Waits for at most `interval`, and for at most 250 ms less. Throws if the task is cancelled.
    package static func sleep(atMost interval: Duration) async throws {
        var time = timespec()
        clock_gettime(CLOCK_MONOTONIC, &time)
        try await Task.sleep(for: pause(atMost: interval, uptime: .seconds(time.tv_sec) + .nanoseconds(time.tv_nsec)))
    }

    static func pause(atMost interval: Duration, uptime: Duration) -> Duration {
        guard interval > .zero, let spacing = spacings.first(where: { interval.attoseconds % $0.attoseconds == 0 })
        else { return interval }
        return interval - Duration(attoseconds: uptime.attoseconds % spacing.attoseconds)
    }
}

package import Admission
internal import Glibc
package import Leaderboards
internal import NIOCore
internal import ServiceLifecycle

/// The two clocks of access control: calendar time for expiry, and monotonic time for rates.
package struct AccessClock: Sendable {
    package let now: @Sendable () -> Timestamp
    package let uptime: @Sendable () -> MonotonicTime
    /// Waits; returns early when the task is cancelled.
    package let sleep: @Sendable (Duration) async throws -> Void

    package init(
        now: @escaping @Sendable () -> Timestamp, uptime: @escaping @Sendable () -> MonotonicTime,
        sleep: @escaping @Sendable (Duration) async throws -> Void
    ) {
        self.now = now
        self.uptime = uptime
        self.sleep = sleep
    }

    /// Runs a step after each interval, until the task is cancelled or the service shuts down.
    func every(_ interval: Duration, _ step: @escaping @Sendable () async -> Void) async {
        await cancelWhenGracefulShutdown {
            while (try? await sleep(interval)) != nil, !Task.isCancelled { await step() }
        }
    }

    /// The clocks of this machine.
    package static let system = AccessClock(
        now: {
            var time = timespec()
            clock_gettime(CLOCK_REALTIME, &time)
            return Timestamp(milliseconds: Int64(time.tv_sec) * 1000 + Int64(time.tv_nsec) / 1_000_000)
        },
        uptime: { MonotonicTime(nanoseconds: NIODeadline.now().uptimeNanoseconds) },
        sleep: { try await Task.sleep(for: $0) })
}

package import Admission
internal import AsyncIO
package import Leaderboards
internal import NIOCore
internal import ServiceLifecycle

/// The two clocks of access control: calendar time for expiry, and monotonic time for rates.
package struct AccessClock: Sendable {
    package let now: @Sendable () -> Timestamp
    package let uptime: @Sendable () -> MonotonicTime
    /// Waits; returns early when the task is cancelled.
    package let sleep: @Sendable (Duration) async throws -> Void
    /// The pause of a loop that polls, which may end early (`Ticks`).
    private(set) var pause: @Sendable (Duration) async throws -> Void

    package init(
        now: @escaping @Sendable () -> Timestamp, uptime: @escaping @Sendable () -> MonotonicTime,
        sleep: @escaping @Sendable (Duration) async throws -> Void
    ) {
        self.now = now
        self.uptime = uptime
        self.sleep = sleep
        pause = sleep
    }

    /// Runs a step after each interval, until the task is cancelled or the service shuts down.
    func every(_ interval: Duration, _ step: @escaping @Sendable () async -> Void) async {
        await cancelWhenGracefulShutdown {
            while (try? await pause(interval)) != nil, !Task.isCancelled { await step() }
        }
    }

    /// The clocks of this machine.
    package static let system: AccessClock = {
        var clock = AccessClock(
            now: { Timestamp(milliseconds: WallClock.now) },
            uptime: { MonotonicTime(nanoseconds: NIODeadline.now().uptimeNanoseconds) },
            sleep: { try await Task.sleep(for: $0) })
        clock.pause = { try await Ticks.sleep(atMost: $0) }
        return clock
    }()
}

extension Timestamp {
    /// What the machine's clock shows at this guarded time, for comparisons with the clocks of clients.
    package var byMachineClock: Timestamp { WallClock.isUnconfirmed ? advanced(by: WallClock.lead) : self }
}

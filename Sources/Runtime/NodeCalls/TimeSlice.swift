/// The time that bulk work may use before its event loop serves other requests (docs/internals/request-paths.md).
///
/// It is measured rather than estimated, because a command can take 0.3 µs or 30.
///
/// Used on one event loop only, hence `@unchecked Sendable`.
package final class TimeSlice: @unchecked Sendable {
    /// Cheaper work isn't worth reading the clock for.
    package static var costMin: Int { 32 }

    /// Whether the current work has stopped early.
    package private(set) var isPaused = false

    private let length: Duration
    private let clock: any NodeClock
    private var (start, lastEnd) = (Duration.zero, Duration.zero)
    /// The time of recent work, less the gaps in between.
    private var used = Duration.zero
    private var uncheckedCost = 0

    package init(of length: Duration, by clock: any NodeClock) { (self.length, self.clock) = (length, clock) }

    /// Whether further work must wait for `renew`.
    package var isUsedUp: Bool { used >= length && used - (clock.uptime() - lastEnd) > length / 2 }

    package func renew() { used = .zero }

    package func begin() { (start, isPaused, uncheckedCost) = (clock.uptime(), false, 0) }

    package func end() {
        let now = clock.uptime()
        used = max(used - (start - lastEnd), .zero) + (now - start)
        lastEnd = now
    }

    /// Whether work that has more to do must stop here. Its shard then either runs it again or finishes it.
    ///
    /// - Parameter cost: of what it has done since it last asked
    package func pause(after cost: Int) -> Bool {
        uncheckedCost += cost
        if uncheckedCost >= Self.costMin { (isPaused, uncheckedCost) = (clock.uptime() - start >= length, 0) }
        return isPaused
    }
}

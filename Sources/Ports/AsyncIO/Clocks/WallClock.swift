internal import Glibc
internal import Synchronization

/// The calendar time of this process, in milliseconds since 1970. It is the machine's until a guard is installed.
package enum WallClock {
    private static let clockGuard = Mutex<ClockGuard?>(nil)
    /// The last reading that the guard has accepted. Readings within a second after it need no check.
    private static let accepted = Atomic<Int64>(.min)
    private static let leadMilliseconds = Atomic<Int64>(0)

    /// The guarded time.
    package static var now: Int64 {
        let time = machineTime
        if UInt64(bitPattern: time &- accepted.load(ordering: .relaxed)) < 1000 { return time }
        return update { _ in }
    }

    /// How far the machine's clock was ahead of `now` at the last reading. Zero unless a jump is unconfirmed.
    package static var lead: Duration { .milliseconds(leadMilliseconds.load(ordering: .relaxed)) }

    package static var isUnconfirmed: Bool { leadMilliseconds.load(ordering: .relaxed) != 0 }

    package static var machineTime: Int64 { read(CLOCK_REALTIME) }

    /// Includes the time that the machine has slept.
    package static var uptime: Int64 { read(CLOCK_BOOTTIME) }

    package static func install(_ new: ClockGuard) { update { $0 = new } }

    /// Shows the guard the machine's clock, and lets `body` read or change it. Returns the guarded time.
    @discardableResult
    package static func update(_ body: (inout ClockGuard?) -> Void) -> Int64 {
        clockGuard.withLock { state in
            // In this order, a pause between the two readings can't look like a jump ahead.
            let (time, uptime) = (machineTime, uptime)
            state?.observe(offset: time - uptime, at: uptime)
            body(&state)
            let lead = state?.lead ?? 0
            leadMilliseconds.store(lead, ordering: .relaxed)
            accepted.store(lead == 0 ? time : .min, ordering: .relaxed)
            return time - lead
        }
    }

    private static func read(_ clock: clockid_t) -> Int64 {
        var time = timespec()
        clock_gettime(clock, &time)
        return Int64(time.tv_sec) * 1000 + Int64(time.tv_nsec) / 1_000_000
    }
}

internal import AsyncIO
internal import NIOCore

/// Keeps a busy event loop from preempting other threads when it wakes (docs/internals/request-paths.md).
///
/// If no core is free, each request would interrupt a thread and get a turn of its own. Under `SCHED_BATCH` the loop waits
/// for that thread's time slice to end, and takes all requests in one turn. A quiet loop has nothing to gain from that.
struct WakePolicy {
    private var scheduling = SchedulingPolicy.normal
    private var periodStart = NIODeadline.distantPast
    private var readCount: Int64 = 0

    private static var periodMin: TimeAmount { .milliseconds(100) }
    /// The mean time between reads up to which several arrive within a time slice.
    private static var busyGapMax: TimeAmount { .microseconds(500) }

    /// Counts reads from sockets. Returns the thread's new policy, if it changes.
    mutating func count(reads: Int, at now: NIODeadline) -> SchedulingPolicy? {
        readCount += Int64(reads)
        let period = now - periodStart
        guard period >= Self.periodMin else { return nil }
        let wanted: SchedulingPolicy = period <= Self.busyGapMax * readCount ? .batch : .normal
        (periodStart, readCount) = (now, 0)
        return exchange(&scheduling, with: wanted) == wanted ? nil : wanted
    }
}

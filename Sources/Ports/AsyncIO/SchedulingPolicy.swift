internal import Glibc

/// Linux's `SCHED_OTHER` and `SCHED_BATCH`. Both get the same share of the CPU, but a batch thread doesn't preempt
/// another when it wakes (docs/internals/request-paths.md).
package enum SchedulingPolicy: CInt, Sendable {
    case normal = 0
    case batch = 3

    /// Of the calling thread. Nil for other policies.
    package static var current: Self? { Self(rawValue: sched_getscheduler(0)) }

    /// Applies to the calling thread. A refusal only costs speed.
    package func apply() {
        var parameters = sched_param()
        _ = sched_setscheduler(0, rawValue, &parameters)
    }

    /// For a thread whose work no request waits for. A policy that the operator has chosen stays.
    package static func yieldToRequests() { if current == .normal { batch.apply() } }

    /// Applies to the threads that `body` starts, unless the operator has chosen a policy.
    package func apply(toThreadsOf body: () -> Void) {
        guard Self.current == .normal else { return body() }
        apply()
        body()
        Self.normal.apply()
    }
}

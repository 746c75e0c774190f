/// Measures the CPU time of the current thread, so that a busy machine doesn't stop scripts.
struct ScriptTimer {
    /// For one script, or all scripts of a transaction.
    static let limit = Duration.milliseconds(500)
    /// After this long on an event loop, they start again as `SlowScripts`.
    static let loopLimit = Duration.milliseconds(5)

    /// For work that can't leave its event loop. It grows a little with each script, as the time of plain commands does.
    static func stepLimit(scriptCount: Int = 0) -> Duration {
        min(limit, .milliseconds(50) + .microseconds(250) * scriptCount)
    }

    private let start = ContinuousClock.now
    private let cpuStart = ThreadClock().now
    private let allowed: Duration

    init(allowing allowed: Duration = limit) { self.allowed = allowed }

    /// Asks the wall clock first, which needs no system call.
    var isOverdue: Bool { .now - start > allowed && elapsed > allowed }
    var elapsed: Duration { ThreadClock().now - cpuStart }
}

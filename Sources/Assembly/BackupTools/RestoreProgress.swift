/// Reports a step of a restore about once a second, so a quick one prints nothing.
struct RestoreProgress {
    private let step: String
    private let total: Int
    private let unit: String
    private let say: @Sendable (String) -> Void
    private var done = 0
    private var lastReport = ContinuousClock.now

    init(_ step: String, of total: Int, _ unit: String, _ say: @escaping @Sendable (String) -> Void) {
        (self.step, self.total, self.unit, self.say) = (step, total, unit, say)
    }

    mutating func advance(by count: Int = 1, _ detail: @autoclosure () -> String = "") {
        done += count
        guard lastReport.duration(to: .now) >= .seconds(1) else { return }
        lastReport = .now
        say("\(step): \(done) of \(total) \(unit)\(detail()).")
    }
}

/// How long a thread has been at one piece of work.
///
/// Only time in which it computed or was blocked counts. Waiting for a processor doesn't, and a pause of the whole
/// process counts as one interval however long it lasts.
struct Standstill {
    /// The pause between two observations.
    static let interval = Duration.milliseconds(500)

    /// Identifies the work. Nil if the thread has none.
    private(set) var work: UInt?
    private(set) var duration = Duration.zero
    private var processorTime = Duration.zero

    /// - Parameter isRunnable: the thread runs, or waits for a processor
    mutating func observe(_ work: UInt?, isRunnable: Bool, processorTime: Duration) {
        if work == nil || work != self.work {
            duration = .zero
        } else {
            duration += isRunnable ? min(processorTime - self.processorTime, Self.interval) : Self.interval
        }
        (self.work, self.processorTime) = (work, processorTime)
    }
}

import Synchronization

/// Follows the steps of one event loop. Times are in nanoseconds.
///
/// Sendable because only the loop accesses `charges`.
final class LoopSteps: @unchecked Sendable {
    private typealias Charge = (operation: String, project: String, duration: Int64)

    static let chargeCountMax = 16
    /// Scrapes and exports are usually no further apart, so none misses a step.
    private static let windowSeconds = 61

    let loop: Int
    private let slowMilliseconds: Int
    private let log: SlowLog
    /// The operations of the current step.
    private var charges: [Charge] = []
    /// The longest step of each second, in a ring.
    private let peaks = Mutex(Array(repeating: (second: 0, duration: Int64(0)), count: windowSeconds))

    init(loop: Int, slowMilliseconds: Int, log: SlowLog) {
        self.loop = loop
        self.slowMilliseconds = slowMilliseconds
        self.log = log
    }

    func charge(_ duration: Int64, to operation: String, project: String) {
        if let known = charges.firstIndex(where: { $0.operation == operation && $0.project == project }) {
            return charges[known].duration += duration
        }
        if charges.count == Self.chargeCountMax {
            charges.sort { $0.duration > $1.duration }
            charges.removeLast()
        }
        charges.append((operation, project, duration))
    }

    func endStep(at end: Int64, duration: Int64, processorTime: @autoclosure () -> Int64) {
        let second = Int(end / 1_000_000_000)
        peaks.withLock { peaks in
            let place = second % Self.windowSeconds
            if peaks[place].second != second || peaks[place].duration < duration { peaks[place] = (second, duration) }
        }
        if duration / 1_000_000 >= slowMilliseconds { log.add(entry(duration, processorTime: processorTime())) }
        if !charges.isEmpty { charges.removeAll(keepingCapacity: true) }
    }

    func longestSeconds(at now: Int64) -> Double {
        let before = Int(now / 1_000_000_000) - Self.windowSeconds
        let recent = peaks.withLock { peaks in peaks.filter { $0.second > before } }
        return Double(recent.map(\.duration).max() ?? 0) / 1e9
    }

    private func entry(_ duration: Int64, processorTime: Int64) -> SlowLog.Entry {
        func share(_ charge: Charge) -> Int64 {
            if charge.project.isEmpty { return charge.duration }
            return charges.reduce(0) { $0 + ($1.project == charge.project ? $1.duration : 0) }
        }
        // A project or a shard's own work with less than a quarter of the step didn't make it slow.
        let suspects = charges.filter { share($0) >= duration / 4 }
        let largest = suspects.max { (share($0), $0.duration) < (share($1), $1.duration) }
        let cause: Charge = largest ?? ("other", "", duration)
        func milliseconds(_ part: Int64) -> Int { Int(min(part, duration) / 1_000_000) }
        return SlowLog.Entry(
            loop: loop, milliseconds: milliseconds(duration), processorMilliseconds: milliseconds(processorTime),
            operation: cause.operation, project: cause.project.isEmpty ? nil : cause.project,
            operationMilliseconds: milliseconds(cause.duration))
    }
}

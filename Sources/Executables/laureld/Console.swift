import HostProcess
import NodeRuntime
import Synchronization

/// The few lines that laureld prints on standard output.
///
/// A node never waits for its reader. The other commands do: their output is the result.
final class Console: Sendable {
    private let isPatient: Bool
    private let lastProgress = Mutex(ContinuousClock.now)

    /// - Parameter isPatient: whether to wait for a slow reader, because the lines are the result
    init(isPatient: Bool = true) { self.isPatient = isPatient }

    func say(_ line: String) {
        if isPatient { StandardStreams.output.sayAll(line) } else { StandardStreams.output.say(line) }
    }

    /// Prints at most one line of progress per second.
    func show(_ progress: RecoveryProgress) {
        switch progress {
        case .replayed(let records):
            say("Recovered: \(records) records replayed.")
        case .replaying(let records, let position):
            if isDue() { say("Recovering: \(records) records replayed, at position \(position).") }
        case .loading(let key):
            if isDue() { say("Recovering: loading leaderboard \(key).") }
        }
    }

    private func isDue() -> Bool {
        lastProgress.withLock { last in
            let now = ContinuousClock.now
            guard last.duration(to: now) >= .seconds(1) else { return false }
            last = now
            return true
        }
    }
}

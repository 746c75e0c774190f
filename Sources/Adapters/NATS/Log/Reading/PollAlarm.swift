internal import NIOCore
internal import Synchronization

/// Ends a follower's long wait between polls when this node needs a record soon.
final class PollAlarm: Sendable {
    private struct State {
        /// The highest sequence that is needed soon.
        var urgent: UInt64 = 0
        var sleepers: [UInt64: CheckedContinuation<Void, Never>] = [:]
        var lastNumber: UInt64 = 0
    }

    private let state = Mutex(State())

    func ring(for sequence: UInt64) {
        let sleepers = state.withLock { state in
            state.urgent = max(state.urgent, sequence)
            return exchange(&state.sleepers, with: [:])
        }
        for sleeper in sleepers.values { sleeper.resume() }
    }

    /// Returns early if a record from `next` on is urgent. Ignores cancellation, so `time` must be short.
    func sleep(for time: Duration, before next: UInt64, on eventLoop: any EventLoop) async {
        await withCheckedContinuation { continuation in
            let number: UInt64? = state.withLock { state in
                guard state.urgent < next else { return nil }
                state.lastNumber += 1
                state.sleepers[state.lastNumber] = continuation
                return state.lastNumber
            }
            guard let number else { return continuation.resume() }
            eventLoop.scheduleTask(in: TimeAmount(time)) {
                self.state.withLock { $0.sleepers.removeValue(forKey: number) }?.resume()
            }
        }
    }
}

extension LogReader {
    /// Waits until the poll after the one at `last` is due.
    func waitForPoll(from next: UInt64, at pace: PollPace, after last: ContinuousClock.Instant = .now) async {
        if pace.isBulk(at: last) {
            await alarm.sleep(for: last + PollPace.bulkInterval - .now, before: next, on: replicas.main.eventLoop)
        }
        if .now < last + options.pollInterval { try? await Task.sleep(until: last + options.pollInterval) }
    }
}

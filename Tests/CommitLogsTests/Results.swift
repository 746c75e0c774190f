import Leaderboards
import StoragePorts
import Synchronization
import TestSupport

/// Collects the results of completions.
final class Results: Sendable {
    private struct State {
        var all: [Result<LogPosition, AppendError>] = []
        var waiting: [(count: Int, waiter: Waiter)] = []
    }

    private let state = Mutex(State())

    var all: [Result<LogPosition, AppendError>] { state.withLock { $0.all } }

    func add(_ result: Result<LogPosition, AppendError>) {
        let ready = state.withLock { state in
            state.all.append(result)
            let count = state.all.count
            defer { state.waiting.removeAll { $0.count <= count } }
            return state.waiting.filter { $0.count <= count }
        }
        for entry in ready { entry.waiter.resume() }
    }

    func waitFor(_ count: Int) async {
        await untilResumed { waiter in
            let isReached = state.withLock { state in
                if state.all.count < count { state.waiting.append((count, waiter)) }
                return state.all.count >= count
            }
            if isReached { waiter.resume() }
        }
    }
}

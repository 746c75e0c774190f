import ControlPlane
import NIOCore
import Synchronization
import Tenancy

/// Refuses scores beyond their sender's `ConcurrencyLimit`. A sender is an API key, or all players of a project.
final class LoadShedder: Sendable {
    /// The short path asks only if its event loop has more requests in flight than this, or if `isAlert`.
    static let quietCount = 64

    /// An admitted request. It counts until `end` is called, or until it is released.
    final class Ticket: Sendable {
        private let flow: Flow
        private let byteCount: Int
        private let start: Double
        private let hasEnded = Atomic(false)

        fileprivate init(_ flow: Flow, byteCount: Int, at start: Double) {
            (self.flow, self.byteCount, self.start) = (flow, byteCount, start)
        }

        deinit { end(isSuccess: false) }

        func end(isSuccess: Bool) {
            if hasEnded.exchange(true, ordering: .relaxed) { return }
            let now = LoadShedder.now
            flow.limit.withLock { $0.end(byteCount: byteCount, after: isSuccess ? now - start : nil, at: now) }
        }
    }

    fileprivate final class Flow: Sendable {
        let limit = Mutex(ConcurrencyLimit(at: LoadShedder.now))
    }

    private struct Sender: Hashable {
        let project: ProjectID
        let key: KeyID?
    }

    private struct State {
        var flows: [Sender: Flow] = [:]
        var lastSweep = 0.0
        var alertUntil = 0.0
    }

    private let state = Mutex(State())
    private let alert = Atomic(false)

    private static var now: Double { Double(NIODeadline.now().uptimeNanoseconds) / 1e9 }

    /// Whether a sender has recently had a limit, or many requests.
    var isAlert: Bool { alert.load(ordering: .relaxed) }

    /// Nil if the request must be refused.
    func admit(_ caller: Caller, byteCount: Int) -> Ticket? {
        let (sender, now) = (Sender(project: caller.project, key: caller.key), Self.now)
        return state.withLock { state in
            if now - state.lastSweep > 1 {
                state.flows = state.flows.filter { _, flow in !flow.limit.withLock { $0.isIdle(at: now) } }
                state.lastSweep = now
            }
            let known = state.flows[sender]
            let flow = known ?? Flow()
            if known == nil { state.flows[sender] = flow }
            let (isAdmitted, isBusy) = flow.limit.withLock {
                ($0.admit(byteCount: byteCount, at: now), $0.isLimited || $0.count > Self.quietCount)
            }
            if isBusy { state.alertUntil = now + 1 }
            alert.store(now < state.alertUntil, ordering: .relaxed)
            return isAdmitted ? Ticket(flow, byteCount: byteCount, at: now) : nil
        }
    }
}

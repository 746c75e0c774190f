import Leaderboards
private import Synchronization

/// Shares a database's connections among projects.
///
/// A client runs one call at a time, and clients take turns. Urgent ones go first, and each class leaves one slot to
/// the other, so neither starves.
final class FairGate: Sendable {
    struct Client: Hashable, Sendable {
        var project: String
        var isUrgent: Bool
    }

    /// How many calls of one client may wait. More are refused at once.
    static let waiterCountMax = 1000
    /// When a call finds the database unavailable, calls that have waited this long fail with it.
    private static let waitMax = Duration.seconds(2)

    private struct Waiter {
        let since = ContinuousClock.now
        let continuation: CheckedContinuation<SQLError?, Never>
    }

    private struct Class {
        var running: Set<String> = []
        var waiting = FairShare<String>.Queue<Waiter>(capacity: 16 * waiterCountMax)
    }

    private struct State {
        var urgent = Class()
        var ordinary = Class()

        subscript(isUrgent: Bool) -> Class {
            get { isUrgent ? urgent : ordinary }
            _modify { if isUrgent { yield &urgent } else { yield &ordinary } }
        }
    }

    private let slotCount: Int
    private let state = Mutex(State())

    init(slotCount: Int) {
        precondition(slotCount >= 2)
        self.slotCount = slotCount
    }

    var waiterCount: Int { state.withLock { $0.urgent.waiting.count + $0.ordinary.waiting.count } }

    func run<Value>(for client: Client, _ body: () async throws(SQLError) -> Value) async throws(SQLError) -> Value {
        if !enterWithoutWaiting(client) {
            let refusal: SQLError? = await withCheckedContinuation { enter(client, Waiter(continuation: $0)) }
            if let refusal { throw refusal }
        }
        defer { leave(client) }
        if Task.isCancelled { throw .unavailable("the call was cancelled") }
        do throws(SQLError) {
            return try await body()
        } catch {
            switch error {
            case .lost, .unavailable: if !Task.isCancelled { refuseOverdue(with: error) }
            default: break
            }
            throw error
        }
    }

    /// Passing through an empty queue would cost more than a short query.
    private func enterWithoutWaiting(_ client: Client) -> Bool {
        state.withLock { state in
            guard state[client.isUrgent].waiting.isEmpty, hasSlot(state, isUrgent: client.isUrgent) else {
                return false
            }
            return state[client.isUrgent].running.insert(client.project).inserted
        }
    }

    private func hasSlot(_ state: State, isUrgent: Bool) -> Bool {
        state.urgent.running.count + state.ordinary.running.count < slotCount
            && state[isUrgent].running.count < slotCount - 1
    }

    private func enter(_ client: Client, _ waiter: Waiter) {
        state.withLock { state in
            let isFull = state[client.isUrgent].waiting.share[client.project] == Self.waiterCountMax
            let refused = isFull ? waiter : state[client.isUrgent].waiting.append(waiter, for: client.project)
            refused?.continuation.resume(returning: .overloaded)
            admit(&state)
        }
    }

    private func leave(_ client: Client) {
        state.withLock { state in
            state[client.isUrgent].running.remove(client.project)
            if state.urgent.waiting.isEmpty, state.ordinary.waiting.isEmpty { return }
            state[client.isUrgent].waiting.endTurn(of: client.project)
            admit(&state)
        }
    }

    private func admit(_ state: inout State) {
        for isUrgent in [true, false] {
            while hasSlot(state, isUrgent: isUrgent), case let running = state[isUrgent].running,
                let (project, waiter) = state[isUrgent].waiting.next(where: { !running.contains($0) })
            {
                state[isUrgent].running.insert(project)
                waiter.continuation.resume(returning: nil)
            }
        }
    }

    /// Otherwise each of them would wait for the timeouts of all before it.
    private func refuseOverdue(with error: SQLError) {
        let latest = ContinuousClock.now - Self.waitMax
        state.withLock { state in
            for isUrgent in [true, false] {
                for waiter in state[isUrgent].waiting.removeAll(where: { $0.since <= latest }) {
                    waiter.continuation.resume(returning: error)
                }
            }
        }
    }
}

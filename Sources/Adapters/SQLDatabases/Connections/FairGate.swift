import DequeModule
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
        var runningCount = 0
        /// Clients that wait and run nothing.
        var ready: Deque<Client> = []
    }

    private struct State {
        /// Has a key for each client that runs or is ready.
        var waiters: [Client: Deque<Waiter>] = [:]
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

    var waiterCount: Int { state.withLock { $0.waiters.values.reduce(0) { $0 + $1.count } } }

    func run<Value>(for client: Client, _ body: () async throws(SQLError) -> Value) async throws(SQLError) -> Value {
        let refusal: SQLError? = await withCheckedContinuation { enter(client, Waiter(continuation: $0)) }
        if let refusal { throw refusal }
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

    private func enter(_ client: Client, _ waiter: Waiter) {
        state.withLock { state in
            let count = state.waiters[client]?.count
            if count == Self.waiterCountMax { return waiter.continuation.resume(returning: .overloaded) }
            if count == nil { state[client.isUrgent].ready.append(client) }
            state.waiters[client, default: []].append(waiter)
            admit(&state)
        }
    }

    private func leave(_ client: Client) {
        state.withLock { state in
            state[client.isUrgent].runningCount -= 1
            state[client.isUrgent].ready.append(client)
            admit(&state)
        }
    }

    private func admit(_ state: inout State) {
        for isUrgent in [true, false] {
            while state.urgent.runningCount + state.ordinary.runningCount < slotCount,
                state[isUrgent].runningCount < slotCount - 1, let client = state[isUrgent].ready.popFirst()
            {
                guard let waiter = state.waiters[client]?.popFirst() else {
                    state.waiters[client] = nil
                    continue
                }
                state[isUrgent].runningCount += 1
                waiter.continuation.resume(returning: nil)
            }
        }
    }

    /// Otherwise each of them would wait for the timeouts of all before it.
    private func refuseOverdue(with error: SQLError) {
        let latest = ContinuousClock.now - Self.waitMax
        state.withLock { state in
            for client in Array(state.waiters.keys) {
                while let waiter = state.waiters[client]?.first, waiter.since <= latest {
                    state.waiters[client]?.removeFirst()
                    waiter.continuation.resume(returning: error)
                }
            }
        }
    }
}

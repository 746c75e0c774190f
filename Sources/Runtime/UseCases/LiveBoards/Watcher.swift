package import NIOCore
internal import Synchronization

/// One connection that watches boards.
///
/// Only the newest page of each board is kept until the connection can take it: a slow client skips some, and none of
/// them costs more than its newest pages.
package final class Watcher: Sendable {
    /// Unsent messages, in the order of sending.
    private struct State {
        var greeting: ByteBuffer?
        /// For each board: its page, the user's own entry, and news that the user was passed.
        var events: [ByteBuffer?]
        var comment: ByteBuffer?
        var isEnding = false
        var isStopping = false
        /// Nobody has fetched what was there at the last wake-up.
        var isAwake = false
        var wake: (@Sendable () -> Void)?
        var lastSent: NIODeadline
        var lastChecked: NIODeadline
    }

    enum Kind: Int {
        case page, own, passed
        static let count = 3
    }

    private let state: Mutex<State>
    /// When the connection ends by itself, so that watchers spread over the nodes of a cluster again.
    private let end: Mutex<NIODeadline>
    private let mayStay: @Sendable () async -> Bool

    init(
        boardCount: Int, greeting: ByteBuffer, end: NIODeadline, mayStay: @escaping @Sendable () async -> Bool,
        at now: NIODeadline
    ) {
        self.mayStay = mayStay
        let events = [ByteBuffer?](repeating: nil, count: boardCount * Kind.count)
        state = Mutex(State(greeting: greeting, events: events, lastSent: now, lastChecked: now))
        self.end = Mutex(end)
    }

    // MARK: From the boards

    func offer(_ event: ByteBuffer, _ kind: Kind, ofBoard board: Int) {
        change { $0.events[board * Kind.count + kind.rawValue] = event }
    }

    /// Ends the connection when its time has come, and keeps it from being silent.
    func pass(to now: NIODeadline, silentFor silenceMax: TimeAmount) {
        if end.withLock({ $0 <= now }) { return leave() }
        let isSilent = state.withLock { now - $0.lastSent >= silenceMax }
        // A client that reads nothing hasn't taken the last one, either. Its connection then sees how long that has been.
        if isSilent { change(isUrgent: true) { $0.comment = LiveEvent.comment } }
    }

    /// Ends the connection if its client has lost the right to watch.
    func check(at now: NIODeadline, every interval: TimeAmount) async {
        let isDue = state.withLock { state in
            guard now - state.lastChecked >= interval else { return false }
            state.lastChecked = now
            return true
        }
        if isDue, !(await mayStay()) { leave() }
    }

    /// Ends the connection after what is left to be sent. The client comes back soon, unless the node stops.
    package func leave() {
        change { state in
            if !state.isEnding, !state.isStopping { state.comment = LiveEvent.retry(after: .seconds(1)) }
            state.isEnding = true
        }
    }

    private func change(isUrgent: Bool = false, _ body: (inout State) -> Void) {
        let wake = state.withLock { state -> (@Sendable () -> Void)? in
            body(&state)
            if state.isAwake, !isUrgent { return nil }
            state.isAwake = state.wake != nil
            return state.wake
        }
        wake?()
    }

    // MARK: From the connection

    /// Calls `wake` whenever there is something to take, and then not again until it was taken. It may be called at
    /// once, and on any thread.
    package func follow(_ wake: @escaping @Sendable () -> Void) { change { $0.wake = wake } }

    /// The bytes to send next, and whether the connection ends then.
    package func take(at now: NIODeadline) -> (bytes: ByteBuffer?, isLast: Bool) {
        state.withLock { state in
            state.isAwake = false
            var parts = [state.greeting.take(), state.comment.take()].compactMap(\.self)
            for index in state.events.indices {
                if let event = state.events[index].take() { parts.append(event) }
            }
            // Nearly always there is one, which all watchers share.
            guard var bytes = parts.first else { return (nil, state.isEnding) }
            state.lastSent = now
            for part in parts.dropFirst() { bytes.writeImmutableBuffer(part) }
            return (bytes, state.isEnding)
        }
    }

    /// Lets the connection end at a random time soon, because the node stops: not all clients come back at once.
    package func leave(within time: Duration) {
        let soon = NIODeadline.now() + .nanoseconds(Int64.random(in: 0...max(1, TimeAmount(time).nanoseconds)))
        end.withLock { $0 = min($0, soon) }
        state.withLock { $0.isStopping = true }
    }
}

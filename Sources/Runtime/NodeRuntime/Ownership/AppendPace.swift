internal import Glibc
internal import Synchronization

/// Limits how many records are on their way to a log group. Commands for other shards meanwhile join the records that
/// those have open: under load records are fewer and larger, and an idle log takes each at once.
///
/// A record that takes long, such as one of a shard whose log is in doubt, holds up no others: its place is given to
/// the next.
final class AppendPace: Sendable {
    fileprivate struct State {
        /// Until when each place is kept, by ticket.
        var places: [UInt64: Duration] = [:]
        var waiting: [CheckedContinuation<UInt64, Never>] = []
        var lastTicket: UInt64 = 0
    }

    private let state = Mutex(State())
    private let atOnce: Int

    /// Candidates under measurement: batches, rest in per cent, longest rest in ms, one pace for all groups.
    static let trial = (getenv("APPEND_TRIAL").map { String(cString: $0) } ?? "1 0 0 0").split(separator: " ").map {
        Int($0) ?? 0
    }

    /// For how long a record keeps its place after an append that took `time`.
    func rest(after time: Duration) -> Duration {
        guard state.withLock({ $0.places.count + $0.waiting.count > atOnce }) else { return .zero }
        return min(time * Self.trial[1] / 100, .milliseconds(Self.trial[2]))
    }

    static let keptFor: Duration = .milliseconds(100)

    init(atOnce: Int = 2) { self.atOnce = atOnce }

    var waitingCount: Int { state.withLock { $0.waiting.count } }

    /// Waits for a place, first come first served. The caller gives it back with `leave`.
    func enter(at now: Duration) async -> UInt64 {
        await withCheckedContinuation { continuation in
            let ticket: UInt64? = state.withLock { state in
                guard state.places.count < atOnce, state.waiting.isEmpty else {
                    state.waiting.append(continuation)
                    return nil
                }
                return state.take(at: now)
            }
            if let ticket { continuation.resume(returning: ticket) }
        }
    }

    func leave(_ ticket: UInt64, at now: Duration) { refill(at: now) { $0.places[ticket] = nil } }

    /// Takes back places that were kept for too long. To be called regularly.
    func expire(at now: Duration) { refill(at: now) { $0.places = $0.places.filter { now < $0.value } } }

    private func refill(at now: Duration, after change: (inout State) -> Void) {
        let next = state.withLock { state in
            change(&state)
            var next: [(CheckedContinuation<UInt64, Never>, UInt64)] = []
            let count =
                Self.trial[0] == 1
                ? (state.places.isEmpty ? state.waiting.count : 0)
                : min(atOnce - state.places.count, state.waiting.count)
            guard count > 0 else { return next }
            for continuation in state.waiting.prefix(count) { next.append((continuation, state.take(at: now))) }
            state.waiting.removeFirst(count)
            return next
        }
        for (continuation, ticket) in next { continuation.resume(returning: ticket) }
    }
}

extension AppendPace.State {
    fileprivate mutating func take(at now: Duration) -> UInt64 {
        lastTicket += 1
        places[lastTicket] = now + AppendPace.keptFor
        return lastTicket
    }
}

internal import Synchronization

/// Group commit for a log group. While some records are on their way, other shards wait and fill their open records.
/// Then they append together, so that JetStream replicates and syncs them as one batch. An idle log takes each record at
/// once (docs/internals/log.md).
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
    private let batchCount: Int

    /// Bounds the bytes that the connection has to buffer.
    static let batchCountMax = 16
    static let keptFor: Duration = .milliseconds(100)

    init(atOnce: Int = 2, batchCount: Int = batchCountMax) { (self.atOnce, self.batchCount) = (atOnce, batchCount) }

    var waitingCount: Int { state.withLock { $0.waiting.count } }

    /// Waits for a place, first come first served. The caller gives it back with `leave`.
    func enter(at now: Duration) async -> UInt64 {
        // Even a continuation that is resumed at once costs two thread switches.
        if let ticket = state.withLock({ $0.places.count < atOnce ? $0.take(at: now) : nil }) { return ticket }
        return await withCheckedContinuation { continuation in
            let ticket: UInt64? = state.withLock { state in
                guard state.places.count < atOnce else {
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
            let count = state.places.count < atOnce ? min(state.waiting.count, batchCount) : 0
            guard count > 0 else { return next }
            for continuation in state.waiting.prefix(count) { next.append((continuation, state.take(at: now))) }
            state.waiting.removeFirst(count)
            return next
        }
        for (continuation, ticket) in next { continuation.resume(returning: ticket) }
    }
}

/// An `AppendPace` for each log group and kind of record. So a score waits neither behind uploads nor behind a list
/// that has woken every shard, and finds only a few of their records ahead of it in the stream.
struct AppendLanes {
    private enum Lane: Int, CaseIterable { case small, large, lease }

    let paces: [AppendPace]

    init(groupCount: Int) {
        paces = (0..<groupCount).flatMap { _ in
            Lane.allCases.map { $0 == .large ? AppendPace(batchCount: 3) : AppendPace() }
        }
    }

    func pace(inGroup group: Int, byteCount: Int, isLease: Bool) -> AppendPace {
        let lane: Lane = isLease ? .lease : byteCount >= BulkState.byteCountMax ? .large : .small
        return paces[Lane.allCases.count * group + lane.rawValue]
    }
}

extension AppendPace.State {
    fileprivate mutating func take(at now: Duration) -> UInt64 {
        lastTicket += 1
        places[lastTicket] = now + AppendPace.keptFor
        return lastTicket
    }
}

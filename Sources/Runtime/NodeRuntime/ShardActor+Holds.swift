internal import ClusterTopology
internal import Leaderboards
internal import NIOCore
import NodeCalls
import ShardEngine
internal import ShardModel

// Work whose keys a crossing holds is *parked*. It goes on in the order of its coming, right after the step that frees them.
extension ShardActor {
    struct Parking {
        fileprivate var arrivals: [Arrival] = []
        /// Their `ShardWork` by project. Connections bound the others.
        fileprivate var share = FairShare<String>(capacity: 0, factor: 4)
        fileprivate var isResuming = false
        fileprivate var isLookScheduled = false

        var isEmpty: Bool { arrivals.isEmpty }

        fileprivate mutating func removeAll() -> [Arrival] {
            share = Parking().share
            return exchange(&arrivals, with: [])
        }
    }

    func isBarred(_ work: any ShardWork) -> Bool { work.touches { shard.holds.bars($0, for: work.holder) } }

    func park(_ arrival: Arrival) {
        parking.share.capacity = environment.configuration.waitersMax
        if case .work(let work, _) = arrival, !parking.share.take(for: work.project) {
            return work.finish(.failure(.overloaded(retryAfter: 1)))
        }
        parking.arrivals.append(arrival)
        scheduleLook()
    }

    /// A forwarded request for keys stays parked after its timeout. It would hold them for a whole term, during which
    /// the next request would time out, and so on.
    func dropParked(of holder: UInt64) {
        var dropped: [any ShardWork] = []
        parking.arrivals.removeAll { arrival in
            guard case .work(let work, _) = arrival, work.holder == holder else { return false }
            dropped.append(work)
            return true
        }
        for work in dropped { parking.share.release(of: work.project) }
        for work in dropped { work.finish(.failure(.unavailable("the keys are no longer wanted", retryAfter: 1))) }
    }

    var hasHeldKeys: Bool { role == .owner && !state.isLent && shard.holds.hasKeys }

    /// Parks a task until the key's current hold ends. It doesn't wait for the next one, because a busy key is never free.
    func outlastHold(on key: LeaderboardKey) async {
        guard hasHeldKeys, let occupant = shard.holds.occupant(of: key) else { return }
        while hasHeldKeys, shard.holds.occupant(of: key) == occupant {
            await withCheckedContinuation { park(.task($0)) }
        }
    }

    func resumeParked() {
        if parking.isResuming { return }
        parking.isResuming = true
        defer { parking.isResuming = false }
        while shard.holds.takeNews() {
            for arrival in parking.removeAll() {
                if case .work(let work, _) = arrival, isBarred(work) { park(arrival) } else { take(arrival) }
            }
        }
    }

    /// A holder may have died, or the shard may have stopped or got another owner.
    func scheduleLook() {
        if parking.isLookScheduled { return }
        parking.isLookScheduled = true
        eventLoop.scheduleTask(in: TimeAmount(Self.lookPause)) { self.assumeIsolated { $0.lookAtHolds() } }
    }

    private static var lookPause: Duration { .milliseconds(100) }

    private func lookAtHolds() {
        parking.isLookScheduled = false
        if role == .owner {
            if state.isStopping { shard.holds.releaseAll() } else { shard.holds.pass(Self.lookPause) }
            // Blocked clients may have waited for such a key.
            if !waiting.isEmpty, (try? admitWrite()) != nil, shard.holds.takeNews() { _ = step { _ in } }
            if !shard.holds.isEmpty { scheduleLook() }
        } else if !state.isLent {
            // Another owner knows nothing of them.
            shard.holds.releaseAll()
        } else {
            scheduleLook()
        }
        retryParked()
    }

    func retryParked() {
        for arrival in parking.removeAll() { take(arrival) }
    }
}

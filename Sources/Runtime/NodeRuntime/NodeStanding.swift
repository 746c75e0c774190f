package import Logging
package import NodeCalls
internal import Synchronization
package import Telemetry

/// What the parts of a node know about whether it should serve.
///
/// They only report what they find. `/readyz`, handovers, outgoing messages and `laurel doctor` all ask here, so none
/// of them can go on while another has stopped.
package final class NodeStanding: Sendable {
    /// The parts that can find an objection. Of several, the first counts.
    package enum Witness: CaseIterable, Sendable {
        case backup
        /// Another node of the cluster, which ships the backup.
        case shipper
        case gossip
        case network
    }

    package struct Objection: Equatable, Sendable {
        package let standing: Readiness
        let advice: String

        package init(_ standing: Readiness, advice: String) { (self.standing, self.advice) = (standing, advice) }

        package var fault: Fault { Fault(.node, "The node is \(standing.text).", advice: advice) }
    }

    private struct State {
        var objections: [Witness: Objection] = [:]
        var isLeaving = false
        /// Since when the node has run without a freeze. Nil without a backup.
        var awakeSince: Duration?
        var lastBeat = Duration.zero
        /// When the backup's location last showed no successor.
        var clearedAt: Duration?
        /// Since when deliveries have been waiting for that.
        var waitingSince: Duration?

        mutating func beat(at now: Duration) {
            if awakeSince != nil, now - lastBeat >= NodeStanding.freezeTime { awakeSince = now }
            lastBeat = now
        }

        var isCleared: Bool { awakeSince.map { since in clearedAt.map { $0 >= since } ?? false } ?? true }
    }

    /// A successor waits no longer for a sign of life.
    private static let freezeTime = Duration.milliseconds(2500)
    package static let beatInterval = Duration.milliseconds(500)
    /// A backup that can't be read doesn't stop deliveries for longer.
    private static let waitMax = Duration.seconds(30)

    private let state = Mutex(State())
    private let clock: any NodeClock
    private let logger: Logger

    package init(clock: any NodeClock, logger: Logger) { (self.clock, self.logger) = (clock, logger) }

    /// - Parameter objection: nil if the witness no longer has one
    package func note(_ objection: Objection?, by witness: Witness) {
        let earlier = state.withLock { exchange(&$0.objections[witness], with: objection) }
        guard earlier != objection else { return }
        if let fault = objection?.fault {
            logger.error("\(fault.message) \(fault.advice)")
        } else if self.objection == nil {
            logger.notice("the node serves again")
        }
    }

    package var objection: Objection? {
        state.withLock { state in Witness.allCases.lazy.compactMap { [all = state.objections] in all[$0] }.first }
    }

    package func objection(by witness: Witness) -> Objection? { state.withLock { $0.objections[witness] } }

    /// The node is about to stop, and wants no more clients. It goes on with all its work.
    package func announceLeaving() { state.withLock { $0.isLeaving = true } }

    /// Of a node that has started.
    var readiness: Readiness { objection?.standing ?? (state.withLock { $0.isLeaving } ? .stopping : .ready) }

    /// A replaced cluster keeps its shards, because only its own nodes could take them.
    package var ownsShards: Bool { state.withLock { $0.objections[.gossip] == nil && $0.objections[.network] == nil } }

    // MARK: Deliveries

    /// Has deliveries wait for `clear`.
    package func requireClearance() {
        let now = clock.uptime()
        state.withLock { ($0.awakeSince, $0.lastBeat) = (now, now) }
    }

    /// The backup's location showed no successor at this `NodeClock.uptime`.
    package func clear(asOf time: Duration) {
        state.withLock { state in
            state.beat(at: clock.uptime())
            state.clearedAt = max(time, state.clearedAt ?? time)
            if state.isCleared { state.waitingSince = nil }
        }
    }

    /// Call this every `beatInterval`. Only a node that was frozen misses that, and must look at the backup again.
    package func beat() { state.withLock { $0.beat(at: clock.uptime()) } }

    package var isCleared: Bool {
        state.withLock { state in
            state.beat(at: clock.uptime())
            return state.isCleared
        }
    }

    /// Whether webhooks, mail and payments may leave the node. Waits until that is known.
    package func mayDeliver() async -> Bool {
        while objection == nil {
            if isCleared || hasWaitedInVain { return true }
            guard (try? await clock.sleep(for: .milliseconds(50))) != nil else { break }
        }
        return false
    }

    private var hasWaitedInVain: Bool {
        let now = clock.uptime()
        return state.withLock { state in
            let since = state.waitingSince ?? now
            state.waitingSince = since
            return now - since >= Self.waitMax
        }
    }
}

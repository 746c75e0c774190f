import Jobs
import Logging
import StoragePorts
import Synchronization

/// What the task that ships segments and the task that keeps bases tell each other.
final class ShippingProgress: Sendable {
    struct State: Sendable {
        /// The end of the timeline after the last round. Nil while this node isn't shipping.
        var end: TimelineState?
        /// Increases whenever this node joins a timeline, which another node may have changed.
        var session = 0
        /// Everything acknowledged before this time is in the segments.
        var shippedUntil: Int64?
        var request: MarkRequest?
        /// The end of the round that fulfilled the request.
        var mark: TimelineState?
        var status: BackupStatus
        /// When `status.completeUntil` last changed.
        var advancedAt = ContinuousClock.now
        /// The timeline that has an undamaged base.
        var restorableTimeline: Int?
        /// By activity.
        var problems: [String: String] = [:]
    }

    /// Asks for a round that has everything that a new base has.
    struct MarkRequest: Hashable, Sendable {
        var timeline: Int
        var time: Int64
        /// The base's last record of each shard.
        var numbers: [Int: UInt64]
    }

    static let shipping = "shipping"

    private let state: Mutex<State>
    let logger: Logger

    init(_ status: BackupStatus, logger: Logger) {
        state = Mutex(State(status: status))
        self.logger = logger
    }

    var current: State { state.withLock { $0 } }

    func update(_ change: @Sendable (inout State) -> Void) {
        state.withLock { state in
            let before = state.status.completeUntil
            change(&state)
            if let end = state.end, end.timeline == state.restorableTimeline {
                state.status.completeUntil = state.shippedUntil
            }
            if state.status.completeUntil != before { state.advancedAt = .now }
        }
    }

    /// Stops the work on bases. The backup keeps ageing from its last round.
    func leaveTimeline() {
        update {
            ($0.end, $0.restorableTimeline) = (nil, nil)
            $0.problems = $0.problems.filter { $0.key == Self.shipping }
            ($0.status.restorableFrom, $0.status.lastBase) = (nil, nil)
        }
    }

    /// Runs `body`, and returns nil if it fails. Each distinct failure is logged once, and so is the recovery.
    @discardableResult
    func attempt<Value>(_ activity: String, _ body: () async throws -> Value?) async -> Value? {
        do {
            guard let value = try await body() else { return nil }
            let earlier = state.withLock { $0.problems.removeValue(forKey: activity) }
            if earlier != nil { logger.notice("backup: \(activity) has recovered") }
            return value
        } catch {
            if Task.isCancelled { return nil }
            let problem = "\(activity) failed: \(error.plainText)"
            let earlier = state.withLock { $0.problems.updateValue(problem, forKey: activity) }
            if earlier != problem { logger.warning("backup: \(problem)") }
            return nil
        }
    }
}

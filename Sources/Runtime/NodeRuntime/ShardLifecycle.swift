import ClusterTopology
import Leaderboards
import NodeCalls

/// The state of a `ShardActor`. Only `apply` changes it, so that function lists every legal transition.
///
/// `tenure` says whose the shard is, and `admission` whether it takes writes. A reload, a loan of the shard's memory
/// and a split's freeze each belong to a task that can outlive a change of either, so only that task ends them.
struct ShardLifecycle: Equatable {
    enum Tenure {
        case vacant, loading, following, claiming, owning
        /// A handover has been requested. The shard still takes commands.
        case handingOver
        /// The shard takes no more commands, and appends the last ones.
        case draining
        /// The release is being appended.
        case releasing
        /// Memory was dropped during a claim or a release that hasn't returned yet.
        case abandoning
    }

    enum Admission: Equatable {
        case serving
        /// The disk was full: writes are refused until this time, reads go on.
        case refusingWrites(until: Timestamp)
        case stopping
        case failed(ServiceError)
    }

    enum Event {
        case load, loaded, claim, claimed, handOver, drain, release, cancelHandOver, drop
        /// A load, claim or release has returned, with or without success.
        case settle
        case refuseWrites(until: Timestamp)
        case resumeWrites, stop
        case fail(ServiceError)
        case reload(ServiceError)
        case reloaded, lend, takeBack, freeze, thaw
    }

    private(set) var tenure: Tenure
    private(set) var admission = Admission.serving
    /// Error for writes while the shard reloads. Reads wait.
    private(set) var reloading: ServiceError?
    /// Whether another thread applies records to the shard's memory or loads a part of it.
    private(set) var isLent = false
    /// Whether writes wait for the end of a split.
    private(set) var isFrozen = false

    /// A node that shares no log with others always owns its shards.
    init(isShared: Bool) { tenure = isShared ? .vacant : .owning }

    /// Returns false, and changes nothing, if the event isn't legal in this state.
    mutating func apply(_ event: Event) -> Bool {
        switch (event, tenure, admission) {
        case (.load, .vacant, _): tenure = .loading
        case (.loaded, .loading, _): tenure = .following
        case (.claim, .following, .serving): tenure = .claiming
        case (.claimed, .claiming, _): tenure = .owning
        case (.handOver, .owning, .serving) where reloading == nil: tenure = .handingOver
        case (.drain, .handingOver, _): tenure = .draining
        case (.release, .handingOver, _), (.release, .draining, _): tenure = .releasing
        case (.cancelHandOver, .handingOver, _), (.cancelHandOver, .draining, _): tenure = .owning
        case (.settle, .claiming, _), (.settle, .releasing, _): tenure = .following
        case (.settle, .loading, _), (.settle, .abandoning, _): tenure = .vacant
        case (.drop, .claiming, _), (.drop, .releasing, _): tenure = .abandoning
        case (.drop, _, _) where role != .vacant: tenure = .vacant

        case (.refuseWrites(let time), _, .serving), (.refuseWrites(let time), _, .refusingWrites):
            admission = .refusingWrites(until: time)
        case (.resumeWrites, _, .refusingWrites): admission = .serving
        case (.stop, _, _) where failure == nil: admission = .stopping
        case (.fail(let error), _, _): admission = .failed(error)

        case (.reload(let error), _, _): reloading = error
        case (.reloaded, _, _): reloading = nil
        case (.lend, _, _) where !isLent: isLent = true
        case (.takeBack, _, _): isLent = false
        case (.freeze, _, _): isFrozen = true
        case (.thaw, _, _): isFrozen = false
        default: return false
        }
        return true
    }

    var role: ShardRole {
        switch tenure {
        case .vacant, .loading, .abandoning: .vacant
        case .following, .claiming, .releasing: .follower
        case .owning, .handingOver, .draining: .owner
        }
    }

    var isServing: Bool { if case .serving = admission { true } else { false } }
    var isStopping: Bool { if case .stopping = admission { true } else { false } }
    var failure: ServiceError? { if case .failed(let error) = admission { error } else { nil } }
    var isReloading: Bool { if case .some = reloading { true } else { false } }
    /// Whether the shard is serving and isn't reloading.
    var isSteady: Bool { isServing && !isReloading }
    var isHandingOver: Bool { tenure == .handingOver || tenure == .draining }
}

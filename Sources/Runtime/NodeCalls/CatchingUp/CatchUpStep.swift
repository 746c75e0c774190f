/// The kinds of background work that a caller can wait for, by their names in the API.
package enum JobKind: String, CaseIterable, Sendable {
    case access, placement
    case dueWork = "due_work"
    case runs, feed, replays, retention, deliveries, meters, checkpoints
}

/// A group of jobs that all nodes finish before any begins the next. Its name is sent between nodes.
package enum CatchUpStep: String, Sendable {
    /// Copies of the control database, and the audit log's queue.
    case access
    case placement
    /// Purges, and erasures that were interrupted.
    case purging
    case dueWork, runs, feed, replays
    /// Erasing and trimming in the history and the audit log.
    case trimming
    /// What is derived from stored events, apart from deliveries.
    case sampling
    case deliveries
    /// Requests reach the log, and each node counts its shards.
    case counting
    /// The totals reach the control database and the other nodes.
    case reading
    /// Quotas and subscriptions follow the totals.
    case limiting
    case checkpoints

    /// Each step can make work for later ones. So some come twice: an adopted replay has seasons to close, deliveries
    /// are metered, and meters send warnings.
    static let ofOperator: [CatchUpStep] = [
        .access, .placement, .purging, .dueWork, .runs, .feed, .replays, .dueWork, .feed, .trimming, .sampling,
        .deliveries, .counting, .reading, .limiting, .deliveries, .checkpoints,
    ]

    /// A jump of a test clock would let pending runs expire that a verifier is about to get.
    static let beforeClock: [CatchUpStep] = [.access, .runs]
    /// What the jump sets off.
    static let afterClock: [CatchUpStep] = [.dueWork, .runs, .feed, .deliveries]

    var kind: JobKind {
        switch self {
        case .access: .access
        case .placement: .placement
        case .purging, .trimming: .retention
        case .dueWork: .dueWork
        case .runs: .runs
        case .feed, .sampling: .feed
        case .replays: .replays
        case .deliveries: .deliveries
        case .counting, .reading, .limiting: .meters
        case .checkpoints: .checkpoints
        }
    }
}

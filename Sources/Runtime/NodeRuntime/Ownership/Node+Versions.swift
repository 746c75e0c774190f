internal import NodeCalls
internal import Synchronization

/// The latest `LogRevision` that all running nodes read, as of the `ShardKeeper`'s last step.
final class ClusterRevision: Sendable {
    private let stored = Atomic(LogRevision.oldestSupported)

    var value: Int {
        get { stored.load(ordering: .relaxed) }
        set { stored.store(newValue, ordering: .relaxed) }
    }
}

extension Node {
    package func clusterSupports(revision: Int) -> Bool {
        revision <= environment.ownership?.revision.value ?? LogRevision.current
    }
}

internal import NodeCalls
internal import Synchronization

/// The latest `LogRevision` that all readers of the log know.
final class ClusterRevision: Sendable {
    private let stored = Atomic(-1)
    fileprivate let hasOlderRegions = Atomic(false)

    /// That of this region's running nodes, as of the `ShardKeeper`'s last step. Nil while the node starts.
    var ofMembers: Int? {
        get {
            let revision = stored.load(ordering: .relaxed)
            return revision < 0 ? nil : revision
        }
        set { stored.store(newValue ?? -1, ordering: .relaxed) }
    }

    var value: Int { value(ofMembers: ofMembers ?? LogRevision.oldestSupported) }

    fileprivate func value(ofMembers own: Int) -> Int {
        hasOlderRegions.load(ordering: .relaxed) ? min(own, LogRevision.oldestSupported) : own
    }
}

extension Node {
    package func clusterSupports(revision: Int) -> Bool {
        guard let known = environment.ownership?.revision else { return revision <= LogRevision.current }
        // A starting node must not refuse for good what its cluster supports.
        return revision <= known.value(ofMembers: known.ofMembers ?? knownMembers.commonRevision)
    }

    /// The latest `LogRevision` that this region's nodes read, whatever its mirrors do. Nil while the node starts.
    package var readableRevision: Int? {
        guard let ownership = environment.ownership else { return LogRevision.current }
        return ownership.revision.ofMembers
    }

    /// While true, the node behaves as if its own cluster had a node of the previous release.
    package func note(hasOlderRegions: Bool) {
        guard let revision = environment.ownership?.revision else { return }
        revision.hasOlderRegions.store(hasOlderRegions, ordering: .relaxed)
    }
}

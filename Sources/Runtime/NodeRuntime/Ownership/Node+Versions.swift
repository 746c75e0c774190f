internal import NodeCalls

extension Node {
    /// Whether all running nodes of the cluster read a `LogRevision`. Ask before writing what it introduced.
    package func clusterSupports(revision: Int) -> Bool {
        cluster?.membership.members().first(olderThan: revision) == nil
    }
}

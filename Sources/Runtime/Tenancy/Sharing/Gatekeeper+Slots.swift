internal import Admission
package import ControlPlane

// Limits that each node also checks by itself. A standalone node passes all of these.
extension Gatekeeper {
    /// Counts a stream against the cluster's limit for a project. Nil if that is reached.
    package func streamSlot(ofProject project: String, max: Int) async -> LimitSlot? {
        await slot(.projectStreams, project, max: max)
    }

    package func streamSlot(ofAddress address: String, max: Int) async -> LimitSlot? {
        await slot(.addressStreams, address, max: max)
    }

    /// The quota of leaderboards. Nil without one, and on a standalone node, whose shards count exactly.
    package func clusterLeaderboardsMax(of project: ProjectID) -> Int? {
        cluster == nil ? nil : directory.quota(of: project)?.leaderboards.map { Int($0) }
    }

    /// Nil while any node creates another leaderboard of the project.
    package func creationSlot(of project: ProjectID) async -> LimitSlot? {
        await slot(.creations, project.text, max: 1)
    }

    private func slot(_ kind: LimitHasher.Kind, _ name: String, max: Int) async -> LimitSlot? {
        guard let cluster else { return LimitSlot {} }
        return await cluster.slot(of: hasher.identity(kind, name), max: max)
    }

    /// False if another node has accepted this single-use text. `TokenSeal` remembers the uses on this one.
    package func isFirstUse(ofTicket ticket: String, in project: String = "", lifetime: Duration) async -> Bool {
        // A minute longer, for clocks that differ.
        guard let cluster, let once = try? RateLimit(requests: 1, per: lifetime + .seconds(60)) else { return true }
        var identity = hasher.identity(.ticket, ticket)
        identity.owner = hasher.owner(of: project)
        return await cluster.redeem(identity, once)
    }
}

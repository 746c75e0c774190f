package import ClusterTopology
import Leaderboards
package import NodeCalls

extension ClusterMembership {
    /// A node's name and number, for people.
    package func title(of node: NodeID) -> String { members().first { $0.id == node }?.title ?? "\(node)" }

    package func members() -> [ClusterMember] { view().members }
}

extension ClusterView {
    package var members: [ClusterMember] {
        standings.sorted { $0.key < $1.key }.map { id, standing in
            let profile = profiles.first { $0.id == id }
            return ClusterMember(
                id: id,
                state: standing == .alive ? .alive : standing == .suspect ? .suspect : .dead,
                zone: profile?.zone.name ?? "", weight: profile?.weight ?? NodeProfile.weightUsual)
        }
    }
}

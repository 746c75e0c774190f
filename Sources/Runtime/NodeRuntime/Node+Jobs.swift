internal import ClusterTopology
internal import Leaderboards
package import NodeCalls
internal import ShardModel

extension Node {
    package func jobShare() async -> JobShare {
        guard cluster != nil else { return .all }
        let owned = await ((try? shards()) ?? []).matching { $0.role == .owner }
        return JobShare(owning: Set(owned.map { Int($0.id.number) }), in: places.layout)
    }
}

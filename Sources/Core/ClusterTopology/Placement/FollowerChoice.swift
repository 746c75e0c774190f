internal import Leaderboards

/// Chooses the followers of a shard, given its owner, from the nodes of its pool. Each comes from the zone with the
/// fewest of owner and followers so far, and is the one there that rendezvous hashing prefers.
///
/// Depends on nothing else, so that all nodes that know the same nodes and the same owner agree.
struct FollowerChoice {
    let shards: ShardSet
    /// In the order of their ids.
    let nodes: [NodeProfile]
    let members: PoolMembers

    /// Fewer than `count` if there are no more.
    ///
    /// - Parameter zone: the owner's, if it isn't among the nodes
    func followers(of shard: ShardID, owner: NodeID, in zone: Zone? = nil, count: Int) -> [NodeID] {
        var usesOfZone: [Zone: Int] = [:]
        if let zone = nodes.first(where: { $0.id == owner })?.zone ?? zone { usesOfZone[zone] = 1 }
        var remaining = preference(of: shard).filter { nodes[$0].id != owner }
        var followers: [NodeID] = []
        while followers.count < count, !remaining.isEmpty {
            let fewest = remaining.map { usesOfZone[nodes[$0].zone] ?? 0 }.min()!
            let place = remaining.firstIndex { (usesOfZone[nodes[$0].zone] ?? 0) == fewest }!
            let next = remaining.remove(at: place)
            usesOfZone[nodes[next].zone, default: 0] += 1
            followers.append(nodes[next].id)
        }
        return followers
    }

    /// All nodes of the shard's pool as places in `nodes`, in the order in which rendezvous hashing prefers them.
    func preference(of shard: ShardID) -> [Int] {
        let candidates = members.nodes(for: shards.pool(of: shard))
        return Rendezvous.preference(of: shard, among: candidates.map { (nodes[$0].id, members.weight(of: $0), $0) })
    }
}

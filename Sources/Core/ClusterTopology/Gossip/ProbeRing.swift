internal import Randomness

/// The order in which the others are probed: shuffled, each once, then shuffled again. So every node is probed at least
/// once in two rounds, which random choice can't guarantee.
struct ProbeRing: Hashable, Sendable {
    private(set) var ids: [NodeID] = []
    private var next = 0

    var count: Int { ids.count }

    /// Inserts at a random place, so that nodes that joined together aren't probed together.
    mutating func insert(_ id: NodeID, random: inout SplitMix64) {
        let place = random.below(ids.count + 1)
        ids.insert(id, at: place)
        if place < next { next += 1 }
    }

    mutating func remove(_ id: NodeID) {
        guard let place = ids.firstIndex(of: id) else { return }
        ids.remove(at: place)
        if place < next { next -= 1 }
    }

    mutating func advance(random: inout SplitMix64) -> NodeID? {
        guard !ids.isEmpty else { return nil }
        if next >= ids.count {
            ids.shuffle(using: &random)
            next = 0
        }
        defer { next += 1 }
        return ids[next]
    }

    /// Up to `count` different random nodes.
    func pick(_ count: Int, excluding excluded: NodeID? = nil, random: inout SplitMix64) -> [NodeID] {
        var picked: [NodeID] = []
        // With few nodes, random draws would often repeat, so they are shuffled.
        if ids.count <= 4 * count {
            return Array(ids.filter { $0 != excluded }.shuffled(using: &random).prefix(count))
        }
        while picked.count < count {
            let id = ids[random.below(ids.count)]
            if id != excluded, !picked.contains(id) { picked.append(id) }
        }
        return picked
    }
}

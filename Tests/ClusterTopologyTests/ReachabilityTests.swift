import ClusterTopology
import Testing

@Suite("Nodes that can't call each other")
struct ReachabilityTests {
    /// Nodes that all reach the log, after they have had time to agree.
    private struct Network {
        var nodes: [Reachability]
        var cuts: [Reachability.Cut?] = []

        init(count: Int = 3, weights: [Int]? = nil, dead: Set<Int> = [], isBroken: (_ from: Int, _ to: Int) -> Bool) {
            let all = Array(0..<count)
            nodes = all.map { Reachability(me: Self.id($0), weight: weights?[$0] ?? 1) }
            let living = all.filter { !dead.contains($0) }
            for round in 0..<12 {
                let now = Duration.milliseconds(400) * round
                for from in living {
                    nodes[from].know(Set(all.filter { $0 != from }.map(Self.id)))
                    for to in all where to != from {
                        if dead.contains(to) || isBroken(from, to) {
                            nodes[from].failedToCall(Self.id(to), at: now)
                        } else {
                            nodes[from].called(Self.id(to), whichMisses: nodes[to].missed)
                        }
                    }
                    if let signal = nodes[from].signal { for to in living { nodes[to].hear(signal, at: now) } }
                }
                cuts = living.map { nodes[$0].cut(reachesLog: true, at: now) }
            }
        }

        static func id(_ index: Int) -> NodeID { NodeID(UInt64(index) + 1) }
    }

    @Test func `A healthy cluster sends no signals`() {
        let network = Network { _, _ in false }
        #expect(network.nodes.allSatisfy { $0.signal == nil && $0.relays.isEmpty })
    }

    @Test func `A third node bridges a broken link`() {
        let network = Network { Set([$0, $1]) == [0, 1] }
        #expect(network.cuts == [nil, nil, nil])
        #expect(network.nodes[0].relays == [Network.id(1): Network.id(2)])
    }

    @Test(arguments: 0..<3)
    func `A node with a blocked port is cut off, and no other`(index: Int) {
        #expect(Network { _, to in to == index }.cuts == (0..<3).map { $0 == index ? .incoming : nil })
        #expect(Network { from, _ in from == index }.cuts == (0..<3).map { $0 == index ? .outgoing : nil })
    }

    @Test func `The survivor of two deaths serves`() {
        #expect(Network(dead: [0, 1]) { _, _ in false }.cuts == [nil])
    }

    @Test func `If no node can call another, one serves, and it isn't a gateway`() {
        #expect(Network(weights: [0, 1, 1]) { _, _ in true }.cuts == [.outgoing, nil, .outgoing])
    }

    @Test func `With many patterns of broken links between four nodes, one serves`() {
        for broken in stride(from: 0, to: 1 << 12, by: 7) {
            let network = Network(count: 4) { from, to in broken >> (from * 3 + (to < from ? to : to - 1)) & 1 == 1 }
            #expect(network.cuts.contains(nil), "links \(broken)")
        }
    }

    @Test func `Without the log, a node is cut off only if it also misses every peer`() {
        var (connected, alone) = (Network { _, _ in false }.nodes[0], Network(dead: [1, 2]) { _, _ in false }.nodes[0])
        for (seconds, expected) in [(10, nil), (12, Reachability.Cut.everything)] {
            #expect(connected.cut(reachesLog: false, at: .seconds(seconds)) == nil)
            #expect(alone.cut(reachesLog: false, at: .seconds(seconds)) == expected)
        }
    }
}

import ClusterTopology
import GossipSimulation
import Leaderboards

/// What grows with the number of nodes: the time until all know each other after they have started together, and what a death
/// does to the placement of 4096 shards. The columns in milliseconds are times of this machine.
struct LargeClusters {
    private let options: Options
    private let shards = ShardSet(count: 4096)

    init(_ options: Options) { self.options = options }

    func write() throws {
        var lines = [
            "nodes,forming_seconds,shards_of_fullest,moves_after_death,first_table_ms,next_table_ms,followers_ms"
        ]
        for count in options.nodes {
            var gossip = Simulation(count, seed: 1, isFormed: false)
            let forming = gossip.run(atMost: .seconds(600), step: .seconds(1)) { $0.allAgree() }
            let cells = [count, forming.map { Int($0.components.seconds) } ?? -1] + placement(on: count)
            lines.append(cells.map(String.init).joined(separator: ","))
        }
        try options.write(lines.joined(separator: "\n") + "\n", to: "large.csv")
    }

    private func placement(on count: Int) -> [Int] {
        let nodes = (0..<count).map { Simulation.description($0).profile(of: Simulation.id($0)) }
        let first = timed { PlacementTable(shards, on: nodes) }
        let next = timed { first.value.adapted(to: Array(nodes.dropFirst())) }
        let followers = timed { shards.ids.map { next.value.followers(of: $0, count: 2) } }
        let fullest = Dictionary(grouping: first.value.current.values) { $0 }.values.map(\.count).max() ?? 0
        let moveCount = shards.ids.count { first.value.owner(of: $0) != next.value.owner(of: $0) }
        return [fullest, moveCount, first.milliseconds, next.milliseconds, followers.milliseconds]
    }

    private func timed<Value>(_ body: () -> Value) -> (value: Value, milliseconds: Int) {
        let start = ContinuousClock.now
        let value = body()
        return (value, Int((ContinuousClock.now - start) / .milliseconds(1)))
    }
}

import ArgumentParser
import Formats

struct Cluster: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "The cluster as a whole.", subcommands: [Init.self, Status.self, Jobs.self])

    struct Status: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract:
                "Show nodes, shards, logs and operations in progress on one screen. Exit code 0 if all is well, 6 if not."
        )
        @Flag(help: "Refresh every second until interrupted.") var watch = false
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run { client in
                while true {
                    let status: Answer<ClusterStatus> = try await client.send(.get, "cluster")
                    if watch { Output.clear() }
                    if options.json {
                        try Output.json(status.document)
                    } else {
                        Output.say(Cluster.text(of: status.content))
                    }
                    if watch {
                        try await Task.sleep(for: .seconds(1))
                        continue
                    }
                    guard status.content.healthy else {
                        throw Failure(.unsound, "Cluster \(status.content.cluster) needs attention.")
                    }
                    return
                }
            }
        }
    }

    /// - Parameter ordersKnown: nil from older nodes, which answer only if they know the orders
    static func warn(unless ordersKnown: Bool?) {
        guard ordersKnown == false else { return }
        Output.complain("The control database can't be read: drains, removals, pins and other orders aren't shown.")
    }

    private static func text(of status: ClusterStatus) -> String {
        let concerns = status.problems + (status.warnings ?? []).map { "warning: \($0)" }
        var head = "Cluster \(status.cluster): \(concerns.isEmpty ? "all is well" : "look at this")"
        for problem in concerns { head += "\n  \(Output.printable(problem))" }
        var parts = [
            head, Table(columns: Nodes.columns, items: status.nodes).text, "Shards: \(text(ofShards: status.shards))",
            Table(columns: logColumns, items: status.logs).text,
        ]
        if !status.consumers.isEmpty {
            parts.append(Table(columns: Log.Consumers.columns, items: status.consumers).text)
        }
        if !status.quarantines.isEmpty {
            parts.append("Quarantined\n" + Table(columns: quarantineColumns, items: status.quarantines).text)
        }
        if let division = status.division { parts.append(division.text) }
        // The table of nodes has their numbers.
        let names = NodeNames(status.nodes)
        let moves: [JSONValue] = status.moves.map { names.named($0) }
        if !moves.isEmpty { parts.append("Under way\n" + text(of: moves)) }
        // Accepted losses are kept forever and need no attention.
        let orders: [Order] = status.orders.filter { $0.kind != "loss" }.map { names.named($0) }
        if !orders.isEmpty { parts.append("Ordered\n" + Table(columns: orderColumns, items: orders).text) }
        return parts.joined(separator: "\n\n")
    }

    /// A new node starts a hundred moves, which would push the verdict off the screen.
    private static func text(of moves: [JSONValue]) -> String {
        let shown = Output.isTerminal ? Array(moves.prefix(8)) : moves
        let table = Table(columns: moveColumns, items: shown).text
        return shown.count == moves.count ? table : "\(table)\nand \(moves.count - shown.count) more"
    }

    private static func text(ofShards counts: [String: Int64]) -> String {
        let states = ["owned", "preparing", "moving", "unowned", "quarantined", "failed"]
        let all = states.compactMap { state in
            counts[state].flatMap { $0 == 0 ? nil : "\($0) \(state)" }
        }
        return all.isEmpty ? "none" : all.joined(separator: ", ")
    }

    private static let logColumns: [Column<LogGroup>] = [
        Column("log", \.name), Column("leader", \.leader), Column("records", \.records),
        Column("used") { log in
            guard let used = log.bytes else { return "-" }
            guard let most = log.bytesMax, most > 0 else { return "\(used) B" }
            return "\(used) of \(most) B (\(used * 100 / most) %)"
        },
        Column("replicas") { "\($0.replicasCurrent) of \($0.replicas) current" }, Column("problem", \.problem),
    ]
    private static let quarantineColumns: [JSONColumn] = ["shard", "reason"]
    private static let moveColumns: [JSONColumn] = ["shard", "from", "to", "state"]
    private static let orderColumns: [Column<Order>] = [
        Column("kind", \.kind), Column("shard", \.shard), Column("node", \.node), Column("state", \.state),
        Column("by", \.by), Column("at", \.at), Column("reason", \.reason),
    ]
}

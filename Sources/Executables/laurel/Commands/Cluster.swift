import ArgumentParser
import Formats

struct Cluster: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Clusters: init, rotate, status, nodes, shards, regions, log.",
        subcommands: [
            Init.self, Rotate.self, Status.self, Jobs.self, Nodes.self, Shards.self, Regions.self, Log.self,
            Checkpoint.self,
        ])

    struct Status: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract:
                "Show nodes, shards, logs and operations in progress on one screen. Exit code 0 if all is well, 6 if not."
        )
        @Flag(help: "Refresh every second until interrupted.") var watch = false
        @OptionGroup var options: AdminOptions

        func run() async throws {
            let client = try options.client()
            while true {
                let status = try await client.send(.get, "cluster", expecting: "healthy")
                if watch { Output.clear() }
                try options.show(status, text: Cluster.text(of: status))
                if !watch, status[flag: "healthy"] { return }
                guard watch else { throw Failure(.unsound, "Cluster \(status[cell: "cluster"]) needs attention.") }
                try await Task.sleep(for: .seconds(1))
            }
        }
    }

    /// Only documents about nodes and shards have this member.
    static func warnOfUnknownOrders(in document: JSONValue) {
        guard document["orders_known"] == .boolean(false) else { return }
        Output.complain("The control database can't be read: drains, removals, pins and other orders aren't shown.")
    }

    private static func text(of status: JSONValue) -> String {
        let concerns = status[texts: "problems"] + status[texts: "warnings"].map { "warning: \($0)" }
        var head = "Cluster \(status[cell: "cluster"]): \(concerns.isEmpty ? "all is well" : "needs attention")"
        for problem in concerns { head += "\n  \(Output.printable(problem))" }
        // The table of nodes has their numbers.
        let names = NodeNames(status[list: "nodes"])
        // Accepted losses are kept forever and need no attention.
        let orders = status[list: "orders"].filter { $0[text: "kind"] != "loss" }.map(names.named)
        let parts: [String?] = [
            head, Table(Nodes.columns, status[list: "nodes"]).text,
            "Shards: \(text(ofShards: status[field: "shards"]))", Table(logColumns, status[list: "logs"]).text,
            Table(Log.Consumers.columns, status[list: "consumers"]).section(),
            Table(["shard", "reason"], status[list: "quarantines"]).section("Quarantined"),
            status[field: "division"] == .null ? nil : Shards.Divide.text(of: status[field: "division"]),
            text(ofMoves: status[list: "moves"].map(names.named)),
            Table(["kind", "shard", "node", "state", "by", "at", "reason"], orders).section("Ordered"),
        ]
        return parts.compactMap(\.self).joined(separator: "\n\n")
    }

    /// A new node starts a hundred moves, which would push the verdict off the screen.
    private static func text(ofMoves moves: [JSONValue]) -> String? {
        let shown = Output.isTerminal ? Array(moves.prefix(8)) : moves
        let rest = shown.count == moves.count ? "" : "\nand \(moves.count - shown.count) more"
        return Table(["shard", "from", "to", "state"], shown).section("Under way").map { $0 + rest }
    }

    private static func text(ofShards counts: JSONValue) -> String {
        let states = ["owned", "preparing", "moving", "unowned", "quarantined", "failed"]
        let all = states.filter { counts[number: $0] ?? 0 > 0 }.map { "\(counts[cell: $0]) \($0)" }
        return all.isEmpty ? "none" : all.joined(separator: ", ")
    }

    private static let logColumns: [Column] = [
        Column("log", "name"), "leader", "records",
        Column("used") { log in
            guard let used = log[number: "bytes"] else { return "-" }
            guard let most = log[number: "bytes_max"], most > 0 else { return "\(used) B" }
            return "\(used) of \(most) B (\(used * 100 / most) %)"
        },
        Column("replicas") { "\($0[cell: "replicas_current"]) of \($0[cell: "replicas"]) current" }, "problem",
    ]
}

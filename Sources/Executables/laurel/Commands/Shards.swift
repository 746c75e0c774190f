import ArgumentParser
import Formats

struct Shards: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "The shards of a cluster: list, show, move, unpin, rebalance, divide, verify, quarantine, release.",
        subcommands: [
            List.self, Show.self, Move.self, Unpin.self, Rebalance.self, Divide.self, Verify.self, Quarantine.self,
            Release.self,
        ])

    private static let columns: [Column] = [
        "shard", "state", "owner", "epoch", "number", "checkpoint",
        Column("followers") { $0[list: "followers"].map { "\($0[cell: "node"])(-\($0[cell: "lag"]))" } }, "pinned_to",
        "reason",
    ]

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract:
                "List all shards: their owners, and their followers with the number of records that each is behind.")
        @OptionGroup var options: NameOptions

        func run() async throws {
            let client = try options.admin.client()
            let shards = try await client.send(.get, "shards", expecting: "items")
            Cluster.warnOfUnknownOrders(in: shards)
            let names = await options.nodeNames(from: client)
            try options.show(shards[list: "items"].map(names.named), as: columns)
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show one shard, as each node sees it.")
        @Argument(help: "The number of the shard.") var shard: Int
        @OptionGroup var options: NameOptions

        func run() async throws {
            let client = try options.admin.client()
            let found = try await client.send(.get, "shards/\(escaped(shard))", expecting: "state")
            Cluster.warnOfUnknownOrders(in: found)
            let names = await options.nodeNames(from: client)
            let head = Table.lines(of: names.named(found), columns + ["target", "leaderboards", "memory_bytes"])
            try options.show(found, text: head + "\n\n" + Table(views, found[list: "views"].map(names.named)).text)
        }
    }

    private static let views: [Column] = [
        "node", "role", "behind", "epoch", "number", "position", "hash", "checkpoint", "leaderboards", "memory_bytes",
        "problem", "quarantine",
    ]

    struct Move: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Move a shard to a node and pin it there. The node follows the shard first.")
        @Argument(help: "The number of the shard.") var shard: Int
        @Option(help: "The id or the name of the node.") var to: String
        @OptionGroup var order: OrderOptions
        @OptionGroup var waiting: WaitOptions
        @OptionGroup var options: NameOptions

        func run() async throws {
            let client = try options.admin.client()
            let body = order.body.setting("to", to: .string(to))
            let answer = try await client.send(.post, "shards/\(escaped(shard))/move", body: body, expecting: "moves")
            let names = await options.allNames(from: client)
            if order.dryRun { return try options.show(moves: answer, names: names) }
            let patience = Patience(seconds: waiting.timeout)
            var progress = Progress()
            defer { progress.end() }
            let id = answer[list: "orders"].first?[text: "node"] ?? to
            while !waiting.noWait {
                let found = try await client.send(.get, "shards/\(escaped(shard))", expecting: "state")
                let (isMoved, owner) = (found[text: "owner"] == id, names.named(found)[cell: "owner"])
                progress.show(
                    !isMoved && found[text: "state"] == "preparing"
                        ? "shard \(shard): node \(to) follows it first"
                        : "shard \(shard): owned by node \(owner), record \(found[cell: "number"])")
                if isMoved { break }
                try await patience.wait(for: "Moving shard \(shard)")
            }
            progress.end()
            try options.show(moves: answer, names: names)
        }
    }

    struct Unpin: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Unpin a shard. It stays where it is until balancing moves it.")
        @Argument(help: "The number of the shard.") var shard: Int
        @OptionGroup var order: OrderOptions
        @OptionGroup var options: NameOptions

        func run() async throws {
            try await options.send(.post, "shards/\(escaped(shard))/unpin", body: order.body)
        }
    }

    struct Rebalance: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Unpin all shards, and show which of them move as a result.")
        @OptionGroup var order: OrderOptions
        @OptionGroup var options: NameOptions

        func run() async throws {
            try await options.send(.post, "shards/rebalance", body: order.body)
        }
    }

    struct Quarantine: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract:
                "Put a shard in quarantine until it is released, even after restarts. It serves no requests meanwhile.")
        @Argument(help: "The number of the shard.") var shard: Int
        @Option(help: "The reason, for people.") var reason: String
        @OptionGroup var options: AdminOptions

        func run() async throws {
            let answer = try await options.client().send(
                .post, "shards/\(escaped(shard))/quarantine", body: ["reason": .string(reason)], expecting: "orders")
            if let order = answer[list: "orders"].first { try options.show(order, as: Shards.orders) }
        }
    }

    static let orders: [Column] = ["kind", "shard", "state", "reason", "by", "at"]
}

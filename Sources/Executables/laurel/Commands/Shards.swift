import ArgumentParser
import Formats

struct Shards: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "The shards of a cluster: list, show, move, unpin, rebalance, divide, verify, quarantine, release.",
        subcommands: [
            List.self, Show.self, Move.self, Unpin.self, Rebalance.self, Divide.self, Verify.self, Quarantine.self,
            Release.self,
        ])

    private static let columns: [Column<Shard>] = [
        Column("shard", \.shard), Column("state", \.state), Column("owner", \.owner), Column("epoch", \.epoch),
        Column("number", \.number), Column("checkpoint", \.checkpoint), Column("followers", \.followers),
        Column("pinned_to", \.pinnedTo), Column("reason", \.reason),
    ]

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract:
                "List all shards: their owners, and their followers with the number of records that each is behind.")
        @OptionGroup var naming: NameOptions
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run { client in
                let shards: Answer<Page<Shard>> = try await client.send(.get, "shards")
                Cluster.warn(unless: shards.content.ordersKnown)
                if options.json { return try options.show(shards.content.items, as: Shards.columns) }
                let names = await naming.nodeNames(from: client, options)
                let named: [Shard] = shards.content.items.map { names.named($0.content) }
                Output.say(Table(columns: Shards.columns, items: named).text)
            }
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show one shard, as each node sees it.")
        @Argument(help: "The number of the shard.") var shard: Int
        @OptionGroup var naming: NameOptions
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run { client in
                let found: Answer<Shard> = try await client.send(.get, "shards/\(escaped(shard))")
                Cluster.warn(unless: found.content.ordersKnown)
                if options.json { return try Output.json(found.document) }
                let names = await naming.nodeNames(from: client, options)
                let named: Shard = names.named(found.content)
                let views: [JSONValue] = (found.content.views ?? []).map { names.named($0) }
                Output.say(Table.lines(of: named, Shards.fields))
                Output.say("")
                Output.say(Table(columns: Shards.views, items: views).text)
            }
        }
    }

    private static let fields =
        columns + [
            Column("target", \.target), Column("leaderboards", \.leaderboards), Column("memory_bytes", \.memoryBytes),
        ]
    private static let views: [JSONColumn] = [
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
        @OptionGroup var naming: NameOptions
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run { client in
                let answer = try await send(client)
                let names = await naming.nodeNames(from: client, options)
                if order.dryRun { return try options.show(moves: answer, names: names) }
                let patience = Patience(seconds: waiting.timeout)
                var progress = Progress()
                defer { progress.end() }
                let id = answer.content.orders.first?.content.node ?? to
                while !waiting.noWait {
                    let found: Answer<Shard> = try await client.send(.get, "shards/\(escaped(shard))")
                    let isMoved = found.content.owner == id
                    let owner = names.title(found.content.owner.cell)
                    progress.show(
                        !isMoved && found.content.state == "preparing"
                            ? "shard \(shard): node \(to) follows it first"
                            : "shard \(shard): owned by node \(owner), record \(found.content.number.cell)")
                    if isMoved { break }
                    try await patience.wait(for: "Moving shard \(shard)")
                }
                progress.end()
                try options.show(moves: answer, names: names)
            }
        }

        private func send(_ client: AdminClient) async throws -> Answer<OrderResult> {
            let body = JSONValue.members(("to", .string(to)), ("dry_run", order.dryRun ? .boolean(true) : nil))
            return try await client.send(.post, "shards/\(escaped(shard))/move", body: body)
        }
    }

    struct Unpin: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Unpin a shard. It stays where it is until balancing moves it.")
        @Argument(help: "The number of the shard.") var shard: Int
        @OptionGroup var order: OrderOptions
        @OptionGroup var naming: NameOptions
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.send(.post, "shards/\(escaped(shard))/unpin", body: order.body, showMoves: naming)
        }
    }

    struct Rebalance: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Unpin all shards, and show which of them move as a result.")
        @OptionGroup var order: OrderOptions
        @OptionGroup var naming: NameOptions
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.send(.post, "shards/rebalance", body: order.body, showMoves: naming)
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
            try await options.run {
                let answer: Answer<OrderResult> = try await $0.send(
                    .post, "shards/\(escaped(shard))/quarantine", body: .members(("reason", .string(reason))))
                if let order = answer.content.orders.first { try options.show(order, as: Shards.orders) }
            }
        }
    }

    static let orders: [Column<Order>] = [
        Column("kind", \.kind), Column("shard", \.shard), Column("state", \.state), Column("reason", \.reason),
        Column("by", \.by), Column("at", \.at),
    ]
}

import ArgumentParser

struct Shards: ParsableCommand {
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
        @Flag(help: "Show nodes by their names. The default on a terminal.") var names = false
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run { client in
                let shards: Answer<Page<Shard>> = try await client.send(.get, "shards")
                Cluster.warn(unless: shards.content.ordersKnown)
                guard !options.json, names || Output.isTerminal else {
                    return try options.show(shards.content.items, as: Shards.columns)
                }
                let nodes: Answer<Page<Node>> = try await client.send(.get, "nodes")
                let known: [Node] = nodes.content.items.map(\.content)
                let named: [Shard] = shards.content.items.map { $0.content.naming(known) }
                Output.say(Table(columns: Shards.columns, items: named).text)
            }
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show one shard, as each node sees it.")
        @Argument(help: "The number of the shard.") var shard: Int
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run {
                let found: Answer<Shard> = try await $0.send(.get, "shards/\(escaped(shard))")
                Cluster.warn(unless: found.content.ordersKnown)
                if options.json { return try Output.json(found.document) }
                Output.say(Table.lines(of: found.content, Shards.fields))
                Output.say("")
                Output.say(Table(columns: Shards.views, items: found.content.views ?? []).text)
            }
        }
    }

    private static let fields =
        columns + [
            Column("target", \.target), Column("leaderboards", \.leaderboards), Column("memory_bytes", \.memoryBytes),
        ]
    private static let views: [Column<Shard.View>] = [
        Column("node", \.node), Column("role", \.role), Column("behind", \.behind), Column("epoch", \.epoch),
        Column("number", \.number), Column("position", \.position), Column("hash", \.hash),
        Column("checkpoint", \.checkpoint), Column("leaderboards", \.leaderboards),
        Column("memory_bytes", \.memoryBytes), Column("problem", \.problem), Column("quarantine", \.quarantine),
    ]

    struct Move: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Move a shard to a node and pin it there. The node follows the shard first.")
        @Argument(help: "The number of the shard.") var shard: Int
        @Option(help: "The id or the name of the node.") var to: String
        @OptionGroup var order: OrderOptions
        @OptionGroup var waiting: WaitOptions
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run { client in
                let answer = try await send(client)
                if order.dryRun { return try options.show(moves: answer) }
                let patience = Patience(seconds: waiting.timeout)
                var progress = Progress()
                defer { progress.end() }
                let id = answer.content.orders.first?.content.node ?? to
                while !waiting.noWait {
                    let found: Answer<Shard> = try await client.send(.get, "shards/\(escaped(shard))")
                    let isMoved = found.content.owner == id
                    progress.show(
                        !isMoved && found.content.state == "preparing"
                            ? "shard \(shard): node \(to) follows it first"
                            : "shard \(shard): owned by node \(found.content.owner.cell), record \(found.content.number.cell)"
                    )
                    if isMoved { break }
                    try await patience.wait(for: "Moving shard \(shard)")
                }
                progress.end()
                try options.show(moves: answer)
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
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run {
                try options.show(moves: await $0.send(.post, "shards/\(escaped(shard))/unpin", body: order.body))
            }
        }
    }

    struct Rebalance: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Unpin all shards, and show which of them move as a result.")
        @OptionGroup var order: OrderOptions
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run {
                try options.show(moves: await $0.send(.post, "shards/rebalance", body: order.body))
            }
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

extension Shard {
    /// With names in place of the numbers of nodes. A node keeps its number if it has no name, or shares it.
    fileprivate func naming(_ nodes: [Node]) -> Shard {
        func title(_ id: String) -> String {
            guard let name = nodes.first(where: { $0.id == id })?.name, !name.isEmpty else { return id }
            return nodes.contains(where: { $0.name == name && $0.id != id }) ? id : name
        }
        var named = self
        named.owner = owner.map(title)
        named.pinnedTo = pinnedTo.map(title)
        named.followers = followers.map { Follower(node: title($0.node), lag: $0.lag) }
        return named
    }
}

import ArgumentParser
import Formats

struct Nodes: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "The nodes of a cluster: list, drain, resume, remove.",
        subcommands: [List.self, Drain.self, Resume.self, Remove.self])

    static let columns: [Column<Node>] = [
        Column("id", \.id), Column("name", \.name), Column("address", \.address),
        Column("zone") { $0.zone.isEmpty ? "-" : $0.zone }, Column("weight", \.weight), Column("state", state),
        Column("version") { $0.version.isEmpty ? "-" : $0.version }, Column("owned", \.owned),
        Column("followed", \.followed), Column("quarantined", \.quarantined),
        Column("load") { $0.load.map { "\(Double($0) / 1000)" } }, Column("pool", \.pool), Column("problem", \.problem),
    ]

    /// Including orders.
    @Sendable private static func state(_ node: Node) -> String {
        ([node.state] + (node.drained ? ["drained"] : []) + (node.removed ? ["removed"] : [])).joined(separator: ", ")
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List all nodes, and how many shards each owns and follows.")
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run {
                let nodes: Answer<Page<Node>> = try await $0.send(.get, "nodes")
                Cluster.warn(unless: nodes.content.ordersKnown)
                try options.show(nodes.content.items, as: Nodes.columns)
            }
        }
    }

    struct Drain: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract:
                "Move all shards away from a node, until it is resumed, even after restarts. It still accepts requests."
        )
        @Argument(help: "The id or the name of the node.") var node: String
        @OptionGroup var order: OrderOptions
        @OptionGroup var waiting: WaitOptions
        @OptionGroup var naming: NameOptions
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run { client in
                let answer: Answer<OrderResult> = try await client.send(
                    .post, "nodes/\(escaped(node))/drain", body: order.body)
                // Another node may get the name in the meantime, so the id is used from here on.
                let id = answer.content.orders.first?.content.node ?? node
                await warnIfLastOfPool(id, client)
                if !order.dryRun, !waiting.noWait { try await wait(client, for: id) }
                let names = await naming.nodeNames(from: client, options)
                try options.show(moves: answer, names: names)
            }
        }

        /// The order stands even if the nodes can't be listed.
        private func warnIfLastOfPool(_ id: String, _ client: AdminClient) async {
            guard let answer: Answer<Page<Node>> = try? await client.send(.get, "nodes") else {
                return Progress.say("Warning: the nodes can't be listed, so node \(node) may be the last of its pool.")
            }
            let nodes = answer.content.items.map(\.content)
            guard let found = nodes.first(where: { $0.id == id || $0.name == id }), found.weight > 0 else { return }
            let hasSubstitute = nodes.contains {
                $0.id != found.id && $0.pool == found.pool && $0.weight > 0 && !$0.drained && !$0.removed
                    && !["dead", "left"].contains($0.state)
            }
            if hasSubstitute { return }
            Progress.say("Warning: node \(node) is the last of its pool, so its shards go to another pool's nodes.")
        }

        private func wait(_ client: AdminClient, for id: String) async throws {
            let patience = Patience(seconds: waiting.timeout)
            var progress = Progress()
            defer { progress.end() }
            while true {
                let nodes: Answer<Page<Node>> = try await client.send(.get, "nodes")
                guard let found = nodes.content.items.map(\.content).first(where: { $0.id == id }) else { return }
                progress.show("node \(node): \(found.owned.cell) shards owned, \(found.followed.cell) followed")
                if found.owned == 0, found.followed == 0 { return }
                // A node that is gone can't report that it is done.
                if found.owned == nil, ["dead", "left"].contains(found.state) { return }
                try await patience.wait(for: "Draining node \(node)")
            }
        }
    }

    struct Resume: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Let a drained or removed node take shards again.")
        @Argument(help: "The id or the name of the node.") var node: String
        @OptionGroup var order: OrderOptions
        @OptionGroup var naming: NameOptions
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.send(.post, "nodes/\(escaped(node))/resume", body: order.body, showMoves: naming)
        }
    }

    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Remove a node that is gone forever. If it comes back it takes no shards until it is resumed.")
        @Argument(help: "The id or the name of the node.") var node: String
        @Flag(
            help:
                "Also if the node is alive, which moves its shards away, or if it is dead and still owns shards, which other nodes take over. Shards are unpinned from it."
        ) var force = false
        @OptionGroup var order: OrderOptions
        @OptionGroup var naming: NameOptions
        @OptionGroup var options: AdminOptions

        func run() async throws {
            let body = JSONValue.members(
                ("force", force ? .boolean(true) : nil), ("dry_run", order.dryRun ? .boolean(true) : nil))
            try await options.send(.post, "nodes/\(escaped(node))/remove", body: body, showMoves: naming)
        }
    }
}

import ArgumentParser
import Formats

struct Nodes: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "The nodes of a cluster: list, drain, resume, remove.",
        subcommands: [List.self, Drain.self, Resume.self, Remove.self])

    static let columns: [Column] = [
        "id", "name", "address", Column("zone") { $0[text: "zone"] == "" ? nil : $0["zone"] }, "weight",
        Column("state", state), Column("version") { $0[text: "version"] == "" ? nil : $0["version"] }, "owned",
        "followed", "quarantined", Column("load") { $0[number: "load"].map { "\(Double($0) / 1000)" } }, "pool",
        "problem",
    ]

    /// Including orders.
    @Sendable private static func state(_ node: JSONValue) -> String {
        ([node[cell: "state"]] + ["drained", "removed"].filter { node[flag: $0] }).joined(separator: ", ")
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List all nodes, and how many shards each owns and follows.")
        @OptionGroup var options: AdminOptions

        func run() async throws { try await options.list("nodes", query: nil, show: columns) }
    }

    struct Drain: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract:
                "Move all shards away from a node, until it is resumed, even after restarts. It still accepts requests."
        )
        @Argument(help: "The id or the name of the node.") var node: String
        @OptionGroup var order: OrderOptions
        @OptionGroup var waiting: WaitOptions
        @OptionGroup var options: NameOptions

        func run() async throws {
            let client = try options.admin.client()
            let answer = try await client.send(
                .post, "nodes/\(escaped(node))/drain", body: order.body, expecting: "moves")
            // Another node may get the name in the meantime, so the id is used from here on.
            let id = answer[list: "orders"].first?[text: "node"] ?? node
            await warnIfLastOfPool(id, client)
            if !order.dryRun, !waiting.noWait { try await wait(client, for: id) }
            let names = await options.allNames(from: client)
            try options.show(moves: answer, names: names)
        }

        /// The order stands even if the nodes can't be listed.
        private func warnIfLastOfPool(_ id: String, _ client: AdminClient) async {
            guard let nodes = try? await client.nodes() else {
                return Progress.say("Warning: the nodes can't be listed, so node \(node) may be the last of its pool.")
            }
            let found = nodes.first { $0[text: "id"] == id || $0[text: "name"] == id }
            guard let found, found[number: "weight"] != 0 else { return }
            let hasSubstitute = nodes.filter { $0 != found && $0["pool"] == found["pool"] }.contains {
                $0[number: "weight"] != 0 && !$0[flag: "drained"] && !$0[flag: "removed"]
                    && !["dead", "left"].contains($0[cell: "state"])
            }
            if hasSubstitute { return }
            Progress.say("Warning: node \(node) is the last of its pool, so its shards go to another pool's nodes.")
        }

        private func wait(_ client: AdminClient, for id: String) async throws {
            let patience = Patience(seconds: waiting.timeout)
            var progress = Progress()
            defer { progress.end() }
            while true {
                guard let found = try await client.nodes().first(where: { $0[text: "id"] == id }) else { return }
                progress.show("node \(node): \(found[cell: "owned"]) shards owned, \(found[cell: "followed"]) followed")
                if found[number: "owned"] == 0, found[number: "followed"] == 0 { return }
                // A node that is gone can't report that it is done.
                if found[number: "owned"] == nil, ["dead", "left"].contains(found[cell: "state"]) { return }
                try await patience.wait(for: "Draining node \(node)")
            }
        }
    }

    struct Resume: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Let a drained or removed node take shards again.")
        @Argument(help: "The id or the name of the node.") var node: String
        @OptionGroup var order: OrderOptions
        @OptionGroup var options: NameOptions

        func run() async throws {
            try await options.send(.post, "nodes/\(escaped(node))/resume", body: order.body)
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
        @OptionGroup var options: NameOptions

        func run() async throws {
            let body = order.body.setting("force", to: force ? .boolean(true) : nil)
            try await options.send(.post, "nodes/\(escaped(node))/remove", body: body)
        }
    }
}

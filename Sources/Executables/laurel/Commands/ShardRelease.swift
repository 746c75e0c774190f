import ArgumentParser
import Formats

extension Shards {
    struct Release: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "End the quarantine of a shard. Its log is checked, and damage puts it in quarantine again.",
            discussion: """
                With --accept-loss a shard whose log has lost its end continues from what is left. All later records are void \
                forever, also on nodes and in checkpoints that come back later. --dry-run shows what is known to be lost, and \
                where more records than in the log were seen. Before that, make sure that the log's servers and all nodes are \
                running, and keep a copy of their data.
                """)
        @Argument(help: "The number of the shard.") var shard: Int
        @Flag(help: "Give up acknowledged records that the log has lost. Needs --yes.") var acceptLoss = false
        @Flag(help: "With --accept-loss: show what would be lost, and change nothing.") var dryRun = false
        @Flag(help: "With --accept-loss: continue from the newest checkpoint of any node, which has more than the log.")
        var fromCheckpoint = false
        @OptionGroup var confirmation: Confirmation
        @OptionGroup var options: NameOptions

        func run() async throws {
            guard acceptLoss else {
                guard !dryRun else { throw Failure(.usage, "--dry-run needs --accept-loss.") }
                guard !fromCheckpoint else { throw Failure(.usage, "--from-checkpoint needs --accept-loss.") }
                return try await release()
            }
            if !dryRun {
                try confirmation.check(
                    "This gives up the records that the log of shard \(shard) has lost: --dry-run shows which.")
            }
            let client = try options.admin.client()
            let names = await options.nodeNames(from: client)
            let found = try await send(("dry_run", .boolean(true)), to: client)
            guard found[list: "problems"].isEmpty else {
                try show(found, names)
                throw Failure(.conflict, "Shard \(shard) can't continue from what its log has.")
            }
            if dryRun { return try show(found, names) }
            // The node refuses if the log has changed since, so exactly what was found is given up.
            try show(try await send(("last_record", found[field: "last_record"]), to: client), names)
        }

        private func release() async throws {
            let answer = try await options.admin.client().send(
                .post, "shards/\(escaped(shard))/release", expecting: "orders")
            let order = answer[list: "orders"].first.map { Table.lines(of: $0, Shards.orders) }
            try options.show(
                answer, text: order ?? "No operator quarantined shard \(shard). The nodes will check it again.")
        }

        private func send(_ member: (String, JSONValue?), to client: AdminClient) async throws -> JSONValue {
            // The node reads the log from the newest checkpoint to its end, which takes time.
            try await client.send(
                .post, "shards/\(escaped(shard))/release",
                body: .members(
                    ("accept_loss", .boolean(true)), ("from_checkpoint", fromCheckpoint ? .boolean(true) : nil), member),
                within: 300, expecting: "problems")
        }

        private func show(_ loss: JSONValue, _ names: NodeNames) throws {
            let witnesses = Table(Self.witnesses, loss[list: "ahead"].map(names.named))
            var parts = [Table.lines(of: loss, Self.fields)]
            if !witnesses.rows.isEmpty { parts += ["Nodes ahead of the log", witnesses.text] }
            parts += loss[texts: "problems"].map(Output.printable)
            try options.show(loss, text: parts.joined(separator: "\n\n"))
        }

        private static let fields: [Column] = [
            "shard", "last_record", "last_epoch",
            Column("lost") { loss in
                guard let first = loss[number: "lost_from"] else { return "nothing is known to be missing" }
                return first == loss[number: "lost_to"]
                    ? "record \(first)" : "records \(first) to \(loss[cell: "lost_to"])"
            },
            Column("made_from") { loss in
                switch loss[number: "made_from"] {
                case nil: "-"
                case 0: "the log alone"
                case let number?: "a checkpoint of record \(number)"
                }
            },
            "done",
        ]
        private static let witnesses: [Column] = ["seen_in", "node", "generation", "number", "epoch"]
    }
}

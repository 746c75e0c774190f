import ArgumentParser
import Formats

extension Regions {
    /// The node takes one step per request. This command repeats the request until the promotion is complete.
    struct Promote: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Replace a region by its mirror, step by step. Can be run again.",
            discussion: """
                Run it against a node that mirrors the region. It seals the old region's log, after which nothing is \
                acknowledged there, waits until the mirror is complete, records what is lost, waits until the connection between \
                the NATS servers of both regions is cut, and lets the mirror accept records.
                """)
        @Argument(help: "The name of the region.") var region: String
        @Flag(help: "Show the next step, and change nothing.") var dryRun = false
        @Flag(
            help:
                "Also if the old region can't be reached. You confirm that none of its NATS servers is running, and that none will be started again with its data. Records missing in the mirror are lost."
        ) var acceptLoss = false
        @Option(help: "How long to wait for the mirror, and for the connection to be cut, in seconds.") var timeout =
            300
        @OptionGroup var confirmation: Confirmation
        @OptionGroup var options: AdminOptions

        func run() async throws {
            if !dryRun {
                try confirmation.check("This seals the log of the old region: --dry-run shows the next step.")
            }
            let client = try options.client()
            let answer = dryRun ? try await send(client) : try await promote(client)
            if options.json { return try Output.json(answer) }
            if dryRun { Output.say("Next: \(Self.text(answer, isAhead: true))") }
            Output.say(Table(Self.columns, answer[list: "logs"]).text)
            if !dryRun {
                Output.say(
                    "\nStart nodes of region \(region) on these NATS servers, and give all regions the next epoch: docs/cluster/regions.md"
                )
            }
        }

        private func send(_ client: AdminClient) async throws -> JSONValue {
            let body = JSONValue.members(
                ("accept_loss", acceptLoss ? .boolean(true) : nil), ("dry_run", dryRun ? .boolean(true) : nil))
            return try await client.send(
                .post, "regions/\(escaped(region))/promote", body: body, within: 120, expecting: "step")
        }

        /// Returns the last step. Only an earlier one has the last record of each shard, which is added.
        private func promote(_ client: AdminClient) async throws -> JSONValue {
            let patience = Patience(seconds: timeout)
            var progress = Progress()
            defer { progress.end() }
            var shards: [JSONValue] = []
            while true {
                let answer = try await send(client)
                if !answer[list: "shards"].isEmpty { shards = answer[list: "shards"] }
                let text = Self.text(answer, isAhead: false)
                progress.show(text)
                switch answer[cell: "step"] {
                case "done": return answer.setting("shards", to: .array(shards))
                case "cut", "catch_up":
                    guard !patience.isOver else {
                        throw Failure(.unavailable, "\(text): this takes longer than --timeout. Run the command again.")
                    }
                    try await Task.sleep(for: .milliseconds(500))
                default: progress.end()
                }
            }
        }

        /// - Parameter isAhead: whether the step isn't done yet
        private static func text(_ answer: JSONValue, isAhead: Bool) -> String {
            let streams = answer[texts: "streams"].joined(separator: ", ")
            switch answer[cell: "step"] {
            case "seal":
                return isAhead ? "seal the origins of \(streams)" : "fenced: the origins of \(streams) are sealed"
            case "catch_up": return "waiting until \(streams) are complete"
            case "note":
                return isAhead
                    ? "record where \(streams) end, and what is lost" : "recorded where \(streams) end"
            case "cut":
                return
                    "waiting until the connection to the old region's NATS servers is cut: remove the leafnode remotes from the configuration of these servers, and restart them one by one"
            case "take_over": return isAhead ? "let \(streams) accept records" : "\(streams) accept records"
            default: return isAhead ? "nothing, no stream is a mirror any more" : "done"
            }
        }

        private static let columns: [Column] = [
            Column("log", "name"), "mirror", "last", "origin_last", "origin_sealed", "fenced",
            Column("lost") { log in
                guard log[number: "noted_last"] != nil else { return "-" }
                let window = log[field: "loss_window_ms"]
                return window == .null ? "not known" : window == .integer(0) ? "nothing" : "the last \(window.cell) ms"
            },
        ]
    }
}

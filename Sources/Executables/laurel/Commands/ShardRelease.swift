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
        @OptionGroup var naming: NameOptions
        @OptionGroup var options: AdminOptions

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
            try await options.run { client in
                let names = await naming.nodeNames(from: client, options)
                let found = try await send(("dry_run", .boolean(true)), to: client)
                guard !dryRun, found.content.problems.isEmpty else {
                    try show(found, names)
                    guard found.content.problems.isEmpty else {
                        throw Failure(.conflict, "Shard \(shard) can't continue from what its log has.")
                    }
                    return
                }
                // The node refuses if the log has changed since, so exactly what was found is given up.
                let last = found.content.lastRecord.map(JSONValue.integer) ?? .null
                try show(try await send(("last_record", last), to: client), names)
            }
        }

        private func release() async throws {
            try await options.run {
                let answer: Answer<OrderResult> = try await $0.send(.post, "shards/\(escaped(shard))/release")
                if options.json { return try Output.json(answer.document) }
                guard let order = answer.content.orders.first else {
                    return Output.say("There is no such order; the nodes look at shard \(shard) again.")
                }
                try options.show(order, as: Shards.orders)
            }
        }

        private func send(_ member: (String, JSONValue?), to client: AdminClient) async throws -> Answer<ShardLoss> {
            // The node reads the log from the newest checkpoint to its end, which takes time.
            try await client.send(
                .post, "shards/\(escaped(shard))/release",
                body: .members(
                    ("accept_loss", .boolean(true)), ("from_checkpoint", fromCheckpoint ? .boolean(true) : nil), member),
                within: 300)
        }

        private func show(_ answer: Answer<ShardLoss>, _ names: NodeNames) throws {
            if options.json { return try Output.json(answer.document) }
            Output.say(Table.lines(of: answer.content, Self.fields))
            if !answer.content.ahead.isEmpty {
                Output.say("\nMore than the log has was seen by\n")
                Output.say(Table(columns: Self.witnesses, items: answer.content.ahead.map { names.named($0) }).text)
            }
            for problem in answer.content.problems { Output.say("\n" + Output.printable(problem)) }
        }

        private static let fields: [Column<ShardLoss>] = [
            Column("shard", \.shard), Column("last_record", \.lastRecord), Column("last_epoch", \.lastEpoch),
            Column("lost") { loss in
                guard let first = loss.lostFrom else { return "nothing is known to be missing" }
                return first == loss.lostTo ? "record \(first)" : "records \(first) to \(loss.lostTo.cell)"
            },
            Column("made_from") { loss in
                switch loss.madeFrom {
                case nil: "-"
                case 0: "the log alone"
                case let number?: "a checkpoint of record \(number)"
                }
            },
            Column("done", \.done),
        ]
        private static let witnesses: [JSONColumn] = ["seen_in", "node", "generation", "number", "epoch"]
    }
}

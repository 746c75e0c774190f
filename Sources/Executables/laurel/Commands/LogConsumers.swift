import ArgumentParser
import Formats

extension Log {
    struct Consumers: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Consumers for which a cluster's log keeps its records.",
            subcommands: [List.self, Remove.self], defaultSubcommand: List.self)

        static let columns: [Column] = [
            Column("consumer", "name"), "log",
            Column("shards") { $0[list: "shards"].isEmpty ? "all" : $0["shards"].cell }, "unacknowledged",
            "oldest", "holds_cut",
        ]

        struct List: AsyncParsableCommand {
            static let configuration = CommandConfiguration(
                abstract:
                    "List durable consumers, what each hasn't acknowledged, and whether it blocks log truncation."
            )
            @OptionGroup var options: AdminOptions

            func run() async throws {
                let answer = try await options.client().send(.get, "log/consumers", expecting: "unanswered")
                try options.show(answer[list: "items"], as: Consumers.columns)
                guard let first = answer[list: "unanswered"].first else { return }
                let problem = Output.printable(first[cell: "problem"])
                throw Failure(.unavailable, "The consumers of \(first[cell: "log"]) can't be listed: \(problem)")
            }
        }

        struct Remove: AsyncParsableCommand {
            static let configuration = CommandConfiguration(
                abstract: "Remove a consumer from all logs, which then no longer keep records for it.")
            @Argument(help: "The name of the consumer.") var consumer: String
            @Option(help: "Only in the log of this name.") var log: String?
            @Flag(help: "Show what it hasn't acknowledged, and change nothing.") var dryRun = false
            @OptionGroup var confirmation: Confirmation
            @OptionGroup var options: AdminOptions

            func run() async throws {
                if !dryRun {
                    try confirmation.check(
                        "Consumer \(consumer) will miss the records that it hasn't acknowledged: --dry-run shows how many."
                    )
                }
                let body = JSONValue.members(
                    ("consumer", .string(consumer)), ("log", log.map(JSONValue.string)),
                    ("dry_run", dryRun ? .boolean(true) : nil))
                let answer = try await options.client().send(
                    .post, "log/consumers/remove", body: body, within: 60, expecting: "consumers")
                try options.show(answer, text: Table(Consumers.columns, answer[list: "consumers"]).text)
            }
        }
    }
}

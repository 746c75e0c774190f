import ArgumentParser
import Formats

struct Prices: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "What plans cost: list, preview, set.", subcommands: [List.self, Preview.self, Set.self])

    private static let columns = "plan version from base currency"

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List the versions of a plan's prices. --json has their tiers.")
        @Argument(help: "The id of the plan.") var plan: String
        @OptionGroup var options: AdminOptions

        func run() async throws { try await options.send(.get, "plans/\(escaped(plan))/prices", showItems: columns) }
    }

    struct Preview: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show what each tenant of a plan would have paid.")
        @Argument(help: "The id of the plan.") var plan: String
        @Argument(help: "A file with prices in JSON, or - for standard input.") var file: String
        @Option(help: "Such as 2026-11. Default: the last one.") var month: String?
        @OptionGroup var options: AdminOptions

        func run() async throws {
            let body = try JSONFile.read(file).setting("month", to: month.map(JSONValue.string))
            let columns = "tenant total currency new_total new_currency"
            try await options.send(.post, "plans/\(escaped(plan))/prices/preview", body: body, showItems: columns)
        }
    }

    struct Set: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Add a version of a plan's prices.",
            discussion:
                "A plan's first prices count from this month on, others from the next, unless the file has a later \"from\"."
        )
        @Argument(help: "The id of the plan.") var plan: String
        @Argument(help: "A file with prices in JSON, or - for standard input.") var file: String
        @OptionGroup var options: AdminOptions

        func run() async throws {
            let body = try JSONFile.read(file)
            let version = try await options.client().send(
                .put, "plans/\(escaped(plan))/prices", body: body, expecting: "plan")
            try options.show(version, text: Table(Column.all(columns), [version]).text)
        }
    }
}

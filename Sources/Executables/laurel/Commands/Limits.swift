import ArgumentParser
import Formats

struct Limits: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "The limits of a project: the quotas of its plan, and its rates.",
        subcommands: [Show.self, Set.self])

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show quotas, how much of them is used, and rates.")
        @Argument(help: "The id of the project.") var project: String
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run { try await Limits.show(project, $0, options) }
        }
    }

    struct Set: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Change the rates of a project. Quotas belong to the plan: tenants set-plan, plans set.")
        @Argument(help: "The id of the project.") var project: String
        @Option(help: "The rate of the whole project, such as 100/s or 50/10s:200, or none.") var rate: RateArgument?
        @Option(help: "The rate of each key without a rate of its own.") var keyRate: RateArgument?
        @Option(help: "The rate of each user with a player token.") var userRate: RateArgument?
        @Option(help: "The rate of each address.") var addressRate: RateArgument?
        @OptionGroup var change: ChangeOptions
        @OptionGroup var options: AdminOptions

        func run() async throws {
            let body = JSONValue.members(
                ("rate", rate?.value), ("key_rate", keyRate?.value), ("user_rate", userRate?.value),
                ("address_rate", addressRate?.value))
            guard body != [:] else { throw Failure.nothingToChange }
            try await options.run {
                let _: Answer<ProjectSettings> = try await $0.send(
                    .patch, "projects/\(escaped(project))/settings", body: body, version: change.ifVersion)
                try await Limits.show(project, $0, options)
            }
        }
    }

    private static func show(_ project: String, _ client: AdminClient, _ options: AdminOptions) async throws {
        let limits: Answer<ProjectLimits> = try await client.send(.get, "projects/\(escaped(project))/limits")
        if options.json { return try Output.json(limits.document) }
        Output.say(Table(columns: columns, items: rows(limits.content)).text)
    }

    private struct Row {
        var limit: String
        var owner: String
        var value: String
        var used: String
    }

    private static let columns: [Column<Row>] = [
        Column("limit", \.limit), Column("of", \.owner), Column("value", \.value), Column("used", \.used),
    ]

    private static func rows(_ limits: ProjectLimits) -> [Row] {
        let plan = "plan \(limits.plan)"
        let quotas = Plans.limits.map {
            Row(
                limit: $0, owner: plan, value: limits.quota[field: $0].cell(ifNull: "unlimited"),
                used: limits.use[$0].cell)
        }
        let own = rates.map { Row(limit: $0, owner: "project", value: limits.rates[field: $0].rateCell, used: "-") }
        return quotas + [Row(limit: "rate", owner: plan, value: limits.quota[field: "rate"].rateCell, used: "-")] + own
    }

    /// The project settings that are rate limits.
    static let rates = ["rate", "key_rate", "user_rate", "address_rate"]
}

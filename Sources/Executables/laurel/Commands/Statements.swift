import ArgumentParser
import Formats

struct Statements: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "What tenants owe: list, month, show, export, verify.",
        subcommands: [List.self, Month.self, Show.self, Export.self, Verify.self])

    private static let columns = "tenant month plan state total currency"

    struct Place: ParsableArguments {
        @Argument(help: "The id of the tenant.") var tenant: String
        @Argument(help: "Such as 2026-11, or current or last.") var month: String
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "List the statements of a tenant.")
        @Argument(help: "The id of the tenant.") var tenant: String
        @OptionGroup var report: ReportOptions

        func run() async throws {
            let path = "tenants/\(escaped(tenant))/statements"
            try await report.print(path, [], columns: columns)
        }
    }

    struct Month: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "List the statements of all tenants for a month.")
        @Argument(help: "Such as 2026-11, or current or last.") var month: String
        @OptionGroup var report: ReportOptions

        func run() async throws {
            let path = "statements/\(escaped(month))"
            try await report.print(path, [], columns: columns)
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show the lines of a statement.")
        @OptionGroup var place: Place
        @OptionGroup var options: AdminOptions

        private struct Statement: Decodable {
            var state, currency, base, total: String
            var lines: [[String: JSONValue]]
        }

        func run() async throws {
            try await options.run {
                let answer: Answer<Statement> = try await $0.send(
                    .get, "tenants/\(escaped(place.tenant))/statements/\(escaped(place.month))")
                if options.json { return try Output.json(answer.document) }
                let statement = answer.content
                let base: [String: JSONValue] = ["meter": .string("base"), "amount": .string(statement.base)]
                Output.say(Table("meter quantity included amount", [base] + statement.lines).text)
                Output.say("Total: \(statement.total) \(statement.currency) (\(statement.state))")
            }
        }
    }

    struct Export: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Print an invoice, or usage for another service.",
            discussion: "Usage is the body of one request a line, for each meter and each day that is over.")
        @OptionGroup var place: Place
        @Option(help: "pdf, html, csv or json; stripe-meter, lago or cloudevents for usage.") var format: String
        @Option(help: "The tenant's id in the other service.") var customer: String?
        @Option(help: "The first day of usage, such as 2026-11-23.") var from: String?
        @Option(help: "The last day of usage.") var to: String?
        @OptionGroup var options: AdminOptions

        func run() async throws {
            let path = "tenants/\(escaped(place.tenant))/statements/\(escaped(place.month))"
            let query = [("format", format), ("customer", customer), ("from", from), ("to", to)]
            try await options.run { Output.write(try await $0.whole(path, query: query)) }
        }
    }

    struct Verify: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Compute a statement again from its days, and compare.")
        @OptionGroup var place: Place
        @OptionGroup var options: AdminOptions

        private struct Verdict: Decodable { var same: Bool }

        func run() async throws {
            try await options.run {
                let verdict: Answer<Verdict> = try await $0.send(
                    .post, "tenants/\(escaped(place.tenant))/statements/\(escaped(place.month))/verify")
                try options.show(verdict, as: [Column("same", \.same)])
                guard verdict.content.same else {
                    throw Failure(
                        .unsound, "The days or prices in the database aren't those of the statement any more.")
                }
            }
        }
    }
}

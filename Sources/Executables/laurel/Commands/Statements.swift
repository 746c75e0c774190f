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

        func run() async throws {
            let statement = try await options.client().send(
                .get, "tenants/\(escaped(place.tenant))/statements/\(escaped(place.month))", expecting: "total")
            let base: JSONValue = ["meter": .string("base"), "amount": statement[field: "base"]]
            let lines = Table(["meter", "quantity", "included", "amount"], [base] + statement[list: "lines"])
            let total =
                "Total: \(statement[cell: "total"]) \(statement[cell: "currency"]) (\(statement[cell: "state"]))"
            try options.show(statement, text: lines.text + "\n" + total)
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
            Output.write(try await options.client().whole(path, query: query))
        }
    }

    struct Verify: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Compute a statement again from its days, and compare.")
        @OptionGroup var place: Place
        @OptionGroup var options: AdminOptions

        func run() async throws {
            let verdict = try await options.client().send(
                .post, "tenants/\(escaped(place.tenant))/statements/\(escaped(place.month))/verify", expecting: "same")
            try options.show(verdict, as: ["same"])
            if verdict[flag: "same"] { return }
            throw Failure(.unsound, "The days or prices in the database aren't those of the statement any more.")
        }
    }
}

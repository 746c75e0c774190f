import ArgumentParser
import Formats

struct Budgets: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "What a tenant means to spend in a month: show, set.", subcommands: [Show.self, Set.self])

    private static let columns = "amount meter quantity used warn_at reached"

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show the budgets of a tenant, and how much is used.")
        @Argument(help: "The id of the tenant.") var tenant: String
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.send(.get, "tenants/\(escaped(tenant))/budgets", showItems: columns)
        }
    }

    struct Set: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Replace all budgets of a tenant.")
        @Argument(help: "The id of the tenant.") var tenant: String
        @Argument(help: "Such as amount=100 or scores=5000000, or none.") var budgets: [String]
        @Option(help: "A percent at which to warn. May be repeated. Default: 50, 80 and 100.") var warnAt: [Int64] = []
        @OptionGroup var options: AdminOptions

        func run() async throws {
            let body = JSONValue.members(("budgets", .array(budgets == ["none"] ? [] : try budgets.map(budget))))
            try await options.send(.put, "tenants/\(escaped(tenant))/budgets", body: body, showItems: columns)
        }

        private func budget(_ text: String) throws -> JSONValue {
            let parts = text.split(separator: "=").map(String.init)
            let marks = ("warn_at", warnAt.isEmpty ? nil : JSONValue.array(warnAt.map(JSONValue.integer)))
            if parts.count == 2, parts[0] == "amount" { return .members(("amount", .string(parts[1])), marks) }
            guard parts.count == 2, let quantity = Int64(parts[1]) else {
                throw Failure(.usage, "'\(text)' isn't a budget such as amount=100 or scores=5000000.")
            }
            return .members(("meter", .string(parts[0])), ("quantity", .integer(quantity)), marks)
        }
    }
}

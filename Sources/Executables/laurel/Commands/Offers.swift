import ArgumentParser
import Formats

struct Offers: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Plans that owners can choose: list, set, withdraw.",
        subcommands: [List.self, Set.self, Withdraw.self])

    private static let columns: [Column] = ["plan", "name", "base", "currency", "stripe_prices"]

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "List the plans that owners can choose.")
        @OptionGroup var options: AdminOptions

        func run() async throws { try await options.list("offers", query: nil, show: columns) }
    }

    struct Set: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Let owners choose a plan.")
        @Argument(help: "The id of the plan.") var plan: String
        @Option(help: "The id of a Stripe price to charge. May be repeated.") var stripePrice: [String] = []
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.send(
                .put, "plans/\(escaped(plan))/offer", body: ["stripe_prices": .strings(stripePrice)], show: columns)
        }
    }

    struct Withdraw: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Stop offering a plan. Its tenants keep it.")
        @Argument(help: "The id of the plan.") var plan: String
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.send(.delete, "plans/\(escaped(plan))/offer", show: ["plan", "offered"])
        }
    }
}

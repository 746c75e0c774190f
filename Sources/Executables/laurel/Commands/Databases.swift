import ArgumentParser
import Formats

struct Databases: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "The control database and the history: accept-loss.", subcommands: [AcceptLoss.self])

    struct AcceptLoss: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Continue with databases that have lost data, which laurel doctor reports.",
            discussion: "Purging and backups resume, and an empty history is refilled from the log.")
        @OptionGroup var options: AdminOptions

        func run() async throws {
            let result = try await options.client().send(.post, "databases/accept-loss", expecting: "accepted")
            let losses = Output.printable(result[texts: "accepted"].joined(separator: ", "))
            try options.show(result, text: losses.isEmpty ? "There is no loss to accept." : "Accepted: \(losses).")
        }
    }
}

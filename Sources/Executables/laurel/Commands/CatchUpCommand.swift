import ArgumentParser
import Formats
import NodeCalls

struct CatchUpCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "catch-up", abstract: "Run the due background jobs now, and wait until they have caught up.",
        discussion:
            "Afterwards events are stored, webhooks and mail are sent, usage is metered and shards are in place.")

    @Option(help: "Only this work: \(JobKind.allCases.map(\.rawValue).joined(separator: ", ")). May be repeated.")
    var only: [String] = []
    @Option(help: "How many seconds to wait at most, up to 600.") var wait = 30
    @OptionGroup var options: AdminOptions

    func run() async throws {
        let result = try await options.client().send(
            .post, "catch-up", body: ["only": .strings(only), "wait": .integer(wait)],
            within: Int64(min(max(wait, 0), 600)) + 30, expecting: "caught_up")
        try options.show(
            result, text: "Caught up: \(Output.printable(result[texts: "caught_up"].joined(separator: ", "))).")
    }
}

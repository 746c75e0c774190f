import ArgumentParser
import Formats

struct Refusals: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Recently refused origins and tokens of a project.", subcommands: [Show.self])

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show the refused origins, and why tokens were refused, newest first.")
        @Argument(help: "The id of the project.") var project: String
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run {
                let report: Answer<Report> = try await $0.send(.get, "projects/\(escaped(project))/refusals")
                if options.json { return try Output.json(report.document) }
                Output.say(Table(columns: Refusals.columns, items: report.content.refusals).text)
                if !report.content.unattributed.isEmpty {
                    Output.say("\nRequests that named no project:")
                    Output.say(Table(columns: Refusals.columns, items: report.content.unattributed).text)
                }
                if !report.content.complete { Output.remark("A node didn't respond, so some may be missing.\n") }
            }
        }
    }

    private struct Report: Decodable, Sendable {
        var refusals: [JSONValue]
        var unattributed: [JSONValue]
        var complete: Bool
    }

    private static let columns: [JSONColumn] = ["last_at", "count", "kind", "detail"]
}

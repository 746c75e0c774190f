import ArgumentParser
import Formats

struct Anomalies: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Unusual behaviour of keys, projects and leaderboards.", subcommands: [List.self])

    private static let columns: [Column] = ["at", "project", "key", "leaderboard", "kind", "explanation"]

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "List anomalies, the newest first.")
        @Option(help: "Only those of the project with this id.") var project: String?
        @Option(help: "Only those of the tenant with this id.") var tenant: String?
        @Option(help: "The largest number of anomalies, 1 to 1000.") var limit = 50
        @OptionGroup var options: AdminOptions

        func run() async throws {
            guard 1...1000 ~= limit else { throw Failure(.usage, "--limit takes a number from 1 to 1000.") }
            guard project == nil || tenant == nil else {
                throw Failure(.usage, "A project has only one tenant: use either --project or --tenant.")
            }
            let path = project.map { "projects/\(escaped($0))/anomalies" } ?? "anomalies"
            try await options.list(path, query: [("tenant", tenant)], countMax: limit, show: columns)
        }
    }
}

import ArgumentParser
import Formats

struct Filter: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "The request filter of a project.", subcommands: [Show.self])

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show mode and threshold, and how often each rule has matched since the node started.")
        @Argument(help: "The id of the project.") var project: String
        @Flag(help: "Only rules that have matched.") var met = false
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run {
                let filter: Answer<RequestFilter> = try await $0.send(.get, "projects/\(escaped(project))/filter")
                let rules = filter.content.rules.filter {
                    !met || $0["reported"] != .integer(0) || $0["refused"] != .integer(0)
                }
                if options.json {
                    return try Output.json(
                        filter.document.setting("rules", to: .array(rules)))
                }
                Output.say(Table.lines(of: filter.content, Filter.fields))
                Output.say("")
                Output.say(Table(columns: Filter.columns, items: rules).text)
            }
        }
    }

    private static let fields: [Column<RequestFilter>] = [
        Column("project", \.project), Column("mode", \.mode), Column("threshold", \.threshold),
    ]
    private static let columns: [JSONColumn] = ["id", "score", "enabled", "reported", "refused", "title"]
}

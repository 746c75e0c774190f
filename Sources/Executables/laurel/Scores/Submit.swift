import ArgumentParser
import Formats

struct Submit: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Enter the scores in a file: all of them, or none.",
        discussion: "The file has up to 100 scores as the HTTP API takes them: one, a list, or {\"updates\":[…]}.")

    @Argument(help: "A JSON file; - is standard input.") var file: String
    @Option(help: "With the same key, the scores count once however often you send them.") var idempotencyKey: String?
    @Flag(help: "Print JSON instead of a table.") var json = false
    @OptionGroup var project: ProjectOptions

    func run() async throws {
        var body = try JSONFile.read(file)
        if body[field: "updates"] == .null {
            body = ["updates": .array(body.elements.isEmpty ? [body] : body.elements)]
        }
        let answer: Answer<JSONValue> = try await project.run { client in
            try await client.send(.post, "scores/atomic", body: body, requestKey: idempotencyKey)
        }
        if json { return try Output.json(answer.document) }
        let columns = ["leaderboard", "user", "accepted", "score", "rank", "previous_rank"].map(Column.init(member:))
        Output.say(Table(columns: columns, items: answer.document[field: "results"].elements).text)
    }
}

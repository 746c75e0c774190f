import ArgumentParser
import Formats

struct Submit: AsyncParsableCommand, OutputOptions {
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
        let answer = try await project.client().send(.post, "scores/atomic", body: body, requestKey: idempotencyKey)
        let columns: [Column] = ["leaderboard", "user", "accepted", "score", "rank", "previous_rank"]
        try show(answer, text: Table(columns, answer[list: "results"]).text)
        if !json { Output.levels(of: answer[list: "results"]) }
    }
}

extension Output {
    static func pendingRun(of result: JSONValue) {
        if result[text: "run"] != nil { say("The score was held for a verdict, as \(result[cell: "run"]).") }
    }

    /// Prints a second table if the results have outcomes on levels.
    static func levels(of results: [JSONValue]) {
        let rows = results.flatMap { result in result[list: "levels"].map { $0.setting("user", to: result["user"]) } }
        guard let first = rows.first else { return }
        let columns: [Column] = ["dimension", "value", "accepted", "score", "rank", "previous_rank"]
        Output.say("\n" + Table(first[field: "user"] == .null ? columns : ["user"] + columns, rows).text)
    }
}

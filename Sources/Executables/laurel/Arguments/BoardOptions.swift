import ArgumentParser
import Formats

/// The arguments of commands about one leaderboard, which print what the HTTP API answers.
struct BoardOptions: ParsableArguments {
    @Argument(help: "The leaderboard's id.") var id: String
    @Flag(help: "Print JSON instead of tables.") var json = false
    @OptionGroup var project: ProjectOptions

    /// - Parameter path: the part after the leaderboard's id
    func ask(
        _ method: Method, _ path: String, _ query: [(String, String?)] = [], requestKey: String? = nil
    ) async throws -> JSONValue {
        try await project.run { client in
            let answer: Answer<JSONValue> = try await client.send(
                method, "leaderboards/\(escaped(id))/\(path)", query: query, requestKey: requestKey, within: 300)
            return answer.document
        }
    }

    /// Prints the elements of one member of an answer as a table.
    func show(_ list: String, of answer: JSONValue, _ names: String...) throws {
        if json { return try Output.json(answer) }
        Output.say(Table(columns: names.map(Column.init(member:)), items: answer[field: list].elements).text)
    }

    /// Prints members of an answer as lines.
    func show(_ answer: JSONValue, _ names: String...) throws {
        if json { return try Output.json(answer) }
        Output.say(Table.lines(of: answer, names.map(Column.init(member:))))
    }
}

import ArgumentParser
import Formats

/// Options of commands that may move shards.
struct OrderOptions: ParsableArguments {
    @Flag(help: "Show what would move, and change nothing.") var dryRun = false

    var body: JSONValue { .members(("dry_run", dryRun ? .boolean(true) : nil)) }
}

/// Options of commands that wait for shards to move.
struct WaitOptions: ParsableArguments {
    @Flag(help: "Don't wait until it is done.") var noWait = false
    @Option(help: "How long to wait, in seconds.") var timeout = 300
}

extension NameOptions {
    func send(_ method: Method, _ path: String, body: JSONValue) async throws {
        let client = try admin.client()
        let result = try await client.send(method, path, body: body, expecting: "moves")
        try show(moves: result, names: await allNames(from: client))
    }

    /// Prints the shards that move, or would move. Piped output has both the numbers and the names of nodes.
    func show(moves result: JSONValue, names: NodeNames) throws {
        let moves = result[list: "moves"].map { move in
            let named = names.named(move)
            if replacesNumbers { return named }
            return move.setting("from_name", to: named["from"]).setting("to_name", to: named["to"])
        }
        let columns: [Column] = ["shard", "from", "to"] + (replacesNumbers ? [] : ["from_name", "to_name"])
        try show(result, text: moves.isEmpty ? "Nothing moves." : Table(columns, moves).text)
    }
}

import ArgumentParser
import Formats

extension Players {
    struct Search: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Find players by the beginning of a name or an id.")
        @Argument(help: "The beginning of a name or an id.") var prefix: String
        @Option(help: "How many players to list, at most 100.") var limit = 20
        @Flag(help: "Print JSON instead of tables.") var json = false
        @OptionGroup var project: ProjectOptions

        func run() async throws {
            let found: Answer<JSONValue> = try await project.run {
                try await $0.send(.get, "players", query: [("prefix", prefix), ("limit", String(limit))])
            }
            if json { return try Output.json(found.document) }
            let players = found.document[field: "players"].elements
            Output.say(Table(columns: ["user", "name"].map(Column.init(member:)), items: players).text)
        }
    }

    struct Rename: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Set a player's display name.")
        @Argument(help: "The player's id.") var user: String
        @Argument(help: "The new name.") var name: String
        @Flag(help: "Ignore blocked words, and undo resets of this player's name.") var force = false
        @OptionGroup var project: ProjectOptions

        func run() async throws {
            let profile: Answer<JSONValue> = try await project.run {
                try await $0.send(
                    .put, "players/\(escaped(user))", query: [("force", String(force))], body: ["name": .string(name)])
            }
            Output.say(Table.lines(of: profile.document, ["user", "name"].map(Column.init(member:))))
        }
    }

    struct ResetName: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Remove a player's display name, and keep them from using it again.")
        @Argument(help: "The player's id.") var user: String
        @OptionGroup var project: ProjectOptions

        func run() async throws {
            try await project.run { client in
                let profile: Answer<JSONValue> = try await client.send(.get, "players/\(escaped(user))")
                guard case .string(let name)? = profile.document["name"] else {
                    return Output.say("The player has no name.")
                }
                let _: Answer<JSONValue> = try await client.send(.delete, "players/\(escaped(user))/name")
                Output.say("Reset the name \(Output.printable(name)).")
            }
        }
    }

    struct AdoptNames: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Make the metadata.name of a leaderboard's entries their players' public names.")
        @Argument(help: "The leaderboard's id.") var leaderboard: String
        @OptionGroup var project: ProjectOptions

        func run() async throws {
            try await project.run { client in
                var (counts, cursor) = (Counts(), String?.none)
                repeat {
                    let query = [("limit", "250"), ("metadata", "true"), ("cursor", cursor)]
                    let page: Answer<JSONValue> = try await patiently {
                        try await client.send(.get, "leaderboards/\(escaped(leaderboard))/top", query: query)
                    }
                    let players = page.document[field: "entries"].elements.compactMap { entry -> JSONValue? in
                        guard entry["name"] == nil, case .string(let name)? = entry["metadata"]?["name"] else {
                            return nil
                        }
                        return ["user": entry[field: "user"], "name": .string(name)]
                    }
                    try await adopt(players, client, &counts)
                    cursor = if case .string(let next)? = page.document["next"] { next } else { nil }
                } while cursor != nil
                Output.say("Named \(counts.named) of \(counts.named + counts.refused) players.")
                if counts.skipped > 0 { Output.say("Skipped \(counts.skipped) whose name was set or reset.") }
                if counts.refused > 0 { throw Failure(.unsound, "Some names were refused.") }
            }
        }

        private struct Counts {
            var named = 0
            var skipped = 0
            var refused = 0
        }

        private func adopt(_ players: [JSONValue], _ client: AdminClient, _ counts: inout Counts) async throws {
            let body: JSONValue = ["players": .array(players), "from_metadata": .boolean(true)]
            let answer: Answer<JSONValue> = try await patiently { try await client.send(.post, "players", body: body) }
            let results = answer.document[field: "results"].elements
            for (player, result) in zip(players, results) {
                switch result["code"] {
                case .none: counts.named += 1
                case .string("condition_failed")?: counts.skipped += 1
                default:
                    counts.refused += 1
                    Output.complain(Output.printable("\(player[field: "user"]): \(result[field: "detail"])"))
                }
            }
        }
    }
}

import ArgumentParser
import Formats

extension Boards {
    struct Deleted: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List the deleted leaderboards that can be brought back, the latest first.")
        @Flag(help: "Print JSON instead of a table.") var json = false
        @OptionGroup var options: ProjectOptions

        func run() async throws {
            var (page, boards) = (JSONValue.null, [JSONValue]())
            repeat {
                let cursor: String? = if case .string(let next) = page[field: "next"] { next } else { nil }
                let answer: Answer<JSONValue> = try await options.run { client in
                    try await patiently {
                        try await client.send(.get, "deleted-leaderboards", query: [("cursor", cursor)])
                    }
                }
                page = answer.document
                boards += page[field: "leaderboards"].elements
            } while page[field: "next"] != .null
            if json { return try Output.json(page.setting("leaderboards", to: .array(boards))) }
            let names = ["id", "entry_count", "deleted_at", "expires_at"]
            Output.say(Table(columns: names.map(Column.init(member:)), items: boards).text)
        }
    }

    struct Undelete: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Bring back a deleted leaderboard.")
        @OptionGroup var board: BoardOptions
        @Option(help: "The time of the deletion, as listed. Default: the latest.") var deletedAt: String?

        func run() async throws {
            let restored = try await board.ask(.post, "undelete", [("deleted_at", deletedAt)])
            try board.show(restored, "id", "entry_count", "created_at")
        }
    }

    struct Purge: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Remove a deleted leaderboard permanently.")
        @OptionGroup var board: BoardOptions
        @Option(help: "The time of the deletion, as listed. Default: all with this id.") var deletedAt: String?
        @OptionGroup var confirmation: Confirmation

        func run() async throws {
            try confirmation.check("This purges the deleted leaderboard \(board.id).")
            _ = try await board.ask(.post, "purge", [("deleted_at", deletedAt)])
        }
    }
}

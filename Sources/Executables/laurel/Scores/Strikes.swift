import ArgumentParser
import Formats

struct Strikes: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Take single scores out of a leaderboard: scores, add, undo, list.",
        subcommands: [Scores.self, Add.self, Undo.self, List.self])

    struct Scores: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List a user's scores with their ids, the latest first.")
        @OptionGroup var board: BoardOptions
        @Argument(help: "The user.") var user: String

        func run() async throws { try await board.showScores("scores", at: "scores/\(escaped(user))") }
    }

    struct Add: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Strike a score. Each ranking falls back to the user's remaining scores.")
        @OptionGroup var change: Change

        func run() async throws { try await change.send(.put) }
    }

    struct Undo: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Restore a struck score.")
        @OptionGroup var change: Change

        func run() async throws { try await change.send(.delete) }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "List the struck scores.")
        @OptionGroup var board: BoardOptions
        @Option(help: "Only this user's.") var user: String?

        func run() async throws { try await board.showScores("strikes", at: "strikes", user: user) }
    }

    struct Change: ParsableArguments {
        @OptionGroup var board: BoardOptions
        @Argument(help: "The id of the score, or of its review.") var score: String
        @Option(help: "The score's user. Needed to find an old score.") var user: String?
        @Flag(help: "Go ahead even if the user's remaining scores are unknown.") var force = false
        @Flag(help: "Show the changes without making them.") var dryRun = false

        func send(_ method: Method) async throws {
            let query = [("user", user), ("force", String(force)), ("dry_run", String(dryRun))]
            let result = try await board.ask(method, "strikes/\(escaped(score))", query)
            let scores = ["before", "after"].map { name in Column(name) { $0[name]?["score"] ?? $0[name]?["scores"] } }
            try board.show(
                result, text: Table(["window", "season", "dimension"] + scores, result[list: "rankings"]).text)
            for warning in result[list: "warnings"] { Progress.say("Warning: \(warning[cell: "message"])") }
            if dryRun || result[field: "changed"] == .boolean(false) { Output.remark("Nothing was changed.\n") }
        }
    }
}

extension BoardOptions {
    fileprivate func showScores(_ list: String, at path: String, user: String? = nil) async throws {
        let all = try await allPages(of: list) { cursor, limit in
            try await patiently { try await ask(.get, path, [("user", user), ("cursor", cursor), ("limit", limit)]) }
        }
        var columns: [Column] = ["id", "user", "score", "reached_at", "struck_at"]
        if all[list: list].contains(where: { $0["run_dimensions"] != nil }) { columns.append("run_dimensions") }
        try show(all, text: Table(columns, all[list: list]).text)
    }
}

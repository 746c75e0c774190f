import ArgumentParser
import Formats

struct RunsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "runs", abstract: "Verified runs: start, list, show, attachment, decide.",
        subcommands: [Start.self, List.self, Show.self, Attachment.self, Decide.self])

    struct Start: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Get a ticket and a seed for a user.")
        @OptionGroup var board: BoardOptions
        @Argument(help: "The user.") var user: String
        @Option(help: "The level, such as track:alps. Repeat it for each run dimension.") var dimension: [String] = []

        func run() async throws {
            let levels = try dimension.map { text in
                let parts = text.split(separator: ":", maxSplits: 1).map(String.init)
                guard parts.count == 2 else { throw Failure(.usage, "--dimension must look like track:alps.") }
                return JSONValue.Member(parts[0], .string(parts[1]))
            }
            let ticket = try await board.post("runs", ["user": .string(user), "dimensions": .object(levels)])
            try board.show(ticket, "ticket", "seed", "expires_at")
        }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "List the runs that await a verdict, oldest first.")
        @OptionGroup var board: BoardOptions
        @Option(help: "unverified, pending, review, accepted, rejected or expired.") var state: String?
        @Option(help: "Only this user's, by default in any state.") var user: String?

        func run() async throws {
            let all = try await allPages(of: "runs", pageSize: 100) { cursor, limit in
                let query = [("state", state), ("user", user), ("cursor", cursor), ("limit", limit)]
                return try await patiently { try await board.ask(.get, "runs", query) }
            }
            try board.show("runs", of: all, "id", "user", "state", "score", "at", "expires_at", "reason")
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show a run.")
        @OptionGroup var board: BoardOptions
        @Argument(help: "The run's id.") var runID: String

        func run() async throws {
            try board.show(
                await board.ask(.get, "runs/\(escaped(runID))"), "id", "user", "state", "ranked", "score", "seed",
                "started_at", "at", "dimensions", "metadata", "build", "attachment_bytes", "expires_at", "reason")
        }
    }

    struct Attachment: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Write a run's attachment to standard output.")
        @Argument(help: "The leaderboard's id.") var id: String
        @Argument(help: "The run's id.") var runID: String
        @OptionGroup var project: ProjectOptions

        func run() async throws {
            try await project.writeAttachment(at: "leaderboards/\(escaped(id))/runs/\(escaped(runID))/attachment")
        }
    }

    struct Decide: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Accept or reject a run, or pass it to a moderator.")
        @OptionGroup var board: BoardOptions
        @Argument(help: "The run's id.") var runID: String
        @Argument(help: "accept, reject or review.") var verdict: String
        @Option(help: "Up to 500 bytes, which the player can read.") var reason: String?

        func run() async throws {
            let body: JSONValue = ["verdict": .string(verdict), "reason": reason.map(JSONValue.string) ?? .null]
            let decided = try await board.post("runs/\(escaped(runID))/verdict", body)
            try board.show(decided, "id", "user", "state", "score", "reason")
            if verdict == "accept", decided[text: "state"] != "accepted" {
                throw Failure(.refused, "The leaderboard no longer allows this score, so it wasn't entered.")
            }
        }
    }
}

extension BoardOptions {
    fileprivate func post(_ path: String, _ body: JSONValue) async throws -> JSONValue {
        try await project.client().send(.post, "leaderboards/\(escaped(id))/\(path)", body: body)
    }
}

import ArgumentParser

struct Rewards: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "The rewards of a season: list, claim, upgrade.", subcommands: [List.self, Claim.self, Upgrade.self])

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "List all winners, and who has claimed.")
        @OptionGroup var board: BoardOptions
        @OptionGroup var ranking: RewardedRanking
        @Option(help: "The window's name.") var window: String
        @Option(help: "Such as 2026-W47, or current for the winners if it ended now.") var season = "previous"
        @Option(help: "Only this user.") var user: String?

        func run() async throws {
            let all = try await allPages(of: "winners") { cursor, limit in
                let query =
                    ranking.query + [("window", window), ("season", season), ("user", user), ("cursor", cursor)]
                return try await patiently { try await board.ask(.get, "rewards", query + [("limit", limit)]) }
            }
            try board.show("winners", of: all, "rank", "user", "reward", "claimed_at", "prize")
            if !all[flag: "final"] { Output.remark("The season isn't final: its winners can change.\n") }
        }
    }

    struct Claim: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Mark the reward of a user as claimed. It fails if it was claimed before.")
        @OptionGroup var board: BoardOptions
        @OptionGroup var ranking: RewardedRanking
        @Argument(help: "The user.") var user: String
        @Option(help: "The window's name.") var window: String
        @Option(help: "The season's id, such as 2026-W47.") var season: String
        @Option(help: "With the same key, a repeated claim gets the first answer again.") var idempotencyKey: String?

        func run() async throws {
            let claim = try await board.ask(
                .post, "rewards/\(escaped(user))/claim", [("window", window), ("season", season)] + ranking.query,
                requestKey: idempotencyKey)
            try board.show(claim, "season", "user", "rank", "reward", "prize", "claimed_at")
        }
    }

    struct Upgrade: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Replace a user's claim with the better reward that their place earns now.")
        @OptionGroup var board: BoardOptions
        @OptionGroup var ranking: RewardedRanking
        @Argument(help: "The user.") var user: String
        @Option(help: "The window's name.") var window: String
        @Option(help: "The season's id, such as 2026-W47.") var season: String
        @Option(help: "With the same key, a retry gets the first response again.") var idempotencyKey: String?

        func run() async throws {
            let claim = try await board.ask(
                .post, "rewards/\(escaped(user))/upgrade", [("window", window), ("season", season)] + ranking.query,
                requestKey: idempotencyKey)
            try board.show(claim, "season", "user", "rank", "reward", "prize", "claimed_at", "replaces")
        }
    }
}

/// Selects a level or the overall standings instead of the leaderboard's own ranking.
struct RewardedRanking: ParsableArguments {
    @Option(help: "On one level, such as track:alps.") var dimension: String?
    @Flag(help: "In the overall standings.") var standings = false

    var query: [(String, String?)] { [("dimension", dimension), ("standings", standings ? "true" : nil)] }
}

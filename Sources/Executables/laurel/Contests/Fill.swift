import ArgumentParser

struct Fill: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Send a score for each of many made-up players, in a test project.")

    @OptionGroup var board: BoardOptions
    @Option(help: "How many, up to 100000.") var players = 100
    @Option(parsing: .unconditional, help: "The least score. Default 0.") var minScore: Int?
    @Option(parsing: .unconditional, help: "The greatest score. Default: 10000 more.") var maxScore: Int?
    @Option(help: "The same seed gives the same scores.") var seed = 1

    func run() async throws {
        let query = [("players", players), ("min_score", minScore), ("max_score", maxScore), ("seed", seed)]
        try board.show(await board.ask(.post, "fill", query.map { ($0, $1.map(String.init)) }), "players", "refused")
    }
}

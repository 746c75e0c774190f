import ArgumentParser

/// Selects one of a leaderboard's rankings.
struct RankingOptions: ParsableArguments {
    @Option(help: "main, standings, clans, or a level or other value such as track:alps. Default: scores.")
    var ranking: String?
    /// The older spellings.
    @Option(help: .hidden) var dimension: String?
    @Flag(help: .hidden) var standings = false

    var isChosen: Bool { ranking != nil || dimension != nil || standings }

    var query: [(String, String?)] {
        [("ranking", ranking), ("dimension", dimension), ("standings", standings ? "true" : nil)]
    }
}

import ArgumentParser

struct Clock: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Show the clock of a leaderboard, or move it in a test project.",
        discussion: "The clock runs on from where it is set. Seasons that are over by then end at once.")

    @OptionGroup var board: BoardOptions
    @Option(help: "A time such as 2027-01-04T00:00:00Z.") var to: String?
    @Option(help: "A duration such as 90s, 15m, 12h or 7d.", transform: Self.seconds) var advance: Int?
    @Option(
        help:
            "Wait up to this many seconds (60 at most) for the project's verifiers, seasons, events and webhooks. Also works alone."
    )
    var wait: Int?

    func run() async throws {
        let query = [("to", to), ("seconds", advance.map(String.init)), ("wait", wait.map(String.init))]
        try board.show(await board.ask(query.allSatisfy { $1 == nil } ? .get : .post, "clock", query), "now")
    }

    @Sendable private static func seconds(_ text: String) throws -> Int {
        let units: [Character: Int] = ["s": 1, "m": 60, "h": 3600, "d": 86400, "w": 604_800]
        guard let unit = text.last.flatMap({ units[$0] }), let count = UInt32(text.dropLast()) else {
            throw ValidationError("Give a whole number with one of the units s, m, h, d and w.")
        }
        return Int(count) * unit
    }
}

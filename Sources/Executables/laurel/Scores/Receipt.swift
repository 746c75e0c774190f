import ArgumentParser

struct Receipt: AsyncParsableCommand {
    static let configuration = CommandConfiguration(abstract: "Show what became of the score with an idempotency key.")

    @OptionGroup var board: BoardOptions
    @Argument(help: "The key. For element n of a list, counted from 0, add /n.") var idempotencyKey: String

    func run() async throws {
        let receipt = try await board.ask(.get, "receipts/\(escaped(idempotencyKey))")
        try board.show(receipt, "accepted", "score", "rank", "previous_rank")
        if board.json { return }
        Output.levels(of: [receipt])
        Output.pendingRun(of: receipt)
    }
}

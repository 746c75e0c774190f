import ArgumentParser
import Formats

struct SlowLog: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "List the slow steps of a node's event loops, the newest first.")
    @Option(help: "The largest number of steps, 1 to 1000.") var limit = 50
    @OptionGroup var options: AdminOptions

    func run() async throws {
        guard 1...1000 ~= limit else { throw Failure(.usage, "--limit takes a number from 1 to 1000.") }
        let columns: [Column] = ["at", "loop", "duration_ms", "cpu_ms", "project", "operation", "operation_ms"]
        try await options.list("slow-log", query: [], countMax: limit, show: columns)
    }
}

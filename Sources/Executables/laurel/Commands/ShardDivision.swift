import ArgumentParser
import Formats

extension Shards {
    struct Divide: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Divide the shards into more, while the cluster serves. Can be run again.",
            discussion: "Their leaderboards go through the log. The setting shards stays as it is on all nodes.")
        @Option(help: "The new number of shards: a multiple of the present one, up to 4096.") var to: Int
        @Flag(help: "Check whether it is possible, and change nothing.") var dryRun = false
        @OptionGroup var confirmation: Confirmation
        @OptionGroup var waiting: WaitOptions
        @OptionGroup var options: AdminOptions

        func run() async throws {
            if !dryRun { try confirmation.check("Shards can't be joined again, except by restoring a backup.") }
            let client = try options.client()
            let body = JSONValue.members(("to", .integer(Int64(to))), ("dry_run", dryRun ? .boolean(true) : nil))
            let patience = Patience(seconds: waiting.timeout)
            var progress = Progress()
            defer { progress.end() }
            var answer = try await client.send(.post, "shards/divide", body: body, expecting: "done")
            while !answer[flag: "done"], !dryRun, !waiting.noWait {
                progress.show(Self.text(of: answer))
                try await patience.wait(for: "Dividing the shards")
                answer = try await client.send(.post, "shards/divide", body: body, expecting: "done")
            }
            progress.end()
            let plan = "\(answer[cell: "from"]) shards can be divided into \(to)."
            try options.show(answer, text: dryRun && !answer[flag: "done"] ? plan : Self.text(of: answer))
        }

        static func text(of division: JSONValue) -> String {
            let (from, to, divided) = (division[cell: "from"], division[cell: "to"], division[cell: "divided"])
            if division[flag: "done"] { return "The cluster has \(to) shards." }
            if from == to { return "A tenant is moving to its own shards: \(divided) of \(from) are done." }
            return "On the way to \(to) shards: \(divided) of \(from) are divided."
        }
    }
}

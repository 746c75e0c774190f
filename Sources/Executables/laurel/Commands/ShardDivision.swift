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
            try await options.run { client in
                let body = JSONValue.members(("to", .integer(Int64(to))), ("dry_run", dryRun ? .boolean(true) : nil))
                let patience = Patience(seconds: waiting.timeout)
                var progress = Progress()
                defer { progress.end() }
                var answer: Answer<ShardDivision> = try await client.send(.post, "shards/divide", body: body)
                while !answer.content.done, !dryRun, !waiting.noWait {
                    progress.show(answer.content.text)
                    try await patience.wait(for: "Dividing the shards")
                    answer = try await client.send(.post, "shards/divide", body: body)
                }
                progress.end()
                if options.json { return try Output.json(answer.document) }
                Output.say(
                    dryRun && !answer.content.done
                        ? "\(answer.content.from) shards can be divided into \(to)." : answer.content.text)
            }
        }
    }
}

struct ShardDivision: Decodable, Sendable {
    var from: Int
    var to: Int
    var divided: Int
    var done: Bool

    var text: String {
        if from == to, !done { return "A tenant is moving to its own shards: \(divided) of \(from) are done." }
        return done ? "The cluster has \(to) shards." : "On the way to \(to) shards: \(divided) of \(from) are divided."
    }
}

import ArgumentParser
import Formats

extension Log {
    struct Resize: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Change the size of each stream of a cluster's log, without a restart.")
        @Argument(help: "The new size in bytes, or with MiB, GiB or TiB, such as 16GiB.") var size: String
        @Flag(help: "Show the current sizes, and change nothing.") var dryRun = false
        @OptionGroup var options: AdminOptions

        func run() async throws {
            let bytes = try byteCount()
            let body = JSONValue.members(("bytes", .integer(bytes)), ("dry_run", dryRun ? .boolean(true) : nil))
            let answer = try await options.client().send(.post, "log/resize", body: body, within: 60, expecting: "logs")
            try options.show(answer, text: Table(["log", "used", "from", "to"], answer[list: "logs"]).text)
            if dryRun { return }
            Progress.say("Set cluster-log-bytes to \(bytes) too. A restore creates streams of that size.")
        }

        private func byteCount() throws -> Int {
            let shifts = ["": 0, "mib": 20, "gib": 30, "tib": 40]
            guard let parts = size.lowercased().wholeMatch(of: /([0-9]+) ?([a-z]*)/), let count = Int(parts.1),
                let shift = shifts[String(parts.2)], count <= (1 << 44) >> shift, count << shift >= 1 << 20
            else { throw Failure(.usage, "'\(size)' isn't a size from 1MiB to 16TiB.") }
            return count << shift
        }
    }
}

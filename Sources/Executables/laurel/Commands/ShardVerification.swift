import ArgumentParser
import Formats

extension Shards {
    struct Verify: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Compare the content of a shard, or of all, on its owner and its followers at the same record.")
        @Argument(help: "The number of a shard. Default: all.") var shard: Int?
        @OptionGroup var options: NameOptions

        func run() async throws {
            let client = try options.admin.client()
            let shards = try await client.shards(shard, orAllIn: "shards")
            var found: [JSONValue] = []
            var progress = Progress()
            for shard in shards {
                progress.show("verifying shard \(shard), \(found.count) of \(shards.count) done")
                do {
                    found.append(
                        try await client.send(.post, "shards/\(escaped(shard))/verify", within: 300, expecting: "same"))
                } catch let failure as Failure where shards.count > 1 && failure.code == .conflict {
                    // Without an owner it can't be compared, but the others can.
                    found.append(["shard": .integer(shard), "same": .boolean(false), "problem": .string("\(failure)")])
                }
            }
            progress.end()
            let names = await options.nodeNames(from: client)
            try options.show(found.map(names.named), as: ["shard", "number", "owner", "same", "hash", Self.findings])
            try Self.check(found)
        }

        private static let findings = Column("findings") { comparison in
            let followers = comparison[list: "followers"].map { follower in
                let differences = follower[texts: "differences"].joined(separator: ", ")
                return "\(follower[cell: "node"]) \(follower[cell: "finding"])"
                    + (differences.isEmpty ? "" : " (\(differences))")
            }
            return comparison[text: "problem"] ?? followers.joined(separator: "; ")
        }

        private static func check(_ found: [JSONValue]) throws {
            let unequal = found.filter { !$0[flag: "same"] }
            guard !unequal.isEmpty else { return }
            let numbers = unequal.map { $0[cell: "shard"] }.joined(separator: ", ")
            let differs = unequal.contains { $0[list: "followers"].contains { $0[text: "finding"] == "differs" } }
            if differs { throw Failure(.unsound, "Replicas differ for shards \(numbers).") }
            throw Failure(.unavailable, "Shards \(numbers) could not be compared.")
        }
    }
}

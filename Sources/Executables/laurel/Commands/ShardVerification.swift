import ArgumentParser
import Formats

extension Shards {
    struct Verify: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Compare the content of a shard, or of all, on its owner and its followers at the same record.")
        @Argument(help: "The number of a shard. Default: all.") var shard: Int?
        @OptionGroup var naming: NameOptions
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run { client in
                let shards = if let shard { [Int64(shard)] } else { try await Self.shards(client) }
                var found: [Answer<ShardComparison>] = []
                var progress = Progress()
                for shard in shards {
                    progress.show("verifying shard \(shard), \(found.count) of \(shards.count) done")
                    do {
                        found.append(
                            try await client.send(.post, "shards/\(escaped(shard))/verify", within: 300))
                    } catch let failure as Failure where shards.count > 1 && failure.code == .conflict {
                        // Without an owner it can't be compared, but the others can.
                        found.append(Self.comparison(of: shard, failedWith: failure))
                    }
                }
                progress.end()
                let names = await naming.nodeNames(from: client, options)
                for index in found.indices {
                    let named: ShardComparison = names.named(found[index].content)
                    found[index].content = named
                }
                try options.show(found, as: Self.columns)
                try Self.check(found.map(\.content))
            }
        }

        private static func shards(_ client: AdminClient) async throws -> [Int64] {
            let shards: Answer<Page<Shard>> = try await client.send(.get, "shards")
            return shards.content.items.map(\.content.shard)
        }

        private static func comparison(of shard: Int64, failedWith failure: Failure) -> Answer<ShardComparison> {
            Answer(
                ShardComparison(shard: shard, same: false, problem: failure.description),
                document: .members(
                    ("shard", .integer(shard)), ("same", .boolean(false)), ("problem", .string(failure.description))))
        }

        private static let columns: [Column<ShardComparison>] = [
            Column("shard", \.shard), Column("number", \.number), Column("owner", \.owner), Column("same", \.same),
            Column("hash", \.hash),
            Column("findings") { $0.problem ?? ($0.followers ?? []).map(\.cell).joined(separator: "; ") },
        ]

        private static func check(_ found: [ShardComparison]) throws {
            let unequal = found.filter { !$0.same }
            guard !unequal.isEmpty else { return }
            let numbers = unequal.map { "\($0.shard)" }.joined(separator: ", ")
            let differs = unequal.contains { ($0.followers ?? []).contains { $0.finding == "differs" } }
            throw Failure(
                differs ? .unsound : .unavailable,
                differs
                    ? "Nodes have different content of shards \(numbers)." : "Shards \(numbers) could not be compared.")
        }
    }
}

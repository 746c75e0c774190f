import ArgumentParser
import Formats

struct Log: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "The log: the records of a shard, and the consumers of a cluster's log.",
        subcommands: [Inspect.self, Consumers.self])

    struct Inspect: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List the headers of records, and check their numbers, hashes, epochs and writers.")
        @Argument(help: "The number of the shard.") var shard: Int
        @Option(help: "The position of the first record. Default: the oldest.") var from: Int64?
        @Option(help: "The largest number of records.") var limit = 100
        @OptionGroup var naming: NameOptions
        @OptionGroup var options: AdminOptions

        func run() async throws {
            guard limit > 0 else { throw Failure(.usage, "--limit takes a number of at least 1.") }
            try await options.run { client in
                let (records, problems) = try await read(client)
                if options.json {
                    try Output.json(
                        [
                            "items": .array(records.map(\.document)),
                            "problems": .strings(problems),
                        ])
                } else {
                    let names = await naming.nodeNames(from: client, options)
                    Output.say(Table(columns: Log.columns, items: records.map { names.named($0.content) }).text)
                }
                guard problems.isEmpty else {
                    throw Failure(.unsound, problems.map(Output.printable).joined(separator: "\n"))
                }
            }
        }

        private func read(
            _ client: AdminClient
        ) async throws -> (records: [Answer<LogInspection.Record>], problems: [String]) {
            var records: [Answer<LogInspection.Record>] = []
            var problems: [String] = []
            var position = from
            var progress = Progress()
            defer { progress.end() }
            while true {
                // Each page begins with the last record of the one before, so that the next record is checked against it.
                let wanted = min(1000, limit - records.count + (records.isEmpty ? 0 : 1))
                let page: Answer<LogInspection> = try await client.send(
                    .get, "shards/\(escaped(shard))/log",
                    query: [("position", position.map(String.init)), ("limit", String(wanted))])
                let last = records.last?.content.position
                records += page.content.items.filter { $0.content.position != last }
                problems += page.content.problems.filter { !problems.contains($0) }
                guard let next = page.content.next, records.count < limit else { return (records, problems) }
                progress.show("\(records.count) records of shard \(shard) read")
                let end = records.last?.content.position
                position = end == last ? next : end
            }
        }
    }

    private static let columns: [Column<LogInspection.Record>] = [
        Column("number", \.number), Column("position", \.position), Column("epoch", \.epoch), Column("kind", \.kind),
        Column("node", \.node), Column("incarnation", \.incarnation), Column("bytes", \.bytes), Column("hash", \.hash),
    ]
}

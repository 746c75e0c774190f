import ArgumentParser
import Formats

struct Log: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "The log: the records of a shard, and the consumers and size of a cluster's log.",
        subcommands: [Inspect.self, Consumers.self, Resize.self])

    struct Inspect: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List the headers of records, and check their numbers, hashes, epochs and writers.")
        @Argument(help: "The number of the shard.") var shard: Int
        @Option(help: "The position of the first record. Default: the oldest.") var from: Int64?
        @Option(help: "The largest number of records.") var limit = 100
        @OptionGroup var options: NameOptions

        func run() async throws {
            guard limit > 0 else { throw Failure(.usage, "--limit takes a number of at least 1.") }
            let client = try options.admin.client()
            let (records, problems) = try await read(client)
            let names = await options.nodeNames(from: client)
            let table = Table(columns, records.map(names.named))
            try options.show(["items": .array(records), "problems": .strings(problems)], text: table.text)
            guard problems.isEmpty else { throw Failure(problems: problems) }
        }

        private func read(_ client: AdminClient) async throws -> (records: [JSONValue], problems: [String]) {
            var records: [JSONValue] = []
            var problems: [String] = []
            var position = from
            var progress = Progress()
            defer { progress.end() }
            while true {
                // Each page begins with the last record of the one before, so that the next record is checked against it.
                let wanted = min(1000, limit - records.count + (records.isEmpty ? 0 : 1))
                let query = [("position", position.map(String.init)), ("limit", String(wanted))]
                let page = try await client.send(
                    .get, "shards/\(escaped(shard))/log", query: query, expecting: "items", "problems")
                let last = records.last?[number: "position"]
                records += page[list: "items"].filter { $0[number: "position"] != last }
                problems += page[texts: "problems"].filter { !problems.contains($0) }
                guard let next = page[number: "next"], records.count < limit else { return (records, problems) }
                progress.show("\(records.count) records of shard \(shard) read")
                let end = records.last?[number: "position"]
                position = end == last ? next : end
            }
        }
    }

    private static let columns = Column.all("number position epoch kind node incarnation bytes hash")
}

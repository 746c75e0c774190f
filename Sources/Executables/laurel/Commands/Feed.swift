import ArgumentParser
import Formats
import Foundation

struct Feed: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "What happens on leaderboards: tail, status, refill.",
        subcommands: [Tail.self, Status.self, Refill.self])

    struct Tail: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Print events as they happen, one a line.",
            discussion: "With --json each line is a JSON document, as in GET /v1/events.")
        @Argument(help: "The id of the project.") var project: String
        @Option(help: "Begin with the events since a time, such as 2026-12-24T18:00:00Z. Default: now.")
        var since: String?
        @Option(help: "Only events of these types, repeated or comma-separated, such as leader.changed,season.closed.")
        var type: [ListArgument] = []
        @Option(help: "Only events of the leaderboard with this id.") var leaderboard: String?
        @Option(help: "Only events about this user.") var user: String?
        @Flag(help: "End at the newest event instead of waiting for more.") var once = false
        @OptionGroup var options: AdminOptions

        func run() async throws {
            let types = type.values?.joined(separator: ",")
            let start = since ?? Date.now.formatted(.iso8601)
            try await options.run { client in
                var cursor: String?
                while true {
                    let page: Answer<EventPage> = try await client.send(
                        .get, "projects/\(escaped(project))/events",
                        query: [
                            ("cursor", cursor), ("since", start), ("type", types), ("leaderboard", leaderboard),
                            ("user", user), ("limit", "1000"),
                        ])
                    for event in page.content.items { Output.say(try line(of: event)) }
                    try Output.check()
                    cursor = page.content.next
                    if page.content.more { continue }
                    if once { return }
                    try await Task.sleep(for: .milliseconds(500))
                }
            }
        }

        private func line(of event: Answer<Event>) throws -> String {
            let encoder = JSONEncoder()
            encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
            func text(_ value: JSONValue) throws -> String {
                String(decoding: try encoder.encode(value), as: UTF8.self)
            }
            if options.json { return try text(event.document) }
            var data = event.content.data
            let about = ["leaderboard", "user"].compactMap { data.removeValue(forKey: $0)?.cell }
            let words =
                [event.content.timestamp, event.content.type] + about
                + (data.isEmpty ? [] : [try text(JSONValue(fields: data))])
            return Output.printable(words.joined(separator: "  "))
        }
    }

    struct Refill: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Add the events that the history lacks from a backup, with laureld refill.", helpNames: [])
        @Argument(parsing: .captureForPassthrough) var arguments: [String] = []

        func run() throws { try Server.become(["refill"] + arguments) }
    }

    struct Status: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show how far the history is behind, and what it lacks.")
        @Argument(help: "The id of a project. Default: the whole service, for operators.") var project: String?
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run { client in
                if let project {
                    let status: Answer<JSONValue> = try await client.send(.get, "projects/\(escaped(project))/feed")
                    if options.json { return try Output.json(status.document) }
                    let fields: [JSONColumn] = ["lag_seconds", "near_limit", "backpressure", "scores_paused"]
                    Output.say(Table.lines(of: status.document, fields))
                    guard case .array(let gaps)? = status.document["gaps"] else {
                        return Output.complain("Gaps are unknown, because the history can't be read.")
                    }
                    return show(gaps)
                }
                let status: Answer<FeedStatus> = try await client.send(.get, "feed")
                if options.json { return try Output.json(status.document) }
                let fields: [Column<FeedStatus>] = [
                    Column("waiting_bytes", \.waitingBytes), Column("held_bytes_max", \.heldBytesMax),
                    Column("waiting_records", \.waitingRecords),
                    Column("problem", \.problem),
                ]
                Output.say(Table.lines(of: status.content, fields))
                show(status.content.gaps)
            }
        }

        private func show(_ gaps: [JSONValue]) {
            guard !gaps.isEmpty else { return }
            let columns: [JSONColumn] = [
                "shard", "first_record", "last_record", "reason", "at", "project", "from", "to",
            ]
            Output.say(Table(columns: columns, items: gaps).text)
        }
    }
}

import ArgumentParser
import Formats

// What an endpoint got, and what is sent once more.
extension Webhooks {
    private static let lastOutcome = JSONColumn("last") { delivery -> String in
        let last = delivery[field: "last"]
        return last["status"].cell + (last[field: "problem"] == .null ? "" : " \(last["problem"].cell)")
    }
    static let deliveryColumns: [JSONColumn] = [
        "event", "type", "leaderboard", "state", "queued_at", "attempts", lastOutcome, "next_attempt",
    ]

    struct Test: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Send the event that there would be if a season ended now, marked as a test.")
        @OptionGroup var place: EndpointPlace
        @Option(help: "The id of the leaderboard. Default: the first one with seasons.") var leaderboard: String?
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.send(
                .post, "projects/\(escaped(place.project))/endpoints/\(escaped(place.endpoint))/test",
                body: .members(("leaderboard", leaderboard.map(JSONValue.string))), show: deliveryColumns)
        }
    }

    struct Replay: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Send events once more, with the ids that they always had.",
            discussion: "Without --failed all events of the time are sent, also those that never were.")
        @OptionGroup var place: EndpointPlace
        @Option(help: "Only events from this time on, such as 2026-12-24T18:00:00Z.") var from: String?
        @Option(help: "Only events before this time.") var to: String?
        @Option(help: "Only events of these types, repeated or comma-separated.") var type: [ListArgument] = []
        @Flag(help: "Only those that were given up.") var failed = false
        @Flag(help: "Say how many there are, and send nothing.") var dryRun = false
        @OptionGroup var options: AdminOptions

        func run() async throws {
            let types = type.values.map(JSONValue.strings)
            try await options.run {
                let answer: Answer<EndpointReplay> = try await $0.send(
                    .post, "projects/\(escaped(place.project))/endpoints/\(escaped(place.endpoint))/replay",
                    body: .members(
                        ("from", from.map(JSONValue.string)), ("to", to.map(JSONValue.string)), ("types", types),
                        ("only_failed", .boolean(failed)), ("dry_run", .boolean(dryRun))), within: 600)
                if options.json { return try Output.json(answer.document) }
                let count = answer.content.events
                Output.say(
                    "\(count) event\(count == 1 ? "" : "s") \(answer.content.done ? "will be sent." : "would be sent.")"
                )
            }
        }
    }

    struct Deliveries: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "List what an endpoint got, the latest first.")
        @OptionGroup var place: EndpointPlace
        @Option(help: "Only those that are waiting, delivered or failed.") var state: String?
        @Option(help: "How many at most. Default 100.") var limit = 100
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.list(
                "projects/\(escaped(place.project))/endpoints/\(escaped(place.endpoint))/deliveries",
                query: [("state", state)], countMax: max(1, limit), show: deliveryColumns)
        }
    }

    struct ShowDelivery: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "delivery", abstract: "Show each attempt to send an event, and what was answered.")
        @Argument(help: "The id of the event.") var event: String
        @OptionGroup var place: EndpointPlace
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run {
                let answer: Answer<JSONValue> = try await $0.send(
                    .get,
                    "projects/\(escaped(place.project))/endpoints/\(escaped(place.endpoint))/deliveries/\(escaped(event))"
                )
                if options.json { return try Output.json(answer.document) }
                Output.say(Table.lines(of: answer.content, Webhooks.deliveryColumns))
                let columns: [JSONColumn] = ["at", "status", "milliseconds", "problem", "answer"]
                Output.say("\n" + Table(columns: columns, items: answer.content[field: "tried"].elements).text)
            }
        }
    }

    struct Retry: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Send an event once more, now.")
        @Argument(help: "The id of the event.") var event: String
        @OptionGroup var place: EndpointPlace
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.send(
                .post,
                "projects/\(escaped(place.project))/endpoints/\(escaped(place.endpoint))/deliveries/\(escaped(event))/retry",
                show: deliveryColumns)
        }
    }
}

private struct EndpointReplay: Decodable, Sendable {
    var events: Int
    var done: Bool
}

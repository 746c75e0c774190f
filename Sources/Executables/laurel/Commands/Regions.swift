import ArgumentParser
import Formats

struct Regions: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "The regions, as the node sees them: list, show, status, move, promote.",
        subcommands: [List.self, Show.self, Status.self, Move.self, Promote.self])

    private static let columns: [Column<Region>] = [
        Column("region", \.name), Column("cluster", \.cluster), Column("state", \.state),
        Column("latency") { milliseconds($0.latencyMs) }, Column("gateway", \.gateway), Column("epoch", \.epoch),
        Column("mirror", \.mirror),
    ]

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List all regions: how each is reached, its latency, and the age of its mirror here.")
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run {
                let regions: Answer<Page<Region>> = try await $0.send(.get, "regions")
                try options.show(regions.content.items, as: Regions.columns)
            }
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show one region: its gateways, its leaderboards, and the state of its mirror.")
        @Argument(help: "The name of the region.") var region: String
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run {
                let found: Answer<Region> = try await $0.send(.get, "regions/\(escaped(region))")
                if options.json { return try Output.json(found.document) }
                Output.say(Regions.text(of: found.content))
            }
        }
    }

    struct Status: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract:
                "Show all regions and the home regions of leaderboards on one screen. Exit code 0 if all is well, 6 if not."
        )
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run { client in
                let status: Answer<RegionsStatus> = try await client.send(.get, "regions")
                if options.json {
                    try Output.json(status.document)
                } else {
                    Output.say(Regions.text(ofAll: status.content))
                }
                guard status.content.healthy else {
                    throw Failure(
                        .unsound, "The regions need attention, as seen from region \(status.content.region).")
                }
            }
        }
    }

    private static func text(ofAll status: RegionsStatus) -> String {
        var head =
            "Region \(status.region), epoch \(status.epoch): " + (status.healthy ? "all is well" : "look at this")
        for problem in status.problems { head += "\n  \(Output.printable(problem))" }
        let last: JSONValue = [
            "project": .string("*"), "leaderboard": .string("*"), "home": .string(status.homes.default),
        ]
        let rules = (status.homes.moved ?? []) + status.homes.rules + [last]
        return [
            head, Table(columns: columns, items: status.items.map(\.content)).text,
            "Homes\n" + Table(columns: ruleColumns + ["home"], items: rules).text,
        ].joined(separator: "\n\n")
    }

    private static func text(of region: Region) -> String {
        var parts = [
            Table.lines(
                of: region,
                columns + [Column("log_domain", \.logDomain), Column("default_home", \.defaultHome)]),
            "Gateways\n" + Table(columns: gatewayColumns, items: region.gateways).text,
        ]
        if let rules = region.rules, !rules.isEmpty {
            parts.append("At home there\n" + Table(columns: ruleColumns, items: rules).text)
        }
        if let logs = region.logs, !logs.isEmpty {
            parts.append("Mirror\n" + Table(columns: logColumns, items: logs).text)
        }
        return parts.joined(separator: "\n\n")
    }

    private static let ruleColumns: [JSONColumn] = ["project", "leaderboard"]
    private static let gatewayColumns: [Column<Region.Gateway>] = [
        Column("address", \.address), Column("latency") { milliseconds($0.latencyMs) }, Column("failures", \.failures),
        Column("chosen", \.chosen), Column("epoch", \.epoch),
    ]
    private static let logColumns: [JSONColumn] = ["group", "end", "origin_end", "behind", "problem"]
}

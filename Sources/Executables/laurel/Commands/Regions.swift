import ArgumentParser
import Formats

struct Regions: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "The regions, as the node sees them: list, show, status, move, promote.",
        subcommands: [List.self, Show.self, Status.self, Move.self, Promote.self])

    private static let columns = [Column("region", "name"), "cluster", "state", latency, "gateway", "epoch", mirror]
    private static let latency = Column("latency", "latency_ms", unit: "ms")
    private static let mirror = Column("mirror") { region in
        let mirror = region[field: "mirror"]
        return mirror[field: "age_ms"] == .null ? mirror[cell: "state"] : "\(mirror[cell: "age_ms"]) ms old"
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List all regions: how each is reached, its latency, and the age of its mirror here.")
        @OptionGroup var options: AdminOptions

        func run() async throws { try await options.list("regions", query: nil, show: columns) }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show one region: its gateways, its leaderboards, and the state of its mirror.")
        @Argument(help: "The name of the region.") var region: String
        @OptionGroup var options: AdminOptions

        func run() async throws {
            let found = try await options.client().send(.get, "regions/\(escaped(region))", expecting: "gateways")
            let parts: [String?] = [
                Table.lines(of: found, columns + ["log_domain", "default_home"]),
                "Gateways\n"
                    + Table(["address", latency, "failures", "chosen", "epoch"], found[list: "gateways"]).text,
                Table(["project", "leaderboard"], found[list: "rules"]).section("At home there"),
                Table(["group", "end", "origin_end", "behind", "problem"], found[list: "logs"]).section("Mirror"),
            ]
            try options.show(found, text: parts.compactMap(\.self).joined(separator: "\n\n"))
        }
    }

    struct Status: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract:
                "Show all regions and the home regions of leaderboards on one screen. Exit code 0 if all is well, 6 if not."
        )
        @OptionGroup var options: AdminOptions

        func run() async throws {
            let status = try await options.client().send(.get, "regions", expecting: "healthy")
            try options.show(status, text: Regions.text(ofAll: status))
            if status[flag: "healthy"] { return }
            throw Failure(.unsound, "The regions need attention, as seen from region \(status[cell: "region"]).")
        }
    }

    private static func text(ofAll status: JSONValue) -> String {
        let verdict = status[flag: "healthy"] ? "all is well" : "needs attention"
        var head = "Region \(status[cell: "region"]), epoch \(status[cell: "epoch"]): \(verdict)"
        for problem in status[texts: "problems"] { head += "\n  \(Output.printable(problem))" }
        let homes = status[field: "homes"]
        let last: JSONValue = ["project": .string("*"), "leaderboard": .string("*"), "home": homes[field: "default"]]
        // The first match decides.
        let rules = Table(["project", "leaderboard", "home"], homes[list: "moved"] + homes[list: "rules"] + [last])
        return [head, Table(columns, status[list: "items"]).text, "Homes\n" + rules.text].joined(separator: "\n\n")
    }
}

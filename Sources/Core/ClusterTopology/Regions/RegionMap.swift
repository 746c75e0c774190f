package import Leaderboards

/// All regions, how each is reached, and which of them is home to a leaderboard. The same in every region.
///
/// A region is a cluster with a log of its own. A leaderboard is written in its home region only, which follows from
/// its name and nothing that changes by itself.
package struct RegionMap: Hashable, Sendable {
    /// Rises with each change of homes. A node that has seen a higher epoch ignores lower ones.
    package var epoch: UInt64
    package var regions: [Region]
    /// The home of leaderboards that match no rule.
    package var defaultHome: String
    /// The first matching rule decides.
    package var rules: [HomeRule]
    package var measuring: Measuring

    package static let regionCountMax = 16
    package static let ruleCountMax = 1024

    package init(
        epoch: UInt64 = 1, regions: [Region], defaultHome: String, rules: [HomeRule] = [],
        measuring: Measuring = Measuring()
    ) {
        self.epoch = epoch
        self.regions = regions
        self.defaultHome = defaultHome
        self.rules = rules
        self.measuring = measuring
    }

    package func region(named name: String) -> Region? { regions.first { $0.name == name } }

    /// The home region of a leaderboard.
    package func home(of key: LeaderboardKey) -> String {
        key.namedRegion ?? rules.first { $0.matches(key) }?.home ?? defaultHome
    }

    /// Whether a leaderboard of a project may be at home there.
    package func mayBeHome(_ region: String, ofProject project: String) -> Bool {
        for rule in rules where rule.project.matches(project) {
            if rule.home == region { return true }
            if rule.leaderboard.isEverything { return false }
        }
        return defaultHome == region
    }
}

/// One region.
package struct Region: Hashable, Sendable {
    package var name: String
    /// The name of its cluster.
    package var cluster: String
    /// The addresses at which its nodes take calls of other regions.
    package var gateways: [GatewayAddress]
    /// The JetStream domain of its NATS servers, for mirrors of its log; nil if there are none.
    package var logDomain: String?

    package init(name: String, cluster: String, gateways: [GatewayAddress], logDomain: String? = nil) {
        self.logDomain = logDomain
        self.name = name
        self.cluster = cluster
        self.gateways = gateways
    }
}

package struct GatewayAddress: Hashable, Sendable, CustomStringConvertible {
    package var host: String
    package var port: Int

    package init(host: String, port: Int) {
        self.host = host
        self.port = port
    }

    /// Nil if the text isn't `host:port`.
    package init?(_ text: String) {
        guard let colon = text.lastIndex(of: ":"), let port = Int(text[text.index(after: colon)...]),
            1...65_535 ~= port, colon != text.startIndex
        else { return nil }
        var host = String(text[..<colon])
        if host.hasPrefix("["), host.hasSuffix("]") { host = String(host.dropFirst().dropLast()) }
        guard !host.isEmpty, !host.contains(" ") else { return nil }
        self.init(host: host, port: port)
    }

    package var description: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }
}

/// Makes a region the home of all leaderboards with matching names.
package struct HomeRule: Hashable, Sendable {
    package var project: NamePattern
    package var leaderboard: NamePattern
    package var home: String

    package init(project: NamePattern, leaderboard: NamePattern, home: String) {
        self.project = project
        self.leaderboard = leaderboard
        self.home = home
    }

    func matches(_ key: LeaderboardKey) -> Bool { project.matches(key.project) && leaderboard.matches(key.id) }
}

/// A name, or the beginning of names followed by `*`.
package struct NamePattern: Hashable, Sendable, CustomStringConvertible {
    private let beginning: String
    private let isOpen: Bool

    package static let everything = NamePattern("*")!

    /// Nil if there is a `*` before the end, or no text.
    package init?(_ text: String) {
        isOpen = text.hasSuffix("*")
        beginning = isOpen ? String(text.dropLast()) : text
        if beginning.contains("*") || text.isEmpty { return nil }
    }

    var isEverything: Bool { isOpen && beginning.isEmpty }

    package func matches(_ name: String) -> Bool { isOpen ? name.hasPrefix(beginning) : name == beginning }

    package var description: String { isOpen ? beginning + "*" : beginning }
}

/// Settings for measuring gateways and for changing to another one.
package struct Measuring: Hashable, Sendable {
    /// Interval between two questions to a gateway.
    package var interval: Duration = .seconds(1)
    /// Weight of a new measurement: 1 forgets all before it.
    package var smoothing = 0.2
    /// Another gateway is used if its latency is lower by this share…
    package var hysteresis = 0.2
    /// …and by this time.
    package var hysteresisTime: Duration = .milliseconds(5)
    /// How many unanswered questions in a row it takes until a gateway is left alone.
    package var failureCountMax = 3

    package init() {}

    package func isWorthChanging(from latency: Duration, to other: Duration) -> Bool {
        other < latency && latency - other >= max(latency * hysteresis, hysteresisTime)
    }
}

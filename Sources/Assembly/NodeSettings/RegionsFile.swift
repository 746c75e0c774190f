package import ClusterTopology
import Foundation
import HostProcess
import Yams

/// Reads `regions.yaml`, and collects all mistakes in it with their places.
package struct RegionsFile {
    private var problems: [String] = []

    /// This node's region, and the map of all regions. Nil if there is only one.
    package static func region(of cluster: ClusterSettings) throws -> (name: String, map: RegionMap)? {
        guard let name = cluster.region, let path = cluster.regionsFile else { return nil }
        let text: String
        do { text = try TextFile.read(path) } catch { throw StartError("regions-file: \(error)") }
        let map = try parse(text, path: path)
        guard let region = map.region(named: name) else {
            throw StartError("region: there is no '\(name)' in \(path)")
        }
        guard region.cluster == cluster.name else {
            throw StartError("region: '\(name)' is cluster '\(region.cluster)' in \(path), not '\(cluster.name ?? "")'")
        }
        return (name, map)
    }

    /// Throws an error that lists all mistakes.
    package static func parse(_ text: String, path: String) throws -> RegionMap {
        var reader = RegionsFile()
        let document: Node?
        do { document = try Yams.compose(yaml: text) } catch {
            throw StartError("regions-file: \(path) is not YAML: \(error)")
        }
        let map = reader.map(document)
        let problems = reader.problems.isEmpty ? map.problems : reader.problems
        guard problems.isEmpty else {
            throw StartError((["regions-file: \(path)"] + problems.map { "  \($0)" }).joined(separator: "\n"))
        }
        return map
    }

    private mutating func map(_ node: Node?) -> RegionMap {
        let top = fields(of: node, at: "", known: ["version", "epoch", "regions", "homes", "measuring", "failover"])
        if number(top["version"], at: "version") != 1 { problems.append("version: is not 1, the only known version") }
        let epoch = number(top["epoch"], at: "epoch") ?? 0
        let regions = list(top["regions"], at: "regions").enumerated().map { region($1, at: "regions[\($0)]") }
        let homes = fields(of: top["homes"], at: "homes", known: ["default", "rules"])
        let home = text(homes["default"], at: "homes.default")
        let rules = (homes["rules"].map { list($0, at: "homes.rules") } ?? []).enumerated().map {
            rule($1, at: "homes.rules[\($0)]")
        }
        if let failover = top["failover"] {
            let fields = fields(of: failover, at: "failover", known: ["policy"])
            if text(fields["policy"], at: "failover.policy") != "manual" {
                problems.append("failover.policy: is not manual: only an operator can promote a region")
            }
        }
        let measuring = top["measuring"].map { self.measuring($0) } ?? Measuring()
        return RegionMap(
            epoch: UInt64(clamping: epoch), regions: regions, defaultHome: home, rules: rules.compactMap(\.self),
            measuring: measuring)
    }

    private mutating func region(_ node: Node, at place: String) -> Region {
        let fields = fields(of: node, at: place, known: ["name", "cluster", "gateways", "log_domain"])
        let gateways = list(fields["gateways"], at: "\(place).gateways").enumerated().compactMap { index, node in
            let text = text(node, at: "\(place).gateways[\(index)]")
            let address = GatewayAddress(text)
            if address == nil { problems.append("\(place).gateways[\(index)]: '\(text)' is not host:port") }
            return address
        }
        return Region(
            name: text(fields["name"], at: "\(place).name"), cluster: text(fields["cluster"], at: "\(place).cluster"),
            gateways: gateways,
            logDomain: fields["log_domain"].map { text($0, at: "\(place).log_domain") })
    }

    private mutating func rule(_ node: Node, at place: String) -> HomeRule? {
        let fields = fields(of: node, at: place, known: ["project", "leaderboard", "home"])
        let home = text(fields["home"], at: "\(place).home")
        guard let project = pattern(fields["project"], at: "\(place).project"),
            let leaderboard = pattern(fields["leaderboard"], at: "\(place).leaderboard")
        else { return nil }
        return HomeRule(project: project, leaderboard: leaderboard, home: home)
    }

    private mutating func pattern(_ node: Node?, at place: String) -> NamePattern? {
        guard let node else { return .everything }
        let pattern = NamePattern(text(node, at: place))
        if pattern == nil { problems.append("\(place): is neither a name nor a prefix followed by *") }
        return pattern
    }

    private mutating func measuring(_ node: Node) -> Measuring {
        var measuring = Measuring()
        let fields = fields(
            of: node, at: "measuring",
            known: ["interval_ms", "smoothing", "hysteresis", "hysteresis_ms", "failures"])
        if let value = fields["interval_ms"] {
            measuring.interval = .milliseconds(number(value, at: "measuring.interval_ms") ?? 0)
        }
        if let value = fields["hysteresis_ms"] {
            measuring.hysteresisTime = .milliseconds(number(value, at: "measuring.hysteresis_ms") ?? -1)
        }
        if let value = fields["failures"] {
            measuring.failureCountMax = number(value, at: "measuring.failures") ?? 0
        }
        if let value = fields["smoothing"] { measuring.smoothing = fraction(value, at: "measuring.smoothing") }
        if let value = fields["hysteresis"] { measuring.hysteresis = fraction(value, at: "measuring.hysteresis") }
        return measuring
    }

    // MARK: Values

    private mutating func fields(of node: Node?, at place: String, known: [String]) -> [String: Node] {
        guard case .mapping(let mapping)? = node else {
            let problem = node == nil ? "is missing" : "is not a list of keys and values"
            problems.append("\(place.isEmpty ? "the file" : place): \(problem)")
            return [:]
        }
        var fields: [String: Node] = [:]
        for (key, value) in mapping {
            let name = key.string ?? "?"
            if known.contains(name) {
                fields[name] = value
            } else {
                problems.append("\(place.isEmpty ? "" : place + ".")\(name): there is no such field")
            }
        }
        return fields
    }

    private mutating func list(_ node: Node?, at place: String) -> [Node] {
        guard case .sequence(let nodes)? = node else {
            problems.append("\(place): \(node == nil ? "is missing" : "is not a list")")
            return []
        }
        return Array(nodes)
    }

    private mutating func text(_ node: Node?, at place: String) -> String {
        guard let text = node?.scalar?.string else {
            problems.append("\(place): \(node == nil ? "is missing" : "has no simple value")")
            return ""
        }
        return text
    }

    private mutating func number(_ node: Node?, at place: String) -> Int? {
        let text = text(node, at: place)
        guard let number = Int(text), number >= 0 else {
            if !text.isEmpty { problems.append("\(place): '\(text)' is not a whole number") }
            return nil
        }
        return number
    }

    private mutating func fraction(_ node: Node, at place: String) -> Double {
        let text = text(node, at: place)
        guard let number = Double(text), number.isFinite else {
            problems.append("\(place): '\(text)' is not a number")
            return -1
        }
        return number
    }
}

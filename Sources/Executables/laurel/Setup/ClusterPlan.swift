import Cryptography
import Foundation
import NIOCore
import NodeSettings
import SQLDatabases

/// A cluster's hosts, shared settings and secrets: the content of `cluster.json`, from which all settings files follow.
///
/// Invariant: only a `Rotation` replaces a secret, and a host keeps its names, because NATS assigns replicas to a name.
struct ClusterPlan: Codable {
    struct Host: Codable {
        var address: String
        var zone = ""
        var node = ""
        /// The name of its NATS server, if it has one.
        var nats: String?
        /// These override the shared settings.
        var settings: [String: String] = [:]
    }

    static let logServerCount = 3

    var inPlace: Bool
    var hosts: [Host] = []
    var settings = ["cluster": "laurel"]
    /// The lines of the `cluster-keys` file.
    var gossipKeys = ["1 \(secret())"]

    /// What the nodes log in to NATS as, after a rotation: NATS has one password for each user.
    var logUserSuffix: String?
    /// Nil unless one is under way.
    var rotation: Rotation?

    static let secrets = ["pepper", "keys-seed", "cluster-log-password", "cluster-log-system-password"]

    init(inPlace: Bool) {
        self.inPlace = inPlace
        for key in Self.secrets { settings[key] = Self.secret() }
    }

    var logHosts: [Host] { hosts.filter { $0.nats != nil } }

    var backupDirectory: String? { settings["backup"].flatMap { $0 == "off" || $0.contains("://") ? nil : $0 } }

    func databases() throws -> [PostgresConfiguration] {
        try ["control", "history"].filter { value(of: $0).hasPrefix("postgres") }.map { key in
            do { return try PostgresConfiguration(url: value(of: key)) } catch {
                throw Failure(.usage, "\(key): \(error).")
            }
        }
    }

    /// Names the new hosts. A known host can only change its zone and settings.
    mutating func add(_ added: [Host], settings: [String: String]) throws {
        try Self.requireDistinct(added.map(\.address))
        for var host in added {
            if let index = hosts.firstIndex(where: { $0.address == host.address }) {
                if !host.zone.isEmpty { hosts[index].zone = host.zone }
                hosts[index].settings.merge(settings) { $1 }
                continue
            }
            let last = hosts.compactMap { UInt16($0.node.trimmingPrefix("node-")) }.max() ?? 0
            host.node = "node-\(Int(last) + 1)"
            host.nats = (1...Self.logServerCount).map { "log-\($0)" }.first { !hosts.map(\.nats).contains($0) }
            if host.zone.isEmpty { host.zone = host.node }
            host.settings = settings
            hosts.append(host)
        }
    }

    /// - Parameter addresses: empty for the shared settings and all hosts
    mutating func unset(_ key: String, on addresses: [String]) throws {
        var wasSet = addresses.isEmpty && settings.removeValue(forKey: key) != nil
        for index in hosts.indices where addresses.isEmpty || addresses.contains(hosts[index].address) {
            if hosts[index].settings.removeValue(forKey: key) != nil { wasSet = true }
        }
        guard !Self.secrets.contains(key) else { throw Failure(.usage, "A cluster needs its \(key).") }
        guard wasSet else { throw Failure(.usage, "\(key) isn't set\(addresses.isEmpty ? "" : " for these hosts").") }
    }

    /// Covers mistakes in an edited `cluster.json` too.
    func check() throws {
        guard logHosts.count == Self.logServerCount else {
            throw Failure(.usage, "A cluster needs three hosts for NATS, and has \(logHosts.count).")
        }
        for host in hosts { try host.check() }
        for names in [hosts.map(\.address), hosts.map(\.node), hosts.compactMap(\.nats)] {
            try Self.requireDistinct(names)
        }
        guard Set(hosts.map(\.isIPv6)).count == 1 else {
            throw Failure(.usage, "Give IPv6 addresses for all hosts, or for none.")
        }
        if let local = hosts.first(where: \.isLoopback), !hosts.allSatisfy(\.isLoopback) {
            throw Failure(.usage, "The other hosts can't reach \(local.address). Give its address on their network.")
        }
        guard hosts.contains(where: { $0.settings["cluster-weight"] != "0" }) else {
            throw Failure(.usage, "All hosts would be gateways. Add those in a separate command.")
        }
        try checkSettings()
    }

    private func checkSettings() throws {
        guard settings["control"]?.hasPrefix("postgres") == true, !value(of: "history").hasPrefix("sqlite") else {
            throw Failure(.usage, "The nodes share a database: give --postgres postgres://user:password@host/database.")
        }
        _ = try databases()
        guard backupDirectory?.hasPrefix("/") ?? true else {
            throw Failure(
                .usage, "The hosts share one backup: give s3://bucket/path, or an absolute path that all mount.")
        }
        guard value(of: "cluster") != "off" else { throw Failure(.usage, "A cluster can't be named off.") }
        guard gossipKeys.first.flatMap({ UInt32($0.prefix { $0 != " " }) }) != nil else {
            throw Failure(.usage, "The first of gossipKeys in cluster.json must be a number and a key.")
        }
        for key in Self.secrets where settings[key] == nil {
            throw Failure(.usage, "cluster.json has no \(key). Copy it from a host's laurel.yaml.")
        }
        for key in ["cluster-pool", "cluster-weight"] where settings[key] != nil {
            throw Failure(.usage, "--set would give \(key) to all nodes. Use --host-set.")
        }
        let overridden: [String] = hosts.flatMap(\.settings.keys)
        let shared = Setting.all.filter { $0.scope == .cluster }.map(\.key) + Self.secrets
        for key in overridden where shared.contains(key) {
            throw Failure(.usage, "All nodes must agree on \(key). Use --set.")
        }
        for key in overridden + settings.keys where key.hasPrefix("cluster-log-create") {
            throw Failure(.usage, "\(key) would hide a lost log. Use deploy --create-log for the first start.")
        }
    }

    func value(of key: String) -> String { settings[key] ?? Setting.all.first { $0.key == key }?.defaultText ?? "" }

    private static func requireDistinct(_ names: [String]) throws {
        var seen: Set<String> = []
        for name in names where !seen.insert(name).inserted { throw Failure(.usage, "\(name) is given twice.") }
    }

    static func secret() -> String { (0..<32).map { _ in UInt8.random(in: 0...255) }.hexadecimal }
}

extension ClusterPlan.Host {
    /// Parses `host` or `host=zone`.
    init(argument: String) throws {
        // `$(cat hosts.txt)` keeps the byte order mark and the carriage returns of a Windows file.
        let argument = argument.trimmingPrefix("\u{FEFF}").trimmingCharacters(in: .whitespacesAndNewlines)
        self.init(address: argument.prefix { $0 != "=" }.lowercased())
        zone = String(argument.drop { $0 != "=" }.dropFirst())
        if address.hasPrefix("["), address.hasSuffix("]") { address = String(address.dropFirst().dropLast()) }
        if isIPAddress { address = try SocketAddress(ipAddress: address, port: 0).ipAddress ?? address }
        try check()
    }

    var isIPAddress: Bool { !address.contains("%") && (try? SocketAddress(ipAddress: address, port: 0)) != nil }
    var isLoopback: Bool { ["localhost", "::1"].contains(address) || isIPAddress && address.hasPrefix("127.") }
    var isIPv6: Bool { address.contains(":") }

    func endpoint(_ port: Int) -> String { isIPv6 ? "[\(address)]:\(port)" : "\(address):\(port)" }

    /// The address of a name can change, so such a host listens on all.
    func listener(_ port: Int) -> String { isIPAddress ? endpoint(port) : "0.0.0.0:\(port)" }

    /// The address becomes part of paths, scripts and certificates.
    fileprivate func check() throws {
        let isName = address.wholeMatch(of: /([a-z0-9][a-z0-9-]*\.)*[a-z0-9][a-z0-9-]*/) != nil
        guard isIPAddress ? !["0.0.0.0", "::"].contains(address) : isName && address.contains(where: \.isLetter) else {
            throw Failure(
                .usage,
                "\(address.debugDescription) isn't a host's name or IP address. Separate hosts with spaces, and leave out users and ports."
            )
        }
    }
}

import Foundation
import HostProcess
import NodeSettings

/// The settings files of one host's node and NATS server.
///
/// They name no other hosts than those of NATS, so adding a node changes nothing on the existing ones.
struct HostConfiguration {
    let plan: ClusterPlan
    let host: ClusterPlan.Host
    /// The absolute path that the files are written to.
    let folder: String

    static let heading = "# Written by `laurel cluster init`, which overwrites changes."

    private var chosen: [String: String] { plan.settings.merging(host.settings) { $1 } }
    private var installed: String { plan.inPlace ? folder : "/etc/laurel" }

    private var logins: [(user: String, password: String)] {
        plan.logLogins(of: "laurel", passwordIn: "cluster-log-password")
    }
    private var systemLogins: [(user: String, password: String)] {
        plan.logLogins(of: "system", passwordIn: "cluster-log-system-password")
    }

    /// The files by name. Throws if a node would reject the settings.
    func files() throws -> [String: String] {
        let values = try defaults.merging(chosen) { $1 }.merging(derived()) { $1 }.sorted { $0.key < $1.key }
        for (key, value) in values where value.contains(where: \.isNewline) {
            throw Failure(.usage, "The value of \(key) has more than one line.")
        }
        let settings: NodeSettings.Settings
        do {
            settings = try SettingsReader.read(file: nil, environment: [:], flags: values)
        } catch {
            throw Failure(.usage, error.description.replacing("  --", with: "  "))
        }
        for address in settings.listeningAddresses where host.nats != nil && [4222, 6222].contains(address.port) {
            throw Failure(.usage, "\(address.setting) can't use port \(address.port), because NATS does.")
        }
        let lines = try values.map { "\($0.key): \(try Self.quoted($0.value))" }
        var files = [
            "laurel.yaml": ([Self.heading] + lines).joined(separator: "\n"),
            "gossip.keys": plan.gossipKeys.joined(separator: "\n"),
        ]
        files["nats.conf"] = try host.nats.map { try nats(named: $0, settings.cluster) }
        return files
    }

    private var defaults: [String: String] {
        [
            "http": host.listener(8080), "redis": host.listener(6379), "telemetry": host.listener(9464),
            // Loopback hosts that run in place share one machine.
            "admin": plan.inPlace && host.isLoopback ? host.endpoint(8081) : "127.0.0.1:8081",
        ]
    }

    /// The settings that must match the certificates, the units and the other hosts.
    private func derived() throws -> [String: String] {
        var values: [String: String] = [
            "data-dir": plan.inPlace ? "\(folder)/data" : "/var/lib/laurel",
            "node-name": host.node, "cluster-zone": host.zone,
            "cluster-listen": host.listener(7947), "cluster-announce": host.endpoint(7947),
            "cluster-gossip": host.listener(7946), "cluster-keys": "\(installed)/gossip.keys",
            "cluster-log-user": logins[0].user, "cluster-log-system-user": systemLogins[0].user,
            "cluster-log-tls": "true",
        ]
        values["cluster-seeds"] = plan.logHosts.map { $0.endpoint(7946) }.joined(separator: ",")
        values["cluster-log"] = plan.logHosts.map { $0.endpoint(4222) }.joined(separator: ",")
        for prefix in ["cluster", "cluster-log"] {
            values["\(prefix)-authority"] = "\(installed)/cluster-ca.pem"
            values["\(prefix)-certificate"] = "\(installed)/node.pem"
            values["\(prefix)-certificate-key"] = "\(installed)/node.key"
        }
        for key in chosen.keys where values[key] != nil {
            throw Failure(.usage, "\(key) can't be set, because this command chooses it for each host.")
        }
        return values
    }

    /// The settings of cluster/jetstream/server.conf, with mutual TLS.
    private func nats(named name: String, _ cluster: ClusterSettings) throws -> String {
        let tls = try """
        tls {
            cert_file: \(Self.quoted("\(installed)/node.pem"))
            key_file: \(Self.quoted("\(installed)/node.key"))
            ca_file: \(Self.quoted("\(installed)/cluster-ca.pem"))
            verify: true
            # The default of 2 s is too short for a busy machine.
            timeout: 5
        }
        """
        return try """
        \(Self.heading)
        server_name: \(Self.quoted(name))
        listen: "\(host.listener(4222))"
        # The certificate is valid only for this address.
        client_advertise: "\(host.endpoint(4222))"
        \(tls)

        jetstream {
            store_dir: \(Self.quoted(plan.inPlace ? "\(folder)/nats" : "/var/lib/laurel-nats"))
            # With any other value, a power cut could lose acknowledged records.
            sync_interval: always
            # Twice the streams, because a restore creates new ones beside the old.
            max_file_store: \(2 * (cluster.logGroups * cluster.logBytesMax + cluster.eventBytesMax))
            max_memory_store: 64MB
        }

        cluster {
            name: laurel
            listen: "\(host.listener(6222))"
            advertise: "\(host.endpoint(6222))"
            routes: \(plan.logHosts.map { "nats://\($0.endpoint(6222))" })
            # A dead route would otherwise swallow a share of the reads for 30 s.
            ping_interval: "1s"
            ping_max: 3
            \(tls.replacing("\n", with: "\n    "))
        }

        max_payload: 1MB
        max_pending: 64MB
        ping_interval: "10s"
        ping_max: 2

        accounts {
            SYS: {
                users: \(Self.users(systemLogins))
            }
            LAUREL: {
                jetstream: enabled
                users: \(Self.users(logins))
            }
        }
        system_account: SYS
        """
    }

    private static func users(_ logins: [(user: String, password: String)]) throws -> String {
        "[ \(try logins.map { "{ user: \($0.user), password: \(try quoted($0.password)) }" }.joined(separator: ", ")) ]"
    }

    /// YAML and NATS both read JSON's strings.
    private static func quoted(_ text: String) throws -> String { try jsonText(text) }
}

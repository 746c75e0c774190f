import ArgumentParser
import Foundation
import HostProcess
import SQLDatabases

extension Cluster {
    struct Init: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Write each host's settings, certificates and service units. Contacts no host.",
            discussion: """
                Every host runs a node, and the first three also run NATS. Run the command again to add hosts or change \
                settings: it keeps the earlier ones, and all secrets. It needs openssl.
                """)
        @Argument(help: ArgumentHelp("Names or IP addresses on a private network.", valueName: "host[=zone]"))
        var hosts: [String] = []
        @Option(help: ArgumentHelp("The database for tenants and events, or @FILE with its URL.", valueName: "url"))
        var postgres: String?
        @Option(help: "The cluster's name. Default laurel.")
        var name: String?
        @Option(help: "Where to write the files.")
        var directory = "cluster-config"
        @Option(name: .customLong("set"), help: "A setting of all nodes, as key=value or key=@FILE. Can be repeated.")
        var assignments: [String] = []
        @Option(help: "A setting of only the hosts in this command, such as cluster-pool=gold. Can be repeated.")
        var hostSet: [String] = []
        @Option(help: "Remove a setting from the hosts in this command, or else everywhere. Can be repeated.")
        var unset: [String] = []
        @Flag(help: "Accept a change that would break a running cluster, such as shards or pepper before a restore.")
        var force = false
        @Flag(help: "Run from the directory and keep the data there, instead of installing systemd services.")
        var inPlace = false

        func run() throws {
            let output = try ClusterDirectory(directory)
            let previous = try output.plan()
            var plan = previous ?? ClusterPlan(inPlace: inPlace)
            guard plan.inPlace || !inPlace else {
                throw Failure(.conflict, "\(directory) was created without --in-place. Choose another --directory.")
            }
            guard hostSet.isEmpty || !hosts.isEmpty else { throw Failure(.usage, "--host-set needs a host.") }
            let named = try hosts.map { try ClusterPlan.Host(argument: $0) }
            for key in unset { try plan.unset(key, on: named.map(\.address)) }
            try plan.add(named, settings: Self.settings(hostSet))
            plan.settings.merge(try changes(to: plan)) { $1 }
            try plan.check()
            if let previous, !force { try plan.checkChanges(from: previous) }
            try output.write(plan)
            for note in previous.map(plan.notes) ?? [] { Output.complain(note) }
            try report(plan, isNew: previous == nil)
        }

        private func changes(to plan: ClusterPlan) throws -> [String: String] {
            var changes: [String: String] = [:]
            changes["cluster"] = name
            changes["control"] = try postgres.map(Self.value)
            if !plan.hasSeparateHistory { changes["history"] = changes["control"] }
            return try changes.merging(Self.settings(assignments)) { $1 }
        }

        private static func settings(_ assignments: [String]) throws -> [String: String] {
            var changes: [String: String] = [:]
            for assignment in assignments {
                let parts = assignment.split(separator: "=", maxSplits: 1).map(String.init)
                guard parts.count == 2 else { throw Failure(.usage, "A setting is key=value, not '\(assignment)'.") }
                changes[parts[0]] = try Self.value(parts[1])
            }
            return changes
        }

        private static func value(_ text: String) throws -> String {
            guard text.hasPrefix("@") else { return text }
            do {
                return try TextFile.read(String(text.dropFirst())).trimmingCharacters(in: .whitespacesAndNewlines)
            } catch {
                throw Failure(.usage, error.description)
            }
        }

        private func report(_ plan: ClusterPlan, isNew: Bool) throws {
            let rows = plan.hosts.map {
                [$0.address, $0.node, $0.nats.cell, $0.zone, $0.settings["cluster-pool"].cell]
            }
            Output.say(Table(titles: ["host", "node", "nats", "zone", "pool"], rows: rows).text)
            Output.say("\n\(directory) has the cluster's secrets. Keep a private copy: a restore needs them.")
            if plan.settings["tls-certificate"] == nil {
                Output.say("Clients connect without TLS. Put a proxy in front, or set tls-certificate.")
            }
            if Set(plan.logHosts.map(\.zone)).count < ClusterPlan.logServerCount {
                Output.complain("Two NATS servers share a zone, so the cluster doesn't survive the loss of that zone.")
            }
            if let folder = plan.backupDirectory {
                Output.complain(
                    "All hosts must mount the same \(folder), and the node's user must be able to write to it.")
            }
            if try plan.databases().contains(where: \.isLocal), !plan.hosts[0].isLoopback {
                Output.complain(
                    "Each host will look for Postgres on itself. Unless each runs a proxy, give the server's address.")
            }
            guard plan.inPlace else { return Output.say("Next: \(directory)/deploy\(isNew ? " --create-log" : "")") }
            Output.say(
                """
                Next, in each folder of \(directory)/hosts: nats-server -c nats.conf, and laureld --config laurel.yaml
                For a new cluster, start one node first, with --set cluster-log-create-once=true.
                """)
        }
    }
}

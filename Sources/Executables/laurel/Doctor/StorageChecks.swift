import AsyncIO
import ControlDatabase
import ControlPlane
import Foundation
import HostProcess
import Leaderboards
import NATS
import NodeSettings
import SQLDatabases

/// The checks of where a node keeps its data. They connect to NATS and Postgres with the node's own credentials.
struct StorageChecks {
    let settings: NodeSettings.Settings

    func run(nodeCount: Int) async -> [Finding] {
        var findings = settings.cluster.name == nil ? [durability] : await log()
        let databases = [("control", settings.controlURL), ("history", settings.history)]
        for url in Set(databases.compactMap(\.1)).sorted() where url.hasPrefix("postgres") {
            findings += await postgres(url, for: databases.filter { $0.1 == url }.map(\.0), nodeCount: nodeCount)
        }
        if settings.cluster.name != nil, settings.history == "sqlite" {
            let message = "The cluster has no history, so events, webhooks, analytics and re-ranking are off."
            findings.append(.warning(.postgres, message, "Set history to a Postgres URL."))
        }
        return findings
    }

    private var durability: Finding {
        settings.durability == .durable
            ? .ok(.sync, "Writes are synced before they are acknowledged.")
            : .warning(.sync, "A crash can lose acknowledged writes.", "Set durability to durable.")
    }

    /// Unless `shards` is set, a node takes the count from its data directory. Nil if the cluster will supply it.
    private var shardCount: Int? {
        guard settings.sources["shards"] == nil else { return settings.shardCount }
        guard let identity = try? TextFile.read(settings.dataDirectory + "/node.yaml") else { return nil }
        return identity.firstMatch(of: /shards: *(\d+)/).flatMap { Int($0.1) }
    }

    private func log() async -> [Finding] {
        let cluster = settings.cluster
        let access: LogAccess
        let groups: [StreamLogOptions]
        do {
            access = try LogAccess(cluster)
            groups = try access.groups(cluster, name: cluster.name ?? "", shardCount: shardCount)
        } catch {
            return [.problem(.nats, "\(error)", "Correct that setting.")]
        }
        let (client, inspection) = (access.client, access.inspection)
        let reports = await cluster.logServers.concurrentResults { server throws(StreamLogOpenError) in
            try await LogServerReport.of(server, client: client, inspection: inspection, groups: groups)
        }
        var findings = zip(cluster.logServers, reports).flatMap(Self.check)
        let missing = Set(reports.flatMap { (try? $0.get().missingStreams) ?? [] })
        if !missing.isEmpty {
            let advice =
                "For a new cluster, run deploy --create-log. Otherwise bring the NATS disks back, or restore a backup."
            findings.append(.problem(.nats, "The log is missing: \(missing.sorted().joined(separator: ", ")).", advice))
        }
        if let mismatch = reports.compactMap({ try? $0.get().mismatch }).first {
            let advice = "Set shards and cluster-log-groups to the log's values."
            findings.append(.problem(.nats, "The node can't start with these settings: \(mismatch)", advice))
        }
        for case .success(let report) in reports {
            guard let size = report.otherByteCountMax else { continue }
            let message = "cluster-log-bytes is \(cluster.logBytesMax), but a stream's max_bytes is \(size)."
            let advice = "Run laurel cluster log resize \(cluster.logBytesMax), or change the setting."
            findings.append(.warning(.nats, message, advice))
            break
        }
        if cluster.createsLog {
            findings.append(
                .warning(.nats, "A lost log would be replaced by an empty one.", "Remove cluster-log-create."))
        }
        return findings
    }

    private static func check(_ server: ServerAddress, _ result: Result<LogServerReport, StreamLogOpenError>)
        -> [Finding]
    {
        switch result {
        case .failure(let error): return [finding(for: error, of: server)]
        case .success(let report):
            let sync =
                report.problem.map { finding(for: $0, of: server) } ?? .ok(.sync, "NATS \(server) syncs every write.")
            guard let problem = report.streamProblem else {
                return [sync, .ok(.nats, "\(server) runs \(report.version).")]
            }
            let advice = "Start the other NATS servers, open their route port (usually 6222), and check their disks."
            return [sync, .problem(.nats, "\(server): \(problem)", advice)]
        }
    }

    private static func finding(for error: StreamLogOpenError, of server: ServerAddress) -> Finding {
        switch error {
        case .unreachable(let reason):
            .problem(
                .nats, "\(server) can't be used: \(reason)",
                "Start NATS there and open TCP port \(server.port). Then check cluster-log-password and the certificates."
            )
        case .doesNotSyncAlways:
            .problem(.sync, "NATS \(server) doesn't sync every write.", "Set sync_interval: always, and restart it.")
        case .unproven: .problem(.sync, "\(error)", "Check cluster-log-system-user and cluster-log-system-password.")
        case .oldServer: .problem(.versions, "\(error)", "Install a current official nats-server.")
        default: .problem(.nats, "\(error)", "Correct that server's configuration, and check its disk.")
        }
    }

    /// - Parameter keys: the settings that have this URL, each with its own connections
    private func postgres(_ url: String, for keys: [String], nodeCount: Int) async -> [Finding] {
        let name = "The \(keys.joined(separator: " and ")) database"
        let report: PostgresReport
        let needed: Int
        do {
            let configuration = try PostgresConfiguration(url: url)
            needed = configuration.connectionCount * keys.count * nodeCount
            let now = Timestamp(milliseconds: Int64(Date.now.timeIntervalSince1970 * 1000))
            let pepper = (keys.contains("control") ? settings.pepper : nil).map {
                KeyPepper(bytes: $0, accepted: settings.acceptedPeppers, retired: settings.retiredPeppers)
            }
            report = try await PostgresReport.of(configuration, pepper: pepper, at: now)
        } catch {
            let message = "\(name) can't be used: \(error)"
            return [.problem(.postgres, message, "Start Postgres. Then check the URL, its sslmode, and pg_hba.conf.")]
        }
        let version = "\(name) runs Postgres \(report.majorVersion)."
        var findings: [Finding] = [
            report.majorVersion < 13
                ? .problem(.versions, version, "Upgrade to 13 or later.") : .ok(.postgres, version),
            report.syncs
                ? .ok(.sync, "\(name) syncs every commit.")
                : .problem(.sync, "\(name) can be corrupted by a power cut.", "Set fsync = on in postgresql.conf."),
        ]
        if report.connectionsMax < needed {
            let message = "\(name) allows \(report.connectionsMax) connections, and the nodes can open \(needed)."
            findings.append(.warning(.postgres, message, "Raise max_connections."))
        }
        if report.refusedKeyCount > 0 {
            let advice = "Give all nodes the earlier pepper. If it is lost, create new keys and revoke the old ones."
            let message = "Keys and tokens made with another pepper are refused here: \(report.refusedKeyCount)."
            findings.append(.problem(.settings, message, advice))
        }
        return findings
    }
}

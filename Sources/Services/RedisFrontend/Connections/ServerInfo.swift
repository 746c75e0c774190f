internal import Glibc
internal import NIOCore
internal import NodeCalls

/// Server information for clients that expect Redis.
struct ServerInfo {
    /// The Redis version that Laurel is compatible with.
    static let redisVersion = "7.0.15"

    static func settings(isRelaxed: Bool) -> [(name: String, value: String)] {
        [
            ("appendonly", "yes"), ("appendfsync", isRelaxed ? "everysec" : "always"), ("databases", "16"),
            ("maxmemory", "0"), ("save", ""),
        ]
    }

    var clients: ClientCount
    /// Blocked clients.
    var waiting: Int
    var isReady: Bool
    var isRelaxed: Bool
    var isInCluster: Bool
    /// In each database of the client's project. Empty if unknown.
    var keyCounts: [Int]

    enum Section: String, CaseIterable {
        case server, clients, memory, persistence, stats, replication, cluster, keyspace
    }

    /// The sections that INFO's arguments ask for. As in Redis, their order is fixed and unknown names are ignored.
    static func sections(_ names: ArgumentList) -> [Section] {
        let isAll = names.isEmpty || names.contains { $0.says("all") || $0.says("default") || $0.says("everything") }
        return Section.allCases.filter { section in isAll || names.contains { $0.says(section.rawValue) } }
    }

    func text(_ sections: [Section]) -> String {
        sections.flatMap { lines(of: $0) }.map { $0 + "\r\n" }.joined()
    }

    private func lines(of section: Section) -> [String] {
        switch section {
        case .server:
            let uptime = (NIODeadline.now() - clients.start).nanoseconds / 1_000_000_000
            return [
                "# Server", "redis_version:\(Self.redisVersion)", "redis_mode:standalone", "server_name:laurel",
                "process_id:\(getpid())", "uptime_in_seconds:\(uptime)",
            ]
        case .clients:
            return ["# Clients", "connected_clients:\(clients.value)", "blocked_clients:\(waiting)"]
        case .memory:
            let memory = ProcessMemory.residentBytes
            return ["# Memory", "used_memory:\(memory)", "used_memory_rss:\(memory)"]
        case .persistence:
            return [
                "# Persistence", "loading:\(isReady ? 0 : 1)", "aof_enabled:1",
                "durability:\(isRelaxed ? "relaxed" : "durable")",
            ]
        case .stats:
            return [
                "# Stats", "total_connections_received:\(clients.enteredCount)",
                "total_commands_processed:\(clients.commandCount)",
            ]
        case .replication: return ["# Replication", "role:master"]
        case .cluster: return ["# Cluster", "cluster_enabled:\(isInCluster ? 1 : 0)"]
        case .keyspace:
            let listed = keyCounts.enumerated().filter { $0.offset == 0 || $0.element > 0 }
            // Keys that expire aren't counted, so `expires` is left out. `avg_ttl=0` is how Redis says that it has no
            // estimate, and redis-py 4 parses the line as a dictionary only if it has a comma.
            return ["# Keyspace"] + listed.map { "db\($0.offset):keys=\($0.element),avg_ttl=0" }
        }
    }
}

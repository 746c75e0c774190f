import Testing

@testable import RedisFrontend

/// Clients can find out whether a reply means that a write is on disk.
@Suite("INFO and CONFIG GET")
struct ServerInfoTests {
    @Test(arguments: [(false, "always", "durable"), (true, "everysec", "relaxed")])
    func durability(isRelaxed: Bool, appendFsync: String, name: String) async throws {
        var configuration = RedisConfiguration()
        configuration.isRelaxed = isRelaxed
        try await TestClient.connect(to: HandShards(), configuration) { client in
            try await client.send("CONFIG GET appendfsync", "CONFIG GET append*")
            let setting = "$11 appendfsync $\(appendFsync.utf8.count) \(appendFsync)"
            #expect(try await client.replies() == "*2 \(setting) *4 $10 appendonly $3 yes \(setting)")
            try await client.send("INFO")
            let info = try await client.reply()
            #expect(info.contains(" total_commands_processed:4 ") && info.contains(" total_connections_received:1 "))
            #expect(info.contains(" db0:keys="))
            #expect(info.contains(" durability:\(name) ") && info.contains(" aof_enabled:1 "))
        }
    }

    @Test(
        "INFO returns the sections that are asked for",
        arguments: [
            ("KeySpace", ["Keyspace"]), ("keyspace nothing server server", ["Server", "Keyspace"]), ("nothing", []),
            (
                "memory all",
                ["Server", "Clients", "Memory", "Persistence", "Stats", "Replication", "Cluster", "Keyspace"]
            ),
        ])
    func sections(asked: String, expected: [String]) async throws {
        try await TestClient.connect(to: HandShards(), RedisConfiguration()) { client in
            try await client.send("INFO " + asked)
            let info = try await client.reply()
            #expect(info.matches(of: /# (\w+)/).map { String($0.1) } == expected)
            #expect(!info.contains("expires="))
        }
    }
}

import JetStreamSupport
import Logging
import LoggingSupport
import NATS
import NIOCore
import TestSupport
import Testing

extension RealServer {
    @Suite("What a connection logs")
    struct ConnectionLog {
        @Test("The first connection is a detail, and a reconnection is news")
        func reconnection() async throws {
            try await withServer("listen: \"127.0.0.1:$PORT\"\n") { server in
                // A failed attempt would make the first connection news too.
                _ = try await withConnection([server.address]) { try await becomesReady($0) }
                let log = KeptLog(.debug)
                let connection = NATSConnection(ClientOptions(servers: [server.address]), logger: log.logger)
                defer { connection.beginClosing() }
                try await becomesReady(connection)
                server.kill()
                try server.start()
                let found: [Logger.Level] = try await eventually("a reconnection", within: .seconds(patience)) {
                    let connections = log.events.filter { $0.message.description.hasPrefix("NATS: connected") }
                    return connections.count >= 2 ? connections.map(\.level) : nil
                }
                #expect(found.prefix(2) == [.debug, .info])
                await connection.close()
            }
        }
    }
}

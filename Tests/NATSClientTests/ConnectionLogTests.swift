import JetStreamSupport
import Logging
import NATSClient
import NIOCore
import Synchronization
import Testing

extension RealServer {
    @Suite("What a connection logs")
    struct ConnectionLog {
        private final class Levels: Sendable {
            let ofConnections = Mutex<[Logger.Level]>([])
        }

        private struct Handler: LogHandler {
            let levels: Levels
            var metadata: Logger.Metadata = [:]
            var logLevel = Logger.Level.debug

            subscript(metadataKey key: String) -> Logger.Metadata.Value? {
                get { metadata[key] }
                set { metadata[key] = newValue }
            }

            func log(event: LogEvent) {
                guard event.message.description.hasPrefix("NATS: connected") else { return }
                levels.ofConnections.withLock { $0.append(event.level) }
            }
        }

        @Test("The first connection is a detail, and a reconnection is news")
        func reconnection() async throws {
            try await withServer("listen: \"127.0.0.1:$PORT\"\n") { server in
                // A failed attempt would make the first connection news too.
                _ = try await withConnection([server.address]) { try await becomesReady($0) }
                let levels = Levels()
                let connection = NATSConnection(
                    ClientOptions(servers: [server.address]),
                    logger: Logger(label: "nats") { _ in Handler(levels: levels) })
                defer { connection.beginClosing() }
                try await becomesReady(connection)
                server.kill()
                try server.start()
                let found: [Logger.Level] = try await eventually("a reconnection") {
                    levels.ofConnections.withLock { $0.count >= 2 ? $0 : nil }
                }
                #expect(found.prefix(2) == [.debug, .info])
                await connection.close()
            }
        }
    }
}

import Logging
package import NIOCore
package import ServiceLifecycle

/// Runs a listener during a story, and then stops it gracefully. It must listen on 127.0.0.1.
package func withListener<Value>(
    _ make: (_ onRunning: @escaping @Sendable (any Channel) async -> Void) -> any Service,
    story: (TestClient) async throws -> Value
) async throws -> Value {
    let (ports, listening) = AsyncStream<Int?>.makeStream()
    let listener = make { listening.yield($0.localAddress?.port) }
    // The default name lists all fields of the service, which takes long.
    let configuration = ServiceGroupConfiguration(
        services: [.init(service: listener, serviceName: "listener")],
        logger: Logger(label: "services") { _ in SwiftLogNoOpLogHandler() })
    let services = ServiceGroup(configuration: configuration)
    async let running: Void = {
        defer { listening.finish() }
        try await services.run()
    }()
    for await case let port? in ports {
        let client = TestClient(port: port)
        let value = try await story(client)
        client.close()
        await services.triggerGracefulShutdown()
        try await running
        return value
    }
    try await running
    throw CancellationError()
}

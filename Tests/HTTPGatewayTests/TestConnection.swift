import HTTPTypes
import Hummingbird
import HummingbirdTesting
import NIOCore
import ServiceLifecycle
import Testing

@testable import HTTPGateway

/// A client of a gateway, with or without a socket.
struct TestConnection {
    enum Setup { case router, live }

    /// Nil without a socket.
    var port: Int?
    let send: @Sendable (HTTPRequest.Method, String, HTTPFields, ByteBuffer?) async throws -> Gateway.RawAnswer

    static func direct<Value>(to server: HTTPServer, _ story: @Sendable (Self) async throws -> Value) async throws
        -> Value
    {
        try await server.testResponder { client in
            try await story(
                Self { method, path, headers, body in
                    let answer = try await client.execute(uri: path, method: method, headers: headers, body: body)
                    return .init(status: answer.status, headers: answer.headers, body: answer.body)
                })
        }
    }

    /// Runs the server during the story. `ports` yields its port.
    static func live<Value>(
        to server: HTTPServer, ports: AsyncStream<Int?>, _ story: @Sendable (Self) async throws -> Value
    ) async throws -> Value {
        let services = ServiceGroup(services: [server], logger: Gateway.quiet)
        async let running: Void = services.run()
        var ports = ports.makeAsyncIterator()
        let port = try #require(await ports.next() ?? nil)
        let client = TestClient(host: "127.0.0.1", port: port, configuration: .init(timeout: .seconds(20)))
        client.connect()
        let connection = Self(port: port) { method, path, headers, body in
            let answer = try await client.execute(
                .init(path, method: method, authority: "localhost", headers: headers, body: body))
            return .init(status: answer.status, headers: answer.headers, body: answer.body ?? ByteBuffer())
        }
        let value = try await story(connection)
        try await client.shutdown()
        await services.triggerGracefulShutdown()
        try await running
        return value
    }
}

extension HTTPServer {
    /// Without sockets.
    func testResponder<Value>(_ story: @Sendable (any TestClientProtocol) async throws -> Value) async throws -> Value {
        try await Application(responder: responder, logger: Gateway.quiet).test(.router, story)
    }
}

import AsyncIO
import CurlClients
import TestSupport
import Testing

@Suite("Outgoing connections", .timeLimit(.minutes(20)))
struct ConnectionTests {
    @Test("Requests share an origin's connections, up to its limit", arguments: [TestServer.Security.plain, .tls])
    func reuse(security: TestServer.Security) async throws {
        let server = try TestServer(security)
        defer { server.end() }
        let client = server.client { ($0.connectionCountMax, $0.threadCount) = (3, 8) }
        let tasks = (0..<100).map { _ in Task { try await client.text(server.request("/peer")) } }
        var ports: Set<String> = []
        for task in tasks { ports.insert(try await task.value) }
        #expect(ports.count <= 3)
    }

    @Test("Connection: close prevents reuse, even if the server doesn't confirm it")
    func closing() async throws {
        let server = try TestServer()
        defer { server.end() }
        let client = server.client { $0.keepAliveSeconds = 86_400 }
        #expect(await client.failure(server.request("/") { $0.headers = [("Connection", "close")] }) == nil)
        try await server.wait(for: "closed/")
    }

    @Test("A request isn't repeated when a reused connection closes", arguments: [TestServer.Security.plain, .tls])
    func once(security: TestServer.Security) async throws {
        let server = try TestServer(security)
        defer { server.end() }
        let client = server.client(["127.0.0.1", "127.0.0.2"])
        _ = try await client.send(server.request("/"))
        #expect(await client.failure(server.request("/drop") { $0.method = "POST" }) == .connectionClosed)
        #expect(try await client.text(server.request("/count?/drop")) == "1")
    }

    @Test(
        "A connection that the server closed while it was idle is replaced",
        arguments: [TestServer.Security.plain, .tls])
    func stale(security: TestServer.Security) async throws {
        let server = try TestServer(security)
        defer { server.end() }
        let client = server.client()
        _ = try await client.send(server.request("/last"))
        _ = try await server.client().send(server.request("/leave"))
        try await server.wait(for: "closed/last")
        #expect(await client.failure(server.request("/") { $0.method = "POST" }) == nil)
    }

    @Test("An idle client closes its connections, and still works")
    func idle() async throws {
        let server = try TestServer()
        defer { server.end() }
        let client = server.client { $0.keepAliveSeconds = 1 }
        _ = try await client.send(server.request("/"))
        try await server.wait(for: "closed/")
        #expect(await client.failure(server.request("/")) == nil)
    }

    @Test("Cancelling a request or releasing a download closes its connection")
    func cancellation() async throws {
        let server = try TestServer()
        defer { server.end() }
        let client = server.client()
        let task = Task { await client.failure(server.request("/silent")) }
        try await server.wait(for: "/silent")
        task.cancel()
        #expect(await task.value == .cancelled)
        try await server.wait(for: "closed/silent")
        _ = try await client.download(server.request("/stalled"))
        try await server.wait(for: "closed/stalled")
    }

    @Test("An origin at its limit delays no other at the same address")
    func neighbours() async throws {
        let server = try TestServer()
        defer { server.end() }
        let client = server.client { $0.connectionCountMax = 1 }
        let task = Task { await client.failure(server.request("/silent")) }
        try await server.wait(for: "/silent")
        #expect(await client.failure(server.request("/") { $0.timeout = .milliseconds(100) }) == .timeout)
        #expect(await client.failure(server.request("/", host: "other.localhost")) == nil)
        task.cancel()
        #expect(await task.value == .cancelled)
        #expect(await client.failure(server.request("/")) == nil)
    }

    @Test("The certificate must be for the host, and from a trusted authority")
    func trust() async throws {
        let server = try TestServer(.tls)
        defer { server.end() }
        let (request, path) = (server.request("/"), server.files.subpath)
        for trust in [OutboundTrust.system, .init(only: path("stranger.crt")), .init(only: path("absent"))] {
            #expect(await server.client { $0.trust = trust }.failure(request) == .untrustedCertificate)
        }
        let added = try #require(OutboundTrust(addingFile: path("ca.crt")))
        let client = server.client { $0.trust = added }
        #expect(await client.failure(request) == nil)
        for host in ["other.localhost", "127.0.0.1"] {
            #expect(await client.failure(server.request("/", host: host)) == .certificateNameMismatch)
            #expect(await server.client { $0.trust = nil }.failure(server.request("/", host: host)) == nil)
        }
        for name in ["ca.key", "absent", "."] { #expect(OutboundTrust(addingFile: path(name)) == nil) }
    }

    @Test("A new connection resumes its origin's TLS session, until the addresses expire", arguments: [false, true])
    func resumption(expires: Bool) async throws {
        let server = try TestServer(.tls)
        defer { server.end() }
        let client = server.client { $0.addressLifetime = .seconds(expires ? 0 : 86_400) }
        let request = server.request("/resumed") { $0.headers = [("Connection", "close")] }
        #expect(try await client.text(request) == "False")
        #expect(try await client.text(request) == (expires ? "False" : "True"))
        for _ in 0..<2 {
            #expect(await client.failure(server.request("/", host: "other.localhost")) == .certificateNameMismatch)
        }
    }

    @Test("A client presents its certificate")
    func identity() async throws {
        let server = try TestServer(.mutual)
        defer { server.end() }
        let (request, path) = (server.request("/"), server.files.subpath)
        let identity = ClientIdentity(certificate: path("client.crt"), key: path("client.key"))
        #expect(await server.client { $0.identity = identity }.failure(request) == nil)
        #expect(await server.client().failure(request) != nil)
        #expect(ClientIdentity(certificate: path("client.crt"), key: path("server.key")) == nil)
    }
}

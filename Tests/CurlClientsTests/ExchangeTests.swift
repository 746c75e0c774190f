import AsyncIO
import CurlClients
import Testing

@Suite("Outgoing requests and their responses", .timeLimit(.minutes(20)))
struct ExchangeTests {
    @Test("A request is sent as it is, with only Host and Content-Length added")
    func verbatim() async throws {
        let server = try TestServer()
        defer { server.end() }
        let (client, host) = (server.client(), "Host: localhost:\(server.port)")
        for (path, target) in [
            ("/a/../b//./%2f%2F?q=[]", "/a/../b//./%2f%2F?q=[]"), ("?a", "/?a"), ("/ \r\n", "/%20%0D%0A"),
        ] {
            #expect(try await client.text(server.request(path)) == "GET \(target) HTTP/1.1|\(host)")
        }
        var request = server.request("/") { $0.method = "POST" }
        #expect(try await client.text(request) == "POST / HTTP/1.1|\(host)|Content-Length: 0")
        request.method = "PUT"
        request.headers = [("host", "h"), ("accept", "a"), ("content-type", "t"), ("Empty", "")]
        request.body = Array(repeating: 0, count: 2_000_000)
        let expected = "PUT / HTTP/1.1|Host: h|accept: a|content-type: t|Empty:|Content-Length: 2000000"
        #expect(try await client.text(request) == expected)
        #expect(try await client.text(server.request("/") { $0.method = "HEAD" }) == "")
    }

    @Test("Other schemes, user names and line breaks in headers are refused")
    func invalid() async throws {
        let server = try TestServer()
        defer { server.end() }
        let client = server.client()
        for start in ["ftp://", "gopher://", "", "http://user@", "http://localhost\\@", "http:///"] {
            let request = server.request("/") { $0.url = "\(start)localhost:\(server.port)/" }
            #expect(await client.failure(request) == .invalidURL)
        }
        for header in [("A", "b\r\nC: d"), ("A", "b\n"), ("A", "b\0"), ("A: b", "c"), ("", "b")] {
            #expect(await client.failure(server.request("/") { $0.headers = [header] }) == .invalidHeader)
        }
    }

    @Test("Only the final headers count, and a redirect isn't followed")
    func responses() async throws {
        let server = try TestServer()
        defer { server.end() }
        let client = server.client()
        let response = try await client.send(server.request("/hints"))
        #expect(response.status == 200)
        #expect(response.header("A") == "b: c")
        #expect(response.header("Late") == nil)
        #expect(try await client.send(server.request("/moved")).status == 302)
        #expect(try await client.text(server.request("/until-close")) == "all")
    }

    @Test("A broken response is an error")
    func broken() async throws {
        let server = try TestServer()
        defer { server.end() }
        let cases: [String: OutgoingError] = [
            "/drop": .connectionClosed, "/half": .connectionClosed, "/cut": .connectionClosed, "/junk": .notHTTP,
            "/headers": .responseTooLong, "/huge-status": .notHTTP, "/huge-header": .notHTTP,
        ]
        for (path, error) in cases { #expect(await server.client().failure(server.request(path)) == error, "\(path)") }
    }

    @Test(
        "A body may reach its limit, and a longer one keeps its status and its start",
        arguments: [TestServer.Security.plain, .tls])
    func limit(security: TestServer.Security) async throws {
        let server = try TestServer(security)
        defer { server.end() }
        var request = server.request("/echo") { $0.method = "PUT" }
        request.body = Array(String(repeating: "\0abcdefghi", count: 800_000).utf8)
        request.responseByteCountMax = request.body.count
        let isEqual = try await server.client().send(request).body == request.body
        #expect(isEqual)
        request.responseByteCountMax -= 1
        let response = try await server.client().send(request)
        #expect(response.failure == .responseTooLong)
        #expect(response.received.count == request.responseByteCountMax)
    }

    @Test("Each timeout ends a request by itself")
    func timeouts() async throws {
        let server = try TestServer()
        defer { server.end() }
        let (client, short) = (server.client(), Duration.milliseconds(100))
        let limits: [(String, WritableKeyPath<OutgoingRequest, Duration?>)] = [
            ("/silent", \.headTimeout), ("/silent", \.idleTimeout), ("/stalled", \.idleTimeout),
        ]
        for (path, limit) in limits {
            var request = server.request(path) { $0.timeout = .seconds(86_400) }
            request[keyPath: limit] = short
            #expect(await client.failure(request) == .timeout)
        }
        #expect(await client.failure(server.request("/stalled") { $0.timeout = short }) == .timeout)
        let unanswered = server.request("/", host: "127.0.0.4") { $0.connectTimeout = short }
        #expect(await client.failure(unanswered) == .connectTimeout)
    }

    @Test("A download waits for its reader and loses nothing", arguments: [TestServer.Security.plain, .tls])
    func backpressure(security: TestServer.Security) async throws {
        let server = try TestServer(security)
        defer { server.end() }
        let client = server.client()
        let download = try await client.download(server.request("/large") { $0.responseByteCountMax = 20_000 })
        var bytes: [UInt8] = []
        while let part = try await download.next() {
            #expect(part.count <= 20_000)
            bytes += part
            // Gives the download time to run ahead.
            _ = try await client.send(server.request("/"))
        }
        let isWhole = bytes == (0..<200).flatMap { [UInt8](repeating: $0, count: 10_000) }
        #expect(isWhole)
    }

    @Test("A download that breaks off throws after its last bytes")
    func cutDownload() async throws {
        let server = try TestServer()
        defer { server.end() }
        let download = try await server.client().download(server.request("/cut"))
        #expect(try await download.next() == Array("abc".utf8))
        await #expect(throws: OutgoingError.connectionClosed) { try await download.next() }
    }
}

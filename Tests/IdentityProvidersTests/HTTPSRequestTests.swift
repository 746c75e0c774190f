import Admission
import AsyncIO
import CurlClients
import Glibc
import NIOCore
import NIOHTTP1
import NIOPosix
import NIOSSL
import Tenancy
import TestSupport
import Testing

@testable import IdentityProviders

/// Requests to a real server with TLS.
@Suite("Requests for published keys", .timeLimit(.minutes(20)))
struct HTTPSRequestTests {
    /// Not the address of localhost, so a client that resolved the name itself would miss the server.
    private static let ip = "127.0.0.2"

    /// What the server does, by the path.
    private final class Answers: ChannelInboundHandler {
        typealias InboundIn = HTTPServerRequestPart
        typealias OutboundOut = HTTPServerResponsePart

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            guard case .head(let request) = unwrapInboundIn(data) else { return }
            func send(_ status: HTTPResponseStatus, _ headers: HTTPHeaders, _ parts: [String], isCut: Bool = false) {
                let head = HTTPResponseHead(version: .http1_1, status: status, headers: headers)
                context.write(wrapOutboundOut(.head(head)), promise: nil)
                for part in parts {
                    context.write(wrapOutboundOut(.body(.byteBuffer(ByteBuffer(string: part)))), promise: nil)
                }
                if isCut {
                    context.flush()
                    return context.close(promise: nil)
                }
                context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: nil)
            }
            switch request.uri {
            case "/keys?a=1": send(.ok, ["Content-Length": "11"], [#"{"keys":[]}"#])
            case "/chunked": send(.ok, [:], ["one ", "and ", "two"])
            case "/headers":
                let sent = ["Host", "Accept", "User-Agent"].map { request.headers[$0].joined() }.joined(separator: "|")
                send(.ok, ["Content-Length": "\(sent.utf8.count)"], [sent])
            case "/moved": send(.found, ["Location": "/keys", "Content-Length": "0"], [])
            case "/announced": send(.ok, ["Content-Length": "101"], [String(repeating: "a", count: 101)])
            case "/long": send(.ok, [:], Array(repeating: "aaaaaaaaaa", count: 11))
            case "/cut": send(.ok, ["Content-Length": "50"], ["aaaaaaaaaa"], isCut: true)
            case "/stalled":
                context.writeAndFlush(
                    wrapOutboundOut(.head(HTTPResponseHead(version: .http1_1, status: .ok))), promise: nil)
            default: break
            }
        }
    }

    private func withServer(_ body: (_ port: Int, _ certificates: String) async throws -> Void) async throws {
        let directory = try HeldDirectory()
        try makeCertificates(in: directory.path)
        let certificates = try NIOSSLCertificate.fromPEMFile(directory.path + "/server.crt")
        let key = try NIOSSLPrivateKey(file: directory.path + "/server.key", format: .pem)
        let security = try NIOSSLContext(
            configuration: .makeServerConfiguration(
                certificateChain: certificates.map { .certificate($0) }, privateKey: .privateKey(key)))
        let server = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(NIOSSLServerHandler(context: security))
                    try channel.pipeline.syncOperations.configureHTTPServerPipeline()
                    try channel.pipeline.syncOperations.addHandler(Answers())
                }
            }
            .bind(host: Self.ip, port: 0).get()
        do {
            try await body(server.localAddress!.port!, directory.path)
        } catch {
            try await server.close()
            throw error
        }
        try await server.close()
        withExtendedLifetime(directory) {}
    }

    private func request(
        _ path: String, _ port: Int, _ certificates: String, host: String = "localhost", authority: String = "ca",
        timeout: Duration = .seconds(300)
    ) async throws -> String {
        let trust = try #require(OutboundTrust(addingFile: "\(certificates)/\(authority).crt"))
        var configuration = CurlHTTPClient.Configuration.thirdParties(trust: trust)
        configuration.resolve = { _ in ["127.0.0.3", Self.ip].compactMap { IPAddress($0) } }
        var fetcher = HTTPKeySetFetcher(client: CurlHTTPClient(configuration))
        fetcher.timeout = timeout
        // The first address refuses, since its socket doesn't listen.
        let refusing = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        defer { close(refusing) }
        var isOn: Int32 = 1
        setsockopt(refusing, SOL_SOCKET, SO_REUSEADDR, &isOn, 4)
        let status = try SocketAddress(ipAddress: "127.0.0.3", port: port).withSockAddr {
            bind(refusing, $0, socklen_t($1))
        }
        try #require(status == 0)
        let body = try await fetcher.fetch(allowed("https://\(host):\(port)\(path)"), byteCountMax: 100)
        return String(decoding: body, as: UTF8.self)
    }

    private func allowed(_ text: String) throws -> KeySetURL {
        let loopback = try AddressRange("127.0.0.0/8")
        return try #require(KeySetURL(text, privateRanges: [loopback]))
    }

    @Test("A response is received whole from the checked address, and a redirect is an error")
    func responses() async throws {
        try await withServer { port, certificates in
            for (path, body) in [
                ("/keys?a=1", #"{"keys":[]}"#), ("/chunked", "one and two"),
                ("/headers", "localhost:\(port)|application/json|laurel"),
            ] {
                let received = try await request(path, port, certificates, host: "LocalHost")
                #expect(received == body)
            }
            await #expect(throws: KeySetFetchError.status(302)) { try await request("/moved", port, certificates) }
        }
    }

    @Test("A body that is too long, one that is cut, and silence are errors")
    func troubles() async throws {
        try await withServer { port, certificates in
            for path in ["/announced", "/long", "/cut"] {
                await #expect(throws: (any Error).self, "\(path)") {
                    try await request(path, port, certificates)
                }
            }
            await #expect(throws: KeySetFetchError.timeout) {
                try await request("/silence", port, certificates, timeout: .milliseconds(100))
            }
            await #expect(throws: KeySetFetchError.timeout) {
                try await request("/stalled", port, certificates, timeout: .seconds(1))
            }
        }
    }

    @Test("The certificate must be for the host, and from a trusted authority")
    func certificates() async throws {
        try await withServer { port, certificates in
            // The certificate is for localhost and for no address.
            for host in ["studio.example", Self.ip] {
                await #expect(throws: (any Error).self) {
                    try await request("/keys?a=1", port, certificates, host: host)
                }
            }
            await #expect(throws: (any Error).self) {
                try await request("/keys?a=1", port, certificates, authority: "stranger")
            }
        }
    }

    @Test("A refused connection is an error at once")
    func refused() async throws {
        let url = try allowed("https://127.0.0.1:\(freePort())/keys")
        await #expect(throws: OutgoingError.connectionRefused) {
            try await HTTPKeySetFetcher(client: CurlHTTPClient(.init(trust: .system))).fetch(url, byteCountMax: 100)
        }
    }
}

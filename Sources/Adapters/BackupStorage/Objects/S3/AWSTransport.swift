import Admission
import AsyncHTTPClient
import AsyncIO
import NIOCore
import NIOHTTP1
import NIOPosix
import NIOSSL
import StoragePorts

/// Sends single HTTP requests with time and size limits.
final class AWSTransport: Sendable {
    /// A thread of its own keeps TLS for large transfers away from the shards.
    private static let loops = MultiThreadedEventLoopGroup(numberOfThreads: 1)

    private let client: HTTPClient

    /// - Parameter authorities: a PEM file with certificates to trust in addition to the system's
    init(authorities: String?) throws(ObjectStoreError) {
        var tls = TLSConfiguration.makeClientConfiguration()
        tls.minimumTLSVersion = .tlsv12
        if let authorities {
            do { tls.additionalTrustRoots = [.certificates(try NIOSSLCertificate.fromPEMFile(authorities))] } catch {
                throw ObjectStoreError.refused(
                    "AWS_CA_BUNDLE: \(authorities) isn't a readable file of PEM certificates")
            }
        }
        var configuration = HTTPClient.Configuration(tlsConfiguration: tls, redirectConfiguration: .disallow)
        configuration.httpVersion = .http1Only
        configuration.connectionPool.retryConnectionEstablishment = false
        configuration.connectionPool.concurrentHTTP1ConnectionsPerHostSoftLimit = 64
        configuration.timeout.connect = .seconds(5)
        configuration.timeout.read = .seconds(30)
        client = HTTPClient(eventLoopGroupProvider: .shared(Self.loops), configuration: configuration)
    }

    deinit { client.shutdown().whenComplete { _ in } }

    /// - Parameter seconds: how long to wait for the response's head, in addition to the time for the upload
    func send(_ method: HTTPMethod, _ url: String, headers: [String: String], body: [UInt8], seconds: Int = 30)
        async throws -> AWSResponse
    {
        // The client's own error would quote the value.
        guard headers.values.allSatisfy({ $0.utf8.allSatisfy { $0 >= 0x20 && $0 < 0x7F } }) else {
            throw ObjectStoreError.refused("the AWS credentials contain a line break or another invalid character")
        }
        var request = HTTPClientRequest(url: url)
        request.method = method
        request.headers = ["user-agent": "Laurel"]
        for (name, value) in headers { request.headers.add(name: name, value: value) }
        if !body.isEmpty { request.body = .bytes(ByteBuffer(bytes: body)) }
        do {
            let response = try await client.execute(request, timeout: .seconds(Int64(seconds + body.count / 32_768)))
            // Completing a multipart upload may take minutes, during which S3 sends white space.
            let deadline = ContinuousClock.now + .seconds(900)
            var bytes: [UInt8] = []
            for try await part in response.body {
                bytes.append(contentsOf: part.readableBytesView)
                guard ContinuousClock.now < deadline else { throw HTTPClientError.deadlineExceeded }
                guard bytes.count <= 1 << 30 else { throw ObjectStoreError.refused("the response exceeds 1 GiB") }
            }
            try Task.checkCancellation()
            return AWSResponse(status: Int(response.status.code), headers: response.headers, body: bytes)
        } catch let error as ObjectStoreError {
            throw error
        } catch {
            try Task.checkCancellation()
            throw ObjectStoreError.unavailable(
                "the request to \(WebAddress(url)?.origin ?? "S3") failed: \(Self.explain(error))")
        }
    }

    private static func explain(_ error: any Error) -> String {
        if let error = error as? HTTPClientError {
            let timeouts: [HTTPClientError] = [.connectTimeout, .readTimeout, .deadlineExceeded, .tlsHandshakeTimeout]
            if timeouts.contains(error) { return "it timed out" }
            if error == .remoteConnectionClosed { return "the server closed the connection" }
        }
        let failure = ConnectionFailure(error)
        return failure.description + (failure == .untrustedCertificate ? "; see AWS_CA_BUNDLE" : "")
    }
}

package import Admission
import AsyncHTTPClient
package import HTTPServing
import NIOCore
import NIOHTTP1
import NIOPosix

/// Calls the provider for single sign-on. The operator chooses it, so it may have a private address.
package struct HTTPProviderTransport: ProviderTransport {
    private let trust: OutboundTrust

    private static let timeout = Duration.seconds(10)
    private static let bodyByteCountMax = 256 << 10

    package init(trust: OutboundTrust) { self.trust = trust }

    package func send(to url: WebAddress, form: String?, authorization: String?) async throws -> ProviderResponse {
        var request = HTTPClientRequest(url: url.encodedText)
        request.headers = HTTPClient.jsonHeaders
        if let authorization { request.headers.add(name: "Authorization", value: authorization) }
        if let form {
            request.method = .POST
            request.headers.add(name: "Content-Type", value: "application/x-www-form-urlencoded")
            request.body = .bytes(ByteBuffer(string: form))
        }
        let client = HTTPClient(eventLoopGroupProvider: .singleton, configuration: .oneRequest(trust: trust))
        defer { client.shutdown { _ in } }
        return try await withTimeout(Self.timeout) { [request] in
            let response = try await client.execute(request, deadline: .distantFuture)
            let body = try await response.body.collect(upTo: Self.bodyByteCountMax)
            return ProviderResponse(status: Int(response.status.code), body: Array(body.readableBytesView))
        }
    }
}

import Admission
import NIOCore
import NIOHTTP1
import NIOPosix
import AsyncHTTPClient
import Foundation
import NIOSSL
package import Tenancy

/// Fetches key sets over HTTPS from the URLs that tenants choose, but only from public addresses: a tenant must not
/// reach internal servers through Laurel.
///
/// The name is resolved here, and the connection goes to exactly the address that was checked, whatever the name server
/// answers a moment later. The certificate must match the name. A redirect or a body that is too long is an error, and
/// the tenant never sees what was received.
package struct HTTPKeySetFetcher: KeySetFetcher {
    /// For everything from connecting to the last byte.
    var timeout = Duration.seconds(5)
    var authorities = NIOSSLTrustRoots.default
    var resolve: @Sendable (_ host: String, _ port: Int) async throws -> SocketAddress = { host, port in
        try await NIOThreadPool.singleton.runIfActive { try SocketAddress.makeAddressResolvingHost(host, port: port) }
    }

    package init() {}

    package func fetch(_ url: KeySetURL, byteCountMax: Int) async throws -> [UInt8] {
        try await get(url.text, at: publicAddress(of: url), byteCountMax: byteCountMax)
    }

    /// The address of the host. Throws unless it is public.
    func publicAddress(of url: KeySetURL) async throws -> SocketAddress {
        let address = try await resolve(url.host, url.port)
        guard let ip = IPAddress(address), ip.isPublic else { throw KeySetFetchError.addressNotPublic }
        return address
    }

    /// Requests the URL from the given address, on a connection of its own.
    func get(_ text: String, at address: SocketAddress, byteCountMax: Int) async throws -> [UInt8] {
        // The client looks its override up by Foundation's reading of the host. With any other spelling it would resolve
        // the name again, unchecked.
        guard let url = WebAddress(text)?.encodedText, let host = URL(string: url)?.host, let ip = address.ipAddress
        else { throw HTTPClientError.invalidURL }
        let client = makeClient(resolving: host, to: ip)
        defer { client.shutdown { _ in } }
        // The client's own deadline wouldn't cover the body.
        return try await withThrowingTaskGroup(of: [UInt8].self) { group in
            group.addTask {
                var request = HTTPClientRequest(url: url)
                request.headers = ["Accept": "application/json", "User-Agent": "laurel", "Connection": "close"]
                let response = try await client.execute(request, deadline: .distantFuture)
                guard response.status == .ok else { throw KeySetFetchError.status(Int(response.status.code)) }
                return Array(try await response.body.collect(upTo: byteCountMax).readableBytesView)
            }
            group.addTask {
                try await Task.sleep(for: timeout)
                throw KeySetFetchError.timeout
            }
            defer { group.cancelAll() }
            return try await group.next()!
        }
    }

    private func makeClient(resolving host: String, to ip: String) -> HTTPClient {
        var tls = TLSConfiguration.makeClientConfiguration()
        tls.minimumTLSVersion = .tlsv12
        tls.trustRoots = authorities
        var configuration = HTTPClient.Configuration(tlsConfiguration: tls, redirectConfiguration: .disallow)
        configuration.dnsOverride = [host: ip]
        configuration.httpVersion = .http1Only
        configuration.connectionPool.retryConnectionEstablishment = false
        return HTTPClient(eventLoopGroupProvider: .singleton, configuration: configuration)
    }
}

package enum KeySetFetchError: Error, Hashable, Sendable {
    /// The host's address isn't on the public internet.
    case addressNotPublic
    case status(Int)
    case timeout
}

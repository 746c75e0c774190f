import Admission
import AsyncHTTPClient
import Foundation
package import HTTPServing
import NIOCore
import NIOHTTP1
import NIOPosix
package import Tenancy

/// Fetches key sets from the URLs that tenants choose, but only from public or allowed addresses: a tenant must not
/// reach internal servers through Laurel.
///
/// The name is resolved here, and the connection goes to an address that was checked, whatever the name server
/// answers a moment later. The certificate must match the name. A redirect or a body that is too long is an error, and
/// the tenant never sees what was received.
package struct HTTPKeySetFetcher: KeySetFetcher {
    /// For everything from connecting to the last byte.
    var timeout = Duration.seconds(5)
    var resolve: @Sendable (_ host: String) async throws -> [IPAddress] = { try await HostAddresses.resolve($0) }
    private let trust: OutboundTrust

    package init(trust: OutboundTrust = .system) { self.trust = trust }

    package func fetch(_ url: KeySetURL, byteCountMax: Int) async throws -> [UInt8] {
        try await get(url.text, query: url.query, at: publicAddresses(of: url), byteCountMax: byteCountMax)
    }

    /// The addresses to try. Throws unless the host has a public or allowed one.
    func publicAddresses(of url: KeySetURL) async throws -> [IPAddress] {
        let found = try await resolve(url.host)
        if found.isEmpty { throw KeySetFetchError.unknownHost }
        guard found.contains(where: url.mayConnect) else { throw KeySetFetchError.addressNotPublic }
        return HostAddresses.candidates(among: found.filter(url.mayConnect))
    }

    /// Requests the URL from the first of the given addresses that accepts a connection.
    func get(_ text: String, query: String? = nil, at addresses: [IPAddress], byteCountMax: Int) async throws -> [UInt8]
    {
        // The client looks its override up by Foundation's reading of the host. With any other spelling it would resolve
        // the name again, unchecked.
        guard let url = WebAddress(text)?.encodedText, let host = URL(string: url)?.host
        else { throw HTTPClientError.invalidURL }
        // The last address gets all the time that is left.
        let clients = addresses.map {
            makeClient(resolving: host, to: $0, among: $0 == addresses.last ? 1 : addresses.count)
        }
        defer { for client in clients { client.shutdown { _ in } } }
        return try await withTimeout(timeout) {
            var request = HTTPClientRequest(url: query.map { "\(url)?\($0)" } ?? url)
            request.headers = HTTPClient.jsonHeaders
            let response = try await HostAddresses.firstReachable(of: clients) {
                try await $0.execute(request, deadline: .distantFuture)
            }
            guard response.status == .ok else { throw KeySetFetchError.status(Int(response.status.code)) }
            return Array(try await response.body.collect(upTo: byteCountMax).readableBytesView)
        }
    }

    private func makeClient(resolving host: String, to ip: IPAddress, among count: Int) -> HTTPClient {
        var configuration = HTTPClient.Configuration.oneRequest(trust: trust)
        configuration.dnsOverride = [host: ip.description]
        if count > 1 { configuration.timeout.connect = TimeAmount(timeout / count) }
        return HTTPClient(eventLoopGroupProvider: .singleton, configuration: configuration)
    }
}

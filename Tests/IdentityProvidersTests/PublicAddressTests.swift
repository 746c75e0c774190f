import Admission
import AsyncIO
import CurlClients
import Tenancy
import Testing

@testable import IdentityProviders

@Suite struct PublicAddressTests {
    @Test("The connection goes to the address that was checked, and only if it is public")
    func resolving() async throws {
        let url = try #require(KeySetURL("https://studio.example/keys"))
        func tried(_ address: String) async throws -> String {
            let client = DryClient(addresses: ["127.0.0.1", address].compactMap { IPAddress($0) })
            let body = try await HTTPKeySetFetcher(client: client).fetch(url, byteCountMax: 1000)
            return String(decoding: body, as: UTF8.self)
        }
        for address in ["1.1.1.1", "2606:4700::1111"] { #expect(try await tried(address) == address) }
        for address in ["127.0.0.1", "::ffff:10.0.0.1", "fd00:ec2::254"] {
            await #expect(throws: KeySetFetchError.addressNotPublic) {
                try await tried(address)
            }
        }
    }

    @Test(
        "Nothing is sent to a host on this machine, by any of its names",
        arguments: ["localhost", "127.0.0.1", "2130706433", "0x7f000001", "127.1"])
    func ourselves(host: String) async throws {
        let url = try #require(KeySetURL("https://\(host):8443/keys"))
        let client = DryClient(addresses: HostAddresses.resolve(url.host))
        await #expect(throws: KeySetFetchError.addressNotPublic) {
            try await HTTPKeySetFetcher(client: client).fetch(url, byteCountMax: 1000)
        }
    }
}

/// Connects nowhere, and responds with the addresses that the request's policy would try.
private struct DryClient: HTTPClient {
    let addresses: [IPAddress]

    func send(_ request: OutgoingRequest) async throws(OutgoingError) -> OutgoingResponse {
        let candidates = try request.policy.candidates(among: addresses)
        var response = OutgoingResponse(status: 200)
        response.received = Array(candidates.map(\.description).joined(separator: " ").utf8)
        return response
    }
}

import Admission
import Tenancy
import Testing

@testable import IdentityProviders

@Suite struct PublicAddressTests {
    @Test("The connection goes to the address that was checked, and only if it is public")
    func resolving() async throws {
        let url = try #require(KeySetURL("https://studio.example/keys"))
        func fetcher(_ address: String) -> HTTPKeySetFetcher {
            var fetcher = HTTPKeySetFetcher()
            fetcher.resolve = { _ in ["127.0.0.1", address].compactMap { IPAddress($0) } }
            return fetcher
        }
        #expect(try await fetcher("1.1.1.1").publicAddresses(of: url) == [IPAddress("1.1.1.1")])
        #expect(try await fetcher("2606:4700::1111").publicAddresses(of: url) == [IPAddress("2606:4700::1111")])
        for address in ["127.0.0.1", "::ffff:10.0.0.1", "fd00:ec2::254"] {
            await #expect(throws: KeySetFetchError.addressNotPublic) {
                try await fetcher(address).publicAddresses(of: url)
            }
        }
    }

    @Test(
        "Nothing is sent to a host on this machine, by any of its names",
        arguments: ["localhost", "127.0.0.1", "2130706433", "0x7f000001", "127.1"])
    func ourselves(host: String) async throws {
        let url = try #require(KeySetURL("https://\(host):8443/keys"))
        await #expect(throws: KeySetFetchError.self) {
            try await HTTPKeySetFetcher().fetch(url, byteCountMax: 1000)
        }
    }
}

import Admission
package import AsyncIO
package import Tenancy

/// Fetches key sets from the URLs that tenants choose, but only from public or allowed addresses: a tenant must not
/// reach internal servers through Laurel.
///
/// A redirect or a body that is too long is an error, and the tenant never sees what was received.
package struct HTTPKeySetFetcher: KeySetFetcher {
    var timeout = Duration.seconds(5)
    private let client: any HTTPClient

    package init(client: any HTTPClient) { self.client = client }

    package func fetch(_ url: KeySetURL, byteCountMax: Int) async throws -> [UInt8] {
        let text = WebAddress(url.text)?.encodedText ?? url.text
        var request = OutgoingRequest(
            json: url.query.map { "\(text)?\($0)" } ?? text, policy: AddressPolicy(allowing: url.mayConnect),
            timeout: timeout, byteCountMax: byteCountMax)
        request.payer = url.payer
        do {
            let response = try await client.send(request)
            guard response.status == 200 else { throw KeySetFetchError.status(response.status) }
            return try response.body
        } catch let error as OutgoingError {
            switch error {
            case .forbiddenAddress: throw KeySetFetchError.addressNotPublic
            case .unknownHost: throw KeySetFetchError.unknownHost
            case .timeout, .connectTimeout: throw KeySetFetchError.timeout
            default: throw error
            }
        }
    }
}

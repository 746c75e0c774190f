package import Admission
package import AsyncIO

/// Calls the provider for single sign-on. The operator chooses it, so it may have a private address.
package struct HTTPProviderTransport: ProviderTransport {
    private let client: any HTTPClient

    private static let timeout = Duration.seconds(10)
    private static let bodyByteCountMax = 256 << 10

    package init(client: any HTTPClient) { self.client = client }

    package func send(to url: WebAddress, form: String?, authorization: String?) async throws -> ProviderResponse {
        var request = OutgoingRequest(
            json: url.encodedText, policy: .unrestricted, timeout: Self.timeout, byteCountMax: Self.bodyByteCountMax)
        if let authorization { request.headers.append(("Authorization", authorization)) }
        if let form {
            request.method = "POST"
            request.headers.append(("Content-Type", "application/x-www-form-urlencoded"))
            request.body = Array(form.utf8)
        }
        let response = try await client.send(request)
        return ProviderResponse(status: response.status, body: try response.body)
    }
}

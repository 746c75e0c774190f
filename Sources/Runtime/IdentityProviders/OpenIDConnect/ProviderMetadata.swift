import Admission

/// A provider's endpoints (OpenID Connect Discovery 1.0). All use TLS, unless the provider runs on this machine.
struct ProviderMetadata: Sendable {
    let authorization: WebAddress
    let token: WebAddress
    let keys: WebAddress
    let userInfo: WebAddress?
    let acceptsBasicAuthentication: Bool

    init(of issuer: WebAddress, through transport: ProviderTransport) async throws(SignOnFailure) {
        func endpoint(_ text: String) throws(SignOnFailure) -> WebAddress {
            guard let url = WebAddress(text), url.isSecure || !issuer.isSecure && IPAddress.isLoopback(host: url.host)
            else { throw .provider("the endpoint \(text.excerpt) isn't an https URL") }
            return url
        }
        let body = try await transport.body(from: endpoint(issuer.appending(".well-known/openid-configuration")))
        let document = try Document(json: body, "the discovery document")
        guard document.issuer == issuer.text else {
            throw .provider("oidc-issuer must equal the provider's issuer, \(document.issuer.excerpt)")
        }
        authorization = try endpoint(document.authorization)
        token = try endpoint(document.token)
        keys = try endpoint(document.keys)
        userInfo = try document.userInfo.map(endpoint)
        acceptsBasicAuthentication = document.authenticationMethods?.contains("client_secret_basic") ?? true
    }

    private struct Document: Decodable {
        var issuer: String
        var authorization: String
        var token: String
        var keys: String
        var userInfo: String?
        var authenticationMethods: [String]?

        enum CodingKeys: String, CodingKey {
            case issuer
            case authorization = "authorization_endpoint"
            case token = "token_endpoint"
            case keys = "jwks_uri"
            case userInfo = "userinfo_endpoint"
            case authenticationMethods = "token_endpoint_auth_methods_supported"
        }
    }
}

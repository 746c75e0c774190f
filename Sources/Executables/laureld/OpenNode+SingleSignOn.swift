import CurlClients
import IdentityProviders
import NodeSettings

extension OpenNode {
    /// Nil if single sign-on is off.
    func makeRelyingParty() -> RelyingParty? {
        let settings = context.settings.singleSignOn
        guard let issuer = settings.issuer, let id = settings.clientID else { return nil }
        return RelyingParty(
            name: settings.name ?? "SSO",
            client: .init(issuer: issuer, id: id, secret: settings.clientSecret, domains: settings.domains),
            http: CurlHTTPClient(.thirdParties(trust: trust)))
    }
}

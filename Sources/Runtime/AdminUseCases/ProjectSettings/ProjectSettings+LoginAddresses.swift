import Admission
import ControlPlane
import Tenancy
import UseCases

extension ProjectSettings {
    /// Reports the URLs of identity providers that Laurel would refuse to call. One that is already stored passes, so
    /// that it doesn't block changes to other settings.
    func checkLoginAddresses(addedTo old: ProjectSettings, allowing ranges: [AddressRange], _ findings: Findings) {
        let stored = old.loginAddresses.map(\.url)
        for case (let field, let text?) in loginAddresses where !stored.contains(text) {
            guard let url = KeySetURL(text, privateRanges: ranges), url.isKnownToBeRefused else { continue }
            findings.add(
                field, .value, "\(url.host) isn't a public address. Use one that is reachable from the internet.")
        }
    }

    private var loginAddresses: [(field: String, url: String?)] {
        var found = [("player_tokens.key_set_url", playerTokens?.keySetURL), ("steam.url", steam?.url)]
        for (index, issuer) in (issuers ?? []).enumerated() {
            let field = issuer.keySetURL == nil ? "domain" : "key_set_url"
            found.append(("issuers[\(index)].\(field)", issuer.effectiveKeySetURL))
        }
        return found
    }
}

import Admission
import Cryptography
import Leaderboards
import Tenancy

/// The claims that tie an ID token to one sign-in (OpenID Connect Core 1.0, section 3.1.3.7).
struct IDToken: Decodable {
    private let iss: String
    private let aud: Audience
    private let azp: String?
    private let nonce: String
    private let exp: Double
    private let iat: Double
    private let nbf: Double?

    /// The tolerance for clock skew.
    private static let leewaySeconds = 60.0

    func check(for client: RelyingParty.Client, _ attempt: SignOnAttempt, at time: Timestamp) throws(SignOnFailure) {
        guard iss == client.issuer.text else { throw .provider("the ID token has another issuer, \(iss.excerpt)") }
        guard aud.names.contains(client.id), azp.map({ $0 == client.id }) ?? (aud.names.count == 1) else {
            throw .provider("the ID token is for another client (aud, azp)")
        }
        guard MAC.secret(attempt.nonce, matches: nonce) else {
            throw .provider("the ID token is for another sign-in (nonce)")
        }
        let now = Double(time.milliseconds) / 1000
        let latest = Double(time.byMachineClock.milliseconds) / 1000 + Self.leewaySeconds
        guard now - Self.leewaySeconds < exp, max(iat, nbf ?? iat) <= latest else {
            throw .provider("the ID token has expired or isn't valid yet: check the clocks")
        }
    }
}

/// The claims about a person, from an ID token or the UserInfo endpoint.
struct Profile: Decodable {
    let subject: String
    let email: String?
    /// Nil if the provider doesn't say.
    let isEmailVerified: Bool?
    /// The Google Workspace domain that manages the account.
    private let hostedDomain: String?

    private enum CodingKeys: String, CodingKey {
        case sub, email, hd
        case isEmailVerified = "email_verified"
    }

    init(from decoder: any Decoder) throws {
        let claims = try decoder.container(keyedBy: CodingKeys.self)
        subject = try claims.decode(String.self, forKey: .sub)
        email = try claims.decodeIfPresent(String.self, forKey: .email)
        hostedDomain = try? claims.decode(String.self, forKey: .hd)
        // Some providers send the Boolean as a string.
        let word = try? claims.decode(String.self, forKey: .isEmailVerified)
        isEmailVerified = try word.map { $0 == "true" } ?? claims.decodeIfPresent(Bool.self, forKey: .isEmailVerified)
    }

    func identity(for client: RelyingParty.Client) throws(SignOnFailure) -> RelyingParty.Identity {
        guard 1...255 ~= subject.utf8.count, subject.utf8.allSatisfy({ $0 >= 0x20 }) else {
            throw .provider("the ID token has an invalid subject (sub)")
        }
        guard let email else { throw .refused("Your identity provider didn’t share your email address.") }
        // Lowercasing maps some other characters to ASCII, which would match somebody else's address.
        guard email.utf8.allSatisfy({ $0 < 0x80 }) else {
            throw .refused("Single sign-on needs an email address in ASCII characters.")
        }
        let isListed = client.domains.contains { email.lowercased().hasSuffix("@" + $0) }
        guard isListed || client.domains.isEmpty else {
            throw .refused("Single sign-on isn’t enabled for the domain of your email address.")
        }
        // A personal Google account keeps a verified company address after its owner has left the company.
        if isListed, client.issuer.text == "https://accounts.google.com", hostedDomain == nil,
            !email.lowercased().hasSuffix("@gmail.com")
        {
            throw .refused("This is a personal Google account. Sign in with your Google Workspace account.")
        }
        guard isEmailVerified ?? isListed else {
            throw .refused("Your identity provider hasn’t verified your email address.")
        }
        return RelyingParty.Identity(issuer: client.issuer.text, subject: subject, email: email)
    }
}

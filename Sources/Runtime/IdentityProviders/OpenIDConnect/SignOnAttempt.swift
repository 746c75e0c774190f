import Cryptography

/// The one-time values of a sign-in. All derive from a secret that the browser keeps, so any node can finish it.
package struct SignOnAttempt: Sendable {
    private let secret: String
    let redirectURI: String

    /// - Parameter secret: at least 256 random bits
    package init(secret: String, redirectURI: String) {
        self.secret = secret
        self.redirectURI = redirectURI
    }

    var state: String { value(for: "state") }
    var nonce: String { value(for: "nonce") }
    /// PKCE (RFC 7636).
    var codeVerifier: String { value(for: "verifier") }
    var codeChallenge: String { base64URL(SHA256.digest(of: codeVerifier.utf8).bytes) }

    private func value(for purpose: String) -> String { base64URL(HMAC.code(of: purpose.utf8, key: secret.utf8).bytes) }
}

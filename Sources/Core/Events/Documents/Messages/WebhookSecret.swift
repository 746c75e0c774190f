import Cryptography
package import Leaderboards

/// A secret with which messages are signed, after Standard Webhooks 1.0.0: `whsec_`, and 24 to 64 random bytes in
/// base64.
package struct WebhookSecret: Sendable {
    package let text: String
    /// Prepared once, to save work for each message.
    private let begun: HMAC

    package static let prefix = "whsec_"
    package static let byteCount = 32

    /// Nil unless the text has that form.
    package init?(_ text: String) {
        guard text.hasPrefix(Self.prefix), let key = bytes(ofBase64: text.dropFirst(Self.prefix.count)),
            24...64 ~= key.count
        else { return nil }
        self.text = text
        begun = HMAC(key: key)
    }

    /// Precondition: `byteCount` cryptographically random bytes.
    package init(random: [UInt8]) {
        precondition(random.count == Self.byteCount)
        text = Self.prefix + base64(random)
        begun = HMAC(key: random)
    }

    /// - Parameter time: of the attempt, of which whole seconds are signed
    package func signature(of body: [UInt8], id: String, at time: Timestamp) -> String {
        var code = begun
        code.update("\(id).\(time.milliseconds / 1000).".utf8)
        code.update(body)
        return "v1,\(base64(code.code.bytes))"
    }
}

extension WebhookSecret: CustomStringConvertible {
    /// Never the secret itself, since descriptions end up in logs.
    package var description: String { "secret" }
}

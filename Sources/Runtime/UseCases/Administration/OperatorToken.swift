import ControlPlane
import Cryptography

/// The secret of the service's operator: like an API key, with the prefix `lrl_operator_`.
package struct OperatorToken: Sendable {
    package let text: String
    private let digest: SHA256.Digest

    package static let prefix = "lrl_operator_"

    /// Nil unless the text has the form of a token and its checksum is right.
    package init?(_ text: String) {
        guard text.hasPrefix(Self.prefix),
            APIKey(APIKey.prefix(of: .live) + text.dropFirst(Self.prefix.count)) != nil
        else { return nil }
        self.init(unchecked: text)
    }

    /// - Parameter random: `APIKey.seedByteCount` bytes from a secure generator
    package init(random: [UInt8]) {
        let key = APIKey(random: random, environment: .live)
        self.init(unchecked: Self.prefix + key.text.dropFirst(APIKey.prefix(of: .live).count))
    }

    private init(unchecked text: String) {
        self.text = text
        digest = SHA256.digest(of: text.utf8)
    }

    /// Takes the same time for every text.
    func matches(_ sent: String) -> Bool { SHA256.digest(of: sent.utf8) == digest }
}

extension OperatorToken: CustomStringConvertible {
    /// Never the token itself, since descriptions end up in logs.
    package var description: String { "\(Self.prefix)…" }
}

import ControlPlane
import Cryptography

/// The secret of the service's operator: like an API key, with the prefix `lrl_operator_`.
package struct OperatorToken: Sendable {
    package let text: String

    package static let prefix = "lrl_operator_"

    /// Nil unless the text has the form of a token and its checksum is right.
    package init?(_ text: String) {
        guard text.hasPrefix(Self.prefix),
            APIKey(APIKey.prefix(of: .live) + text.dropFirst(Self.prefix.count)) != nil
        else { return nil }
        self.text = text
    }

    /// - Parameter random: `APIKey.seedByteCount` bytes from a secure generator
    package init(random: [UInt8]) {
        let key = APIKey(random: random, environment: .live)
        text = Self.prefix + key.text.dropFirst(APIKey.prefix(of: .live).count)
    }

    func matches(_ sent: String) -> Bool { MAC.secret(text, matches: sent) }
}

extension OperatorToken: CustomStringConvertible {
    /// Never the token itself, since descriptions end up in logs.
    package var description: String { "\(Self.prefix)…" }
}

internal import ControlPlane
internal import Foundation

/// The signature keys of a JWK set (RFC 7517). Keys of unsupported kinds are left out.
package struct PublishedKeySet: Sendable {
    let keys: [(id: String?, key: VerifyingKey)]

    /// Nil if the body isn't a key set.
    package init?(_ body: [UInt8]) {
        struct Document: Decodable { var keys: [Entry] }
        struct Entry: Decodable {
            var key: PublishedKey?
            init(from decoder: any Decoder) { key = try? PublishedKey(from: decoder) }
        }
        guard let document = try? JSONDecoder().decode(Document.self, from: Data(body)) else { return nil }
        keys = document.keys.prefix(KeySets.keyCountMax).compactMap(\.key).compactMap { published in
            VerifyingKey(published).map { (published.kid, $0) }
        }
    }

    /// The claims of a JWT as JSON, if one of the keys signed it. The caller limits its length and checks the claims.
    package func verifiedClaims(of text: String) -> [UInt8]? {
        guard let token = SignedToken(text, byteCountMax: .max), !token.header.isExtended,
            let algorithm = token.header.algorithm.flatMap(PlayerTokens.Algorithm.init(rawValue:))
        else { return nil }
        let candidates = keys.filter { token.header.keyID == nil || token.header.keyID == $0.id }
        guard candidates.contains(where: { $0.key.verifies(token, with: algorithm) }) else { return nil }
        return Data(base64URL: token.signed.drop { $0 != UInt8(ascii: ".") }.dropFirst()).map(Array.init)
    }
}

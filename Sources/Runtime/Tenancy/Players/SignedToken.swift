internal import Foundation

/// The parts of a JWT (RFC 7519). Nothing in them is verified yet.
struct SignedToken: Sendable {
    let header: Header
    let claims: PlayerClaims
    /// The signed bytes: the first two parts as they were sent.
    let signed: [UInt8]
    let signature: [UInt8]

    /// Nil unless the text has three parts, the first two with JSON.
    init?(_ text: String, byteCountMax: Int = PlayerToken.byteCountMax) {
        guard text.utf8.count <= byteCountMax else { return nil }
        let parts = text.utf8.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
        let decoder = JSONDecoder()
        guard parts.count == 3, let header = Data(base64URL: parts[0]), let claims = Data(base64URL: parts[1]),
            let signature = Data(base64URL: parts[2]), let header = try? decoder.decode(Header.self, from: header),
            let claims = try? decoder.decode(PlayerClaims.self, from: claims)
        else { return nil }
        self.header = header
        self.claims = claims
        signed = Array(text.utf8[..<parts[1].endIndex])
        self.signature = Array(signature)
    }

    struct Header: Decodable, Sendable {
        let algorithm: String?
        let keyID: String?
        /// Whether the token has extensions that its reader must know. Laurel knows none.
        let isExtended: Bool

        private enum CodingKeys: String, CodingKey {
            case alg, kid, crit
        }

        init(from decoder: any Decoder) throws {
            let container = try decoder.container(keyedBy: CodingKeys.self)
            algorithm = try? container.decode(String.self, forKey: .alg)
            keyID = try? container.decode(String.self, forKey: .kid)
            isExtended = container.contains(.crit)
        }
    }
}

extension Data {
    /// Padding isn't necessary, and the usual alphabet is read, too: there are clients that write them.
    init?(base64URL text: some Collection<UInt8>) {
        var usual = text.map { byte in
            switch byte {
            case UInt8(ascii: "-"): UInt8(ascii: "+")
            case UInt8(ascii: "_"): UInt8(ascii: "/")
            default: byte
            }
        }
        usual += [UInt8](repeating: UInt8(ascii: "="), count: (4 - usual.count % 4) % 4)
        self.init(base64Encoded: Data(usual))
    }
}
